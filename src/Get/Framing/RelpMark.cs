using System.Globalization;

namespace Massif.Get.Framing;

/// <summary>The mark that an agent has sent before a message. The default value stands for none.</summary>
/// <param name="Slot">The slot that the edge gave to its origin.</param>
/// <param name="Number">Its number in that origin, at least 1.</param>
public readonly record struct RelpMark(int Slot, long Number)
{
    /// <summary>The most bytes of <c>SLOT NUMBER</c>.</summary>
    internal const int BytesMax = 32;

    /// <summary>Parses <c>SLOT NUMBER</c>; anything else is no mark.</summary>
    internal static RelpMark Parse(ReadOnlySpan<byte> hint) =>
        hint.IndexOf((byte)' ') is > 0 and var space
        && int.TryParse(hint[..space], NumberStyles.None, CultureInfo.InvariantCulture, out var slot)
        && long.TryParse(hint[(space + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? new(slot, number)
            : default;
}
