using System.Globalization;
using Massif.Configuration;

namespace Massif.Analysis.Rori;

/// <summary>Reads the keys <c>ale</c>, <c>aiv</c> and <c>countermeasures</c>.</summary>
public static class RoriReader
{
    private const decimal MaxAmount = 1_000_000_000_000_000;

    /// <summary>Reads a model, and leaves other keys to the caller.</summary>
    public static RoriModel Read(YamlMap map)
    {
        ArgumentNullException.ThrowIfNull(map);
        var countermeasures = map.Maps("countermeasures", 1, 64).Select(ReadCountermeasure).ToList();
        return new(Number(map, "ale", 0, MaxAmount), Number(map, "aiv", 1, MaxAmount), countermeasures);
    }

    private static Countermeasure ReadCountermeasure(YamlMap map)
    {
        var countermeasure = new Countermeasure(
            map.Text("name"), Number(map, "effectiveness", 0, 1), Number(map, "coverage", 0, 1), Number(map, "cost", 0, MaxAmount),
            map.Text("context", "") is { Length: > 0 } context ? context : null);
        map.End();
        return countermeasure;
    }

    private static decimal Number(YamlMap map, string key, decimal min, decimal max) => map.Value<decimal?>(
        key,
        text => decimal.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
            && value >= min && value <= max ? value : null,
        FormattableString.Invariant($"a number from {min} to {max}")) ?? min;
}
