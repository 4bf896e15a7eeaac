using System.Globalization;

namespace Massif.Events;

/// <summary>Gives the labels of one event their names as texts, each name once.</summary>
/// <remarks>
/// Names with different invalid bytes are equal when they are decoded. A reader of JSON would refuse the event, or lose a value.
/// </remarks>
public sealed class LabelKeys
{
    private readonly HashSet<string> _taken = new(StringComparer.Ordinal);
    private int _number = 1; // One for all names, so that a sender cannot make each name try thousands.

    /// <summary>Returns the name of the next label, without "labels.".</summary>
    /// <param name="name">Its bytes.</param>
    /// <param name="keys">Null for the first label of an event. Nearly all events have only valid names, and need no object.</param>
    public static string Next(ReadOnlySpan<byte> name, ref LabelKeys? keys)
    {
        var text = EventText.Decode(name);
        if (!text.Contains('\uFFFD', StringComparison.Ordinal)) return text;
        keys ??= new();
        var key = text;
        while (!keys._taken.Add(key)) key = string.Create(CultureInfo.InvariantCulture, $"{text}__{++keys._number}");
        return key;
    }
}
