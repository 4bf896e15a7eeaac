using System.Globalization;
using Massif.Events;

namespace Massif.Get.Processes;

/// <summary>Adds what is known of the parent to the events of the Linux audit system, which name only its process ID.</summary>
/// <remarks>
/// That is the program and the account in its last event, and the package or configuration manager from which it descends.
/// Pure: a function of the events so far.
/// </remarks>
/// <param name="parts">Divides its limit, so that several can share the memory of one.</param>
public sealed class ParentPrograms(int parts = 1)
{
    /// <summary>Most processes whose program is known.</summary>
    public const int ProcessesMax = 16_384;

    /// <summary>The most memory in bytes, if all texts are as long as possible.</summary>
    public const long MemoryBytes = (long)ProcessesMax * (PathBytesMax + (5 * NameBytesMax) + 512);

    private const int PathBytesMax = 4_096; // PATH_MAX
    private const int NameBytesMax = 256;
    private const long BootNanoseconds = 10_000_000_000; // Events of one boot can swap their serial numbers only for a moment.

    private readonly RecentValues<Program> _programs = new(ProcessesMax / parts);

    /// <summary>Returns whether <see cref="Complete"/> may change an event of this kind of source, or remember something of it.</summary>
    public static bool Completes(EventWord dataset) => dataset?.Text == "auditd";

    /// <summary>Completes an event, if it is a system call that the audit system has recorded.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="peer">The address of the sender; null for none.</param>
    public void Complete(EventDraft draft, IpAddress? peer)
    {
        if (!Completes(draft.Dataset) || NumberOf(draft, "parent_pid"u8) is not { } parent) return;
        // A host without a name in the line is known by its address. Any account can log a record, but under the name of a program.
        var host = $"{Cut(draft.Text(EventField.Host))} {peer} {Cut(draft.Text(EventField.App))}";
        var (serial, time) = (NumberOf(draft, "audit_id"u8), draft.Time);
        var manager = HostManagers.Of(draft);
        if (_programs.Find($"{host} {parent}") is { } known && !(serial < known.Serial && time - known.Time > BootNanoseconds))
        {
            _programs.Add($"{host} {parent}", known); // It is in use, so it stays longer than others.
            if (!draft.Has(EventField.ProcessParent)) draft.SetText(EventField.ProcessParent, known.Path);
            if (known.User.Length > 0) draft.SetAttribute("parent_user"u8, known.User);
            manager ??= known.Manager;
        }

        if (manager is not null) draft.SetAttribute("managed_by"u8, manager);
        var path = draft.Text(EventField.ProcessExecutable);
        if (path.IsEmpty || draft.NumberOf(EventField.ProcessPid) is not { } process) return;
        var user = draft.Text(draft.Has(EventField.UserName) ? EventField.UserName : EventField.UserId);
        _programs.Add($"{host} {process}", new(Kept(path, PathBytesMax), Kept(user, NameBytesMax), manager, serial, time));
    }

    /// <summary>Forgets all processes.</summary>
    public void Clear() => _programs.Clear();

    private static uint? NumberOf(EventDraft draft, ReadOnlySpan<byte> label)
    {
        var labels = draft.Attributes;
        return labels.Find(label) && uint.TryParse(labels.Value, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private static string Cut(ReadOnlySpan<byte> text) => EventText.Decode(text[..Math.Min(text.Length, NameBytesMax)]);

    private static byte[] Kept(ReadOnlySpan<byte> text, int bytesMax) => text[..Math.Min(text.Length, bytesMax)].ToArray();

    private sealed record Program(byte[] Path, byte[] User, byte[]? Manager, uint? Serial, long? Time);
}
