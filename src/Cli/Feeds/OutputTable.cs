using System.Globalization;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The outputs of a domain as a table.</summary>
internal static class OutputTable
{
    /// <summary>Returns the outputs as a table.</summary>
    public static TextTable Of(IReadOnlyList<OutputReport> outputs)
    {
        var table = new TextTable("OUTPUT", "GATEWAY", "STATE", "POSITION", "RECORDS", "WAITING", "SINCE", "REFUSED", "NOTE");
        foreach (var output in outputs)
        {
            table.Row(
                output.Name,
                output.Gateway,
                StateOf(output),
                Number(output.Position),
                Number(output.Records),
                Number(output.LagEvents),
                (output.WaitingSince ?? output.StandsSince) is { } since ? Age(DateTimeOffset.UtcNow - since) : "-",
                Number(output.Refused),
                Output.Printable(output.Trouble ?? output.Omissions ?? OrderOf(output)));
        }

        return table;
    }

    /// <summary>Returns the word in the column STATE.</summary>
    public static string StateOf(OutputReport output)
    {
        if (output.Paused) return "paused";
        if (output.IsStuck || output.Trouble is not null) return "stuck";
        if (output.Refused > 0) return "incomplete";
        return output.Records == 0 ? "new" : "works";
    }

    private static string OrderOf(OutputReport output) =>
        output.OrderWaitMs is { } wait ? $"time order, waits {YamlMap.DurationText(TimeSpan.FromMilliseconds(wait))}" : "";

    private static string Number(IFormattable number) => number.ToString(null, CultureInfo.InvariantCulture);

    private static string Age(TimeSpan age) => string.Create(
        CultureInfo.InvariantCulture, $"{Math.Max(0, age.TotalSeconds):0.0} s");
}
