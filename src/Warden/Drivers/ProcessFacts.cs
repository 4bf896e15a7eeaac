using System.Globalization;

namespace Massif.Warden;

/// <summary>What Linux reports about a running process.</summary>
/// <param name="Parent">The ID of its parent.</param>
/// <param name="Birth">The boot and the tick in which it began. It tells processes with the same ID apart.</param>
internal sealed record ProcessFacts(int Parent, string Birth)
{
    /// <summary>Returns null if the process has ended, or the system has no <c>/proc</c>.</summary>
    public static ProcessFacts? Of(int process)
    {
        try
        {
            var line = File.ReadAllText(FormattableString.Invariant($"/proc/{process}/stat"));
            var fields = line[(line.LastIndexOf(')') + 2)..].Split(' '); // From the third on; see proc_pid_stat(5).
            var boot = File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim();
            return fields[0] == "Z" && fields[17] == "1"
                ? null
                : new(int.Parse(fields[1], CultureInfo.InvariantCulture), $"{boot}/{fields[19]}");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
