using Massif.Get.Parsers;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors;

/// <summary>Fetches the records of one service. <see cref="CollectorInput"/> decides when, and reports its health.</summary>
internal interface ICollector : IDisposable
{
    /// <summary>Gets how much of the pause before the next poll the last round has used for other work, after it had caught up.</summary>
    TimeSpan PauseUsed => TimeSpan.Zero;

    /// <summary>Gets whether only that other work failed in the last round, so that new records need not wait longer.</summary>
    bool IsOnTime => false;

    /// <summary>Fetches a bounded amount of new records, passes them to the sink, and saves its position there.</summary>
    /// <returns>Whether it has reached the newest record. If not, the next round begins at once.</returns>
    /// <exception cref="CollectorException">The round failed. The next one must continue at the saved position.</exception>
    Task<bool> CollectAsync(ICollectorSink sink, CancellationToken cancel);
}

/// <summary>Why an object is not read. It is the label <c>reason</c> of a metric.</summary>
internal enum SkipReason
{
    /// <summary>It is known to hold no records.</summary>
    NoLog,

    /// <summary>The patterns of the collector leave it out.</summary>
    Pattern,
}

/// <summary>Takes the records of a collector, and keeps its position. One call at a time.</summary>
internal interface ICollectorSink
{
    /// <summary>Gets whether only the first record is wanted and nothing is stored, so the collector must consume nothing.</summary>
    bool IsTrial { get; }

    /// <summary>Gets whether a position was saved once, and has been deleted since.</summary>
    bool HasLostPosition => false;

    /// <summary>Returns the saved position; null if there is none.</summary>
    /// <exception cref="CollectorException">It cannot be read.</exception>
    byte[]? ReadPosition();

    /// <summary>Passes one record on, and waits while the edge has no room. A record that is too long is cut and reported.</summary>
    /// <param name="record">The record, which is copied.</param>
    /// <param name="mark">Its place in the source, by which the edge drops it if it is already stored.</param>
    /// <param name="facts">What is known of it besides.</param>
    /// <param name="cancel">Ends the round.</param>
    ValueTask AddAsync(ReadOnlyMemory<byte> record, SourceMark mark, MessageFacts facts, CancellationToken cancel);

    /// <summary>Waits until all records so far are durable, and then saves a position.</summary>
    /// <param name="position">The position; null if the service keeps it.</param>
    /// <param name="cancel">Ends the round.</param>
    /// <exception cref="CollectorException">It cannot be written.</exception>
    Task CommitAsync(byte[]? position, CancellationToken cancel);

    /// <summary>Reports, as a loss event, that records may be missing. The text says which, and why.</summary>
    void ReportGap(string text);

    /// <summary>Tells the administrator of something that is no failure and no loss.</summary>
    void Warn(string text);

    /// <summary>Counts an object that is left out on purpose.</summary>
    void CountSkipped(SkipReason reason);
}
