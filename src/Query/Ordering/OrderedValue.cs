using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>The kinds of values that have an order among themselves. A sort puts the kinds in this sequence.</summary>
internal enum OrderKind : byte
{
    Number,
    Duration,
    Size,
    Time,
    Address,
    Level,

    /// <summary>Anything else. Only its characters order it.</summary>
    Text,
}

/// <summary>The place of a value in its natural order. From <see cref="Dialect.Decoded"/>, filters and stages compare these.</summary>
/// <remarks>What it reads decides alarms and results, so a released level fixes it.</remarks>
/// <param name="Kind">What the value is.</param>
/// <param name="Number">The number itself, seconds, bytes, nanoseconds since 1970, the bits of an address, or a rising severity.</param>
internal readonly record struct OrderedValue(OrderKind Kind, ExactNumber Number = default)
{
    /// <summary>The longest text that can be anything but a number, in bytes. It has room for an IPv6 address.</summary>
    public const int LengthMax = 48;

    private static readonly string[] RisingLevels =
        ["debug", "informational", "notice", "warning", "error", "critical", "alert", "emergency"];

    /// <summary>Gets the names of the levels, for error messages.</summary>
    public static string Levels { get; } = string.Join(", ", RisingLevels);

    /// <summary>Gets whether plain numbers compare with it as a limit: as they are, as seconds, or as bytes.</summary>
    public bool LimitsNumbers => Kind is OrderKind.Number or OrderKind.Duration or OrderKind.Size;

    /// <summary>Reads a value.</summary>
    /// <param name="text">The value in UTF-8.</param>
    /// <param name="mayBeLevel">Whether it is from a field that holds levels. Elsewhere, <c>error</c> is a word like any other.</param>
    public static OrderedValue Of(ReadOnlySpan<byte> text, bool mayBeLevel = false)
    {
        if (ExactNumber.Parse(text, out var number) != NumberForm.None) return new(OrderKind.Number, number);
        if (text.Length > LengthMax) return new(OrderKind.Text);
        if (Quantities.Read(text) is { } quantity) return new(quantity.IsSize ? OrderKind.Size : OrderKind.Duration, quantity.Value);
        if (WrittenTimes.Read(text) is { } time) return new(OrderKind.Time, new(time));
        if (IpAddress.TryParse(text, out var address)) return new(OrderKind.Address, new(address.Value));
        return mayBeLevel ? OfLevel(Encoding.UTF8.GetString(text)) : new(OrderKind.Text);
    }

    /// <inheritdoc cref="Of(ReadOnlySpan{byte}, bool)"/>
    public static OrderedValue Of(string text, bool mayBeLevel = false)
    {
        // Most texts are words, which need not be encoded. Only an IPv6 address can begin with a letter.
        var mayHaveOrder = text is [(>= '0' and <= '9') or '-' or '+' or '.', ..]
            || (text.Length <= LengthMax && text.Contains(':', StringComparison.Ordinal));
        if (mayHaveOrder) return Of(Encoding.UTF8.GetBytes(text));
        return mayBeLevel ? OfLevel(text) : new(OrderKind.Text);
    }

    /// <summary>Reads the name of a level in any letter case; any other word is text.</summary>
    public static OrderedValue OfLevel(string word)
    {
        if (word.Length > LengthMax || !Ascii.IsValid(word)) return new(OrderKind.Text);
        var severity = Array.IndexOf(RisingLevels, LevelNames.MainNameOf(word.ToLowerInvariant()));
        return severity < 0 ? new(OrderKind.Text) : new(OrderKind.Level, new(severity));
    }

    /// <summary>Compares with another value; null unless both are of one kind other than text.</summary>
    public int? CompareWith(in OrderedValue other) => Kind == other.Kind && Kind != OrderKind.Text ? Number.CompareTo(other.Number) : null;

    /// <summary>Compares with a limit that a query has written. Its unit says what a plain number counts.</summary>
    public int? CompareWithLimit(in OrderedValue limit) =>
        Kind == OrderKind.Number && limit.LimitsNumbers ? Number.CompareTo(limit.Number) : CompareWith(limit);
}
