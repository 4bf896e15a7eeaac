using Massif.Events;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Why a round of a collector failed. It is the label <c>reason</c> of metrics and events.</summary>
public enum CollectorFailure
{
    /// <summary>The service cannot be reached, or does not respond in time.</summary>
    Connection,

    /// <summary>The secret cannot be read, or the service rejects it.</summary>
    Authentication,

    /// <summary>The identity lacks a permission or a license.</summary>
    Authorization,

    /// <summary>The service limits the rate of requests. This delays the collector, and is reported only if it falls behind.</summary>
    Throttled,

    /// <summary>The service responds with an error, or with something other than records.</summary>
    Response,

    /// <summary>The position cannot be read or saved.</summary>
    Disk,
}

/// <summary>A failed round of a collector. The message appears in logs and events, so it must contain no secret.</summary>
/// <param name="reason">The kind of failure.</param>
/// <param name="message">The cause, and what to do.</param>
public sealed class CollectorException(CollectorFailure reason, string message) : Exception(Printable(message))
{
    private const int LengthMax = 600; // A service chooses parts of the text.

    /// <summary>Gets the kind of failure.</summary>
    public CollectorFailure Reason => reason;

    /// <summary>Gets how long the service wants the collector to wait; null if it does not say.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Gets the HTTP status of the response; null if there is none.</summary>
    public int? Status { get; init; }

    /// <summary>Returns a text as one printable line of bounded length.</summary>
    internal static string Printable(string text) => EventText.Printable(text.Length > LengthMax ? $"{text[..LengthMax]}..." : text);
}
