namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>How far a feed was read. It is saved as JSON. Times are those of the service, in seconds since 1970.</summary>
internal sealed class FeedPosition
{
    /// <summary>Gets or sets the request of the feed from which <see cref="Pass"/> began, as a digest.</summary>
    public string Request { get; set; } = "";

    /// <summary>Gets or sets the time before which no record is wanted; null until the service has returned a page.</summary>
    public long? Start { get; set; }

    /// <summary>Gets or sets the end of the last complete pass; behind a cursor, the time of the newest record.</summary>
    public long ReadUntil { get; set; }

    /// <summary>Gets or sets a time a whole look-back before which all was read; behind a cursor, when there was no more record.</summary>
    public long CheckedUntil { get; set; }

    /// <summary>Gets or sets the pass for new records that is under way; null between two.</summary>
    public FeedPass? Pass { get; set; }

    /// <summary>Gets the items of the feed that were passed on.</summary>
    public SeenIds Items { get; init; } = new();

    /// <summary>Gets the records in the content of those items.</summary>
    public SeenIds ContentRecords { get; init; } = new();

    /// <summary>Gets the content that could not be read yet.</summary>
    public List<DeferredContent> Deferred { get; init; } = [];
}

/// <summary>The reading of one period, page by page. Behind a cursor, it never ends.</summary>
/// <param name="Link">The next page to request.</param>
/// <param name="Since">The start of the period.</param>
/// <param name="Until">Its end.</param>
/// <param name="LooksBackFully">Whether it begins a whole look-back before <see cref="FeedPosition.CheckedUntil"/>.</param>
/// <param name="Began">When it was planned; 0 if that is unknown.</param>
internal sealed record FeedPass(string Link, long Since, long Until, bool LooksBackFully, long Began = 0);

/// <summary>Content that is requested again until the service has deleted it.</summary>
/// <param name="Link">Its URL.</param>
/// <param name="Created">When the service made it.</param>
/// <param name="Misses">How often the service has said that it does not exist.</param>
internal sealed record DeferredContent(string Link, long Created, int Misses = 0);
