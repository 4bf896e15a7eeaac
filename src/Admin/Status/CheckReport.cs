using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Admin;

/// <summary>One line of the result.</summary>
/// <param name="Check">Name of the check.</param>
/// <param name="Result">The outcome.</param>
/// <param name="Detail">The facts.</param>
/// <param name="Next">What to do next; null if there is nothing to do.</param>
internal sealed record CheckLine(string Check, Outcome Result, string Detail, string? Next);

/// <summary>The result of all checks.</summary>
/// <param name="Domain">Name of the domain.</param>
/// <param name="Checks">The lines, in the order of the checks.</param>
internal sealed record CheckReport(string Domain, IReadOnlyList<CheckLine> Checks)
{
    /// <summary>Gets whether there is no problem.</summary>
    public bool Ok => Problems == 0;

    /// <summary>Gets the number of problems.</summary>
    public int Problems => Count(Outcome.Problem);

    /// <summary>Gets the number of warnings.</summary>
    public int Warnings => Count(Outcome.Warning);

    /// <summary>Gets how much could not be tested from here.</summary>
    public int NotDone => Count(Outcome.NotDone);

    /// <summary>Gets the result in one line.</summary>
    [JsonIgnore]
    public string Summary => (Problems, Warnings, NotDone) switch
    {
        (0, 0, 0) => "All checks passed.",
        (_, _, 0) => $"{Of(Problems, "problem")}, {Of(Warnings, "warning")}.",
        _ => $"{Of(Problems, "problem")}, {Of(Warnings, "warning")}, {NotDone} not done.",
    };

    /// <summary>Runs all checks, one after another.</summary>
    public static async Task<CheckReport> MakeAsync(
        IEnumerable<IDomainCheck> checks, CheckedDomain domain, CancellationToken cancel)
    {
        var lines = new List<CheckLine>();
        var skipped = new List<string>();
        foreach (var check in checks)
        {
            if ((domain.Answers.Count == 0 || domain.LacksState) && !check.WorksWithoutReplicas)
            {
                skipped.Add(check.Name);
                continue;
            }

            foreach (var finding in await check.RunAsync(domain, cancel))
                lines.Add(new(check.Name, finding.Outcome, finding.Detail, finding.Next));
        }

        var reason = domain.LacksState ? "the state is missing" : "no replica responds";
        if (skipped.Count > 0) lines.Add(new("others", Outcome.NotDone, $"{reason}: {string.Join(", ", skipped)}", null));
        return new(domain.Description.Name, lines);
    }

    /// <summary>Returns the report as one JSON object.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Readable.Context.CheckReport);

    private static string Of(int count, string what) => count == 1 ? $"1 {what}" : $"{count} {what}s";

    private int Count(Outcome outcome) => Checks.Count(line => line.Result == outcome);

    /// <summary>Created at its first use, because the order of static fields in a partial class is not defined.</summary>
    private static class Readable
    {
        public static readonly CheckJsonContext Context =
            new(new JsonSerializerOptions(CheckJsonContext.Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true)]
[JsonSerializable(typeof(CheckReport))]
internal sealed partial class CheckJsonContext : JsonSerializerContext;
