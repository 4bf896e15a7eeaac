using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Massif.Archive.Sql;

/// <summary>A column of exported rows. It finds a type that holds all of its values without rounding.</summary>
internal sealed partial class ResultColumn(string name)
{
    private const int MaxDecimalDigits = 38;

    private Types _fits = Types.All;
    private int _integerDigits, _scale;

    [Flags]
    private enum Types
    {
        None = 0,
        Boolean = 1,
        Integer = 2,
        Double = 4,
        Decimal = 8,
        Microseconds = 16,
        Nanoseconds = 32,
        Texts = 64,
        All = 127,
    }

    public string Name => name;

    public string SqlType => _fits switch
    {
        Types.All => "VARCHAR",
        Types.Boolean => "BOOLEAN",
        Types.Texts => "VARCHAR[]",
        Types.Nanoseconds => "TIMESTAMP_NS",
        _ when _fits.HasFlag(Types.Microseconds) => "TIMESTAMP",
        _ when _fits.HasFlag(Types.Integer) => "BIGINT",
        _ when _fits.HasFlag(Types.Double) => "DOUBLE",
        Types.Decimal when _integerDigits + _scale <= MaxDecimalDigits => FormattableString.Invariant($"DECIMAL(38, {_scale})"),
        _ => "VARCHAR",
    };

    public bool IsList => _fits == Types.Texts;

    public void Add(JsonElement value) => _fits &= value.ValueKind switch
    {
        JsonValueKind.Null => Types.All,
        JsonValueKind.True or JsonValueKind.False => Types.Boolean,
        JsonValueKind.Number => AddNumber(value),
        JsonValueKind.String when Time().Match(value.GetString()!) is { Success: true } time && value.TryGetDateTime(out _) =>
            time.Groups[1].Length > ".123456".Length ? Types.Nanoseconds : Types.Nanoseconds | Types.Microseconds,
        JsonValueKind.Array when value.EnumerateArray().All(item => item.ValueKind == JsonValueKind.String) => Types.Texts,
        _ => Types.None,
    };

    /// <summary>Returns a value as text. A column of times has the format that exported events have.</summary>
    public string? TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Null or JsonValueKind.Undefined => null,
        JsonValueKind.String when _fits.HasFlag(Types.Nanoseconds) => value.GetString()![..^1].Replace('T', ' '),
        JsonValueKind.String => value.GetString(),
        _ => value.GetRawText(),
    };

    private Types AddNumber(JsonElement value)
    {
        var (text, fits) = (value.GetRawText(), value.TryGetInt64(out _) ? Types.Integer : Types.None);
        if (value.TryGetDouble(out var number) && DigitsOf(number.ToString(CultureInfo.InvariantCulture)) == DigitsOf(text))
            fits |= Types.Double;
        if (text.AsSpan().ContainsAny('e', 'E')) return fits;
        var sides = text.TrimStart('-').Split('.');
        (_integerDigits, _scale) = (Math.Max(_integerDigits, sides[0].Length), Math.Max(_scale, sides is [_, var last] ? last.Length : 0));
        return fits | Types.Decimal;
    }

    private static string DigitsOf(string number) => string.Concat(number.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0');

    // The years are within the range of TIMESTAMP_NS.
    [GeneratedRegex(@"^(?:1[7-9]|2[01])\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?Z\z")]
    private static partial Regex Time();
}
