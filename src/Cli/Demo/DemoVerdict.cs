using System.Globalization;

namespace Massif.Cli;

/// <summary>The result as text.</summary>
internal static class DemoVerdict
{
    /// <summary>Returns the counts in one line.</summary>
    public static string Counted(DemoResult result) =>
        $"{Count(result.Sent, "line")} sent, {Number(result.Lost)} lost, {Count(result.Duplicates, "duplicate")}, " +
        $"{Count(result.Alarms.Count, "alarm")}; the replicas {(result.Agree ? "agree" : "do not agree")}.";

    /// <summary>Returns the text that is printed at the end, line by line.</summary>
    public static IEnumerable<string> Lines(DemoResult result)
    {
        yield return Counted(result);
        foreach (var fault in result.Faults)
            yield return $"{fault.Kind} of {fault.Node} at line {Number(fault.At)}: {fault.Detected ?? "not detected"}";
        foreach (var output in result.Outputs)
        {
            yield return $"{Number(output.Written)} {output.Name} written to {output.Path}: {Count(output.Duplicates, "duplicate")}, " +
                $"{Number(output.Missing)} missing";
        }

        if (result.Blocked.Count > 0)
            yield return $"{Count(result.Blocked.Count, "address", "addresses")} blocked in the simulated firewall";
        foreach (var line in result.Proof?.Lines() ?? []) yield return line;
        yield return result.Broken.Count switch
        {
            0 => "All guarantees held.",
            1 => "A guarantee was violated:",
            _ => "Guarantees were violated:",
        };
        foreach (var broken in result.Broken) yield return $"  {broken}";
    }

    /// <summary>Returns a number with thousands separators.</summary>
    public static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private static string Count(long number, string one, string? several = null) =>
        $"{Number(number)} {(number == 1 ? one : several ?? $"{one}s")}";
}
