using Massif.Events;

namespace Massif.Client;

/// <summary>The kinds of messages in the feed of a replica.</summary>
internal enum FeedMessageKind : byte
{
    /// <summary>No message.</summary>
    None,

    /// <summary>A connection begins: the replica sends what is behind the place.</summary>
    Begin,

    /// <summary>Everything before the place was sent.</summary>
    Place,

    /// <summary>An event or alarm.</summary>
    Item,

    /// <summary>The replica does not have what is between two places.</summary>
    Gap,
}

/// <summary>A message in the feed of a replica.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Place">The place behind it.</param>
/// <param name="Text">The JSON of an item; null if it was too long to be read.</param>
/// <param name="From">The place before a gap.</param>
internal readonly record struct FeedMessage(FeedMessageKind Kind, FeedPlace Place, string? Text = null, FeedPlace From = default)
{
    /// <summary>Returns whether it says that there is no further item up to a place.</summary>
    public bool SaysNothingUpTo(FeedPlace place) => Kind switch
    {
        FeedMessageKind.Place => Place >= place,
        FeedMessageKind.Item => Place > place,
        FeedMessageKind.Gap => From >= place,
        _ => false,
    };
}
