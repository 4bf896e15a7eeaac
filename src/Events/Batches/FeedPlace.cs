using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace Massif.Events;

/// <summary>
/// A place between two items of the feed, the one sequence of everything that the replicas agreed on. Positions and indexes are equal at
/// all correct replicas, so a reader can continue at any of them.
/// </summary>
/// <remarks>
/// The text form is <c>position.index</c>. <c>1234.17</c> is the place before the event with index 17 of the batch at position 1234.
/// </remarks>
/// <param name="Position">Position of an entry of the feed: a batch, an alarm or a decision. The first is 1.</param>
/// <param name="Index">How many items of the entry are before the place.</param>
public readonly record struct FeedPlace(ulong Position, int Index) : IComparable<FeedPlace>
{
    /// <summary>Gets the place before the first item.</summary>
    public static FeedPlace Beginning => new(1, 0);

    /// <summary>Reads the text form. Only the form that <see cref="ToString"/> writes is accepted.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out FeedPlace place)
    {
        place = default;
        var dot = text?.IndexOf('.', StringComparison.Ordinal) ?? -1;
        if (dot < 0) return false;
        var (before, behind) = (text![..dot], text[(dot + 1)..]);
        if (!ulong.TryParse(before, NumberStyles.None, CultureInfo.InvariantCulture, out var position)) return false;
        if (!int.TryParse(behind, NumberStyles.None, CultureInfo.InvariantCulture, out var index)) return false;
        place = new(position, index);
        return position is > 0 and <= long.MaxValue && index <= BatchBuilder.EventsMax && place.ToString() == text;
    }

    /// <inheritdoc />
    public int CompareTo(FeedPlace other) =>
        Position == other.Position ? Index.CompareTo(other.Index) : Position.CompareTo(other.Position);

    /// <inheritdoc />
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Position}.{Index}");

    /// <summary>Returns whether a place is before another one.</summary>
    public static bool operator <(FeedPlace left, FeedPlace right) => left.CompareTo(right) < 0;

    /// <summary>Returns whether a place is not behind another one.</summary>
    public static bool operator <=(FeedPlace left, FeedPlace right) => left.CompareTo(right) <= 0;

    /// <summary>Returns whether a place is behind another one.</summary>
    public static bool operator >(FeedPlace left, FeedPlace right) => left.CompareTo(right) > 0;

    /// <summary>Returns whether a place is not before another one.</summary>
    public static bool operator >=(FeedPlace left, FeedPlace right) => left.CompareTo(right) >= 0;
}
