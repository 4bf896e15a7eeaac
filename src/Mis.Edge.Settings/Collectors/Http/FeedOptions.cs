namespace Massif.Mis.Edge.Settings;

/// <summary>Where a response names the next page.</summary>
public enum NextPageKind
{
    /// <summary>In the header <c>Link</c>, with the relation <c>next</c> (RFC 8288).</summary>
    Link,

    /// <summary>As a URL in another header.</summary>
    Header,

    /// <summary>As a URL in the body.</summary>
    Url,

    /// <summary>As a token in the body, which the next request has as a parameter.</summary>
    Token,
}

/// <summary>How a request writes a time.</summary>
public enum RequestTimeFormat
{
    /// <summary>As <c>2026-01-02T03:04:05Z</c>.</summary>
    Iso,

    /// <summary>As <c>2026-01-02T03:04:05+00:00</c>.</summary>
    IsoOffset,

    /// <summary>As <c>2026-01-02T03:04:05</c>, in UTC.</summary>
    IsoPlain,

    /// <summary>As seconds since 1970.</summary>
    Seconds,

    /// <summary>As milliseconds since 1970.</summary>
    Milliseconds,
}

/// <summary>How a service pages.</summary>
/// <param name="Kind">Where a response names the next page.</param>
/// <param name="Source">The header, or the field of the body.</param>
/// <param name="Parameter">The parameter that takes a token.</param>
public sealed record NextPage(NextPageKind Kind, string Source = "", string Parameter = "");

/// <summary>A feed whose items are not records, but name content with records, and which needs a subscription.</summary>
/// <param name="UrlField">The field of an item that has the URL of its content, a list of records.</param>
/// <param name="RecordIds">The fields that identify a record.</param>
/// <param name="Subscribe">The URL to which a POST starts the subscription.</param>
/// <param name="NotSubscribedCodes">The codes in the errors that a request without an enabled subscription gets.</param>
/// <param name="ExpiredCode">The code in the error for content that the service has deleted.</param>
/// <param name="MissingCode">The code in the error for content that does not exist.</param>
public sealed record FeedContent(
    string UrlField,
    IReadOnlyList<string> RecordIds,
    string Subscribe,
    IReadOnlyList<string> NotSubscribedCodes,
    string ExpiredCode,
    string MissingCode);

/// <summary>One list of records in JSON. The name of a field has dots between the names of nested objects.</summary>
/// <param name="Name">Unique in its collector.</param>
/// <param name="Request">The URL of the first page, with <see cref="Since"/> and optionally <see cref="Until"/>.</param>
public sealed record FeedOptions(string Name, string Request)
{
    /// <summary>The placeholder for the start of the requested period.</summary>
    public const string Since = "{since}";

    /// <summary>The placeholder for its end.</summary>
    public const string Until = "{until}";

    /// <summary>Gets the longest period of a request that has an end. It is the limit of Microsoft 365.</summary>
    public static TimeSpan WindowMax { get; } = TimeSpan.FromHours(24);

    /// <summary>Gets how the placeholders are written.</summary>
    public RequestTimeFormat TimeFormat { get; init; }

    /// <summary>Gets the field with the list of records; empty if the response is the list.</summary>
    public string Records { get; init; } = "";

    /// <summary>Gets whether an empty page may lack that field.</summary>
    public bool MayOmitRecords { get; init; }

    /// <summary>Gets the fields that together identify a record. A record that lacks one is identified by its whole text.</summary>
    public IReadOnlyList<string> Ids { get; init; } = [];

    /// <summary>Gets the field with the time by which the service selects records; empty if there is none.</summary>
    public string Time { get; init; } = "";

    /// <summary>Gets the field whose text sorts records by time; empty if they are passed on in the order of the service.</summary>
    public string SortBy { get; init; } = "";

    /// <summary>Gets the field with a list of several events, each of which gets its own copy of the record; empty for none.</summary>
    public string SplitAt { get; init; } = "";

    /// <summary>Gets how the service pages.</summary>
    public NextPage Next { get; init; } = new(NextPageKind.Link);

    /// <summary>Gets whether the pages never end, so that the next one is a cursor that also returns late records.</summary>
    public bool HasCursor { get; init; }

    /// <summary>Gets how late a record may appear and still be found.</summary>
    public TimeSpan LookBack { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Gets how long the service keeps records.</summary>
    public TimeSpan Retention { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Gets the license and permission that it needs beyond those of its collector, for errors; null if there are none.</summary>
    public string? Needs { get; init; }

    /// <summary>Gets whether the collector does without it if the service has always refused it for lack of <see cref="Needs"/>.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Gets whether the service limits its requests separately, so that the other feeds need not wait with it.</summary>
    public bool HasOwnQuota { get; init; }

    /// <summary>Gets where the records are if the items only name them; null if the items are the records.</summary>
    public FeedContent? Content { get; init; }
}
