using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Analysis.Rori;

/// <summary>Reads the keys <c>ale</c>, <c>aiv</c> and <c>countermeasures</c>.</summary>
public static class RoriReader
{
    private const int MaxCountermeasures = 64;

    // Within these limits, no RORI overflows a decimal.
    private const decimal MaxAmount = 1e15m, MinDivisor = 1e-6m;

    private static readonly Regex NameForm = new(@"^\P{Cc}{1,100}\z");

    /// <summary>Reads a model, and leaves other keys to the caller. The result can be ranked even after errors.</summary>
    public static RoriModel Read(YamlMap map)
    {
        var (ale, aiv, countermeasures) = (Amount(map, "ale"), Amount(map, "aiv"), new List<Countermeasure>());
        foreach (var item in map.Maps("countermeasures", 1, MaxCountermeasures).Take(MaxCountermeasures))
        {
            var one = new Countermeasure(
                item.Text("name", null, NameForm, "one line of at most 100 characters"),
                Share(item, "effectiveness"),
                Share(item, "coverage"),
                Amount(item, "cost"),
                item.Text("context", "") is { Length: > 0 } context ? context : null);
            item.End();
            if (one.Name.Length > 0 && countermeasures.Exists(other => other.Name == one.Name))
                item.Error("name", $"'{one.Name}' is used twice");
            else if (one.Cost + aiv < MinDivisor)
                item.Error("cost", "RORI divides by cost + aiv, so their sum must be at least 0.000001");
            else countermeasures.Add(one);
        }

        return new(ale, aiv, countermeasures);
    }

    private static decimal Amount(YamlMap map, string key) =>
        map.Value(key, text => Parse(text, MaxAmount), "a number from 0 to 1e15 without a currency, such as 80000") ?? 1;

    private static decimal Share(YamlMap map, string key) => map.Value(
        key, text => text.EndsWith('%') ? Parse(text[..^1], 100) / 100 : Parse(text, 1), "0 to 1, or a percentage such as 80%") ?? 1;

    private static decimal? Parse(string text, decimal max) =>
        decimal.TryParse(text.Replace("_", "", StringComparison.Ordinal), NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
        && value >= 0 && value <= max ? value : null;
}
