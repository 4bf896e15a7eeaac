namespace Massif.Reb.Links;

/// <summary>One connection of a <see cref="MultiLink"/>, and what is known about it. Times are of <see cref="LinkOptions.Now"/>.</summary>
internal sealed class UplinkConnection
{
    /// <summary>Data is queued on a connection only below this many bytes; the rest stays in the <see cref="ResendQueue"/>.</summary>
    public const int FeedBytes = 128 * 1024;

    /// <summary>The limit of a connection's own queue: data up to <see cref="FeedBytes"/>, one more frame, and control frames.</summary>
    public const int QueueBytesMax = (2 * FeedBytes) + Frames.MaxLength;

    private const int QueueFramesMax = 32_768;

    /// <summary>Prepares the connection.</summary>
    /// <param name="connection">The authenticated connection.</param>
    /// <param name="options">The options of the node's links.</param>
    /// <param name="counters">The counters of the uplink.</param>
    /// <param name="onWritten">Called when a frame has left the queue.</param>
    /// <param name="onPartialFrame">Called when a part of a data frame has arrived.</param>
    public UplinkConnection(
        AuthenticatedConnection connection,
        LinkOptions options,
        LinkCounters counters,
        Action onWritten,
        Action<UplinkConnection> onPartialFrame)
    {
        Tag = connection.Uplink!.Value;
        options = options with { QueueBytesMax = QueueBytesMax, QueueFramesMax = QueueFramesMax };
        if (Tag.Cost > 1) options = options with { PingInterval = options.MeteredPingInterval, SilenceMax = options.MeteredSilenceMax };
        Link = new(connection, options, counters) { OnWritten = onWritten, OnPartialFrame = () => onPartialFrame(this) };
    }

    public Link Link { get; }

    public UplinkTag Tag { get; }

    /// <summary>Gets the sort key: the cheapest uplink first, and among equals the one that is listed first.</summary>
    public int Rank => (Tag.Cost << 8) | Tag.Index;

    /// <summary>Gets or sets from when traffic may move here although the active connection works.</summary>
    public long ReadyAt { get; set; }

    /// <summary>Gets or sets when the unanswered probe was sent; null if there is none.</summary>
    public long? ProbedAt { get; set; }

    /// <summary>Gets when the last probe was answered; null if none was.</summary>
    public long? RepliedAt { get; private set; }

    /// <summary>Gets how many probes were answered.</summary>
    public int Replies { get; private set; }

    /// <summary>Gets the shortest round trip of a probe, in milliseconds; null if none was answered.</summary>
    public long? RoundTrip { get; private set; }

    /// <summary>Gets or sets the number of the next incoming data frame; null before the first Resume.</summary>
    public ulong? Next { get; set; }

    /// <summary>Gets or sets whether data has arrived since the last control frame was sent.</summary>
    public bool OwesAck { get; set; }

    /// <summary>Gets or sets the bytes of the frames that have arrived since then.</summary>
    public long UnacknowledgedBytes { get; set; }

    /// <summary>Gets or sets when the last acknowledgement was sent; null if none was.</summary>
    public long? AcknowledgedAt { get; set; }

    /// <summary>Gets or sets whether a frame of this connection waits for the receiver.</summary>
    public bool IsDelivering { get; set; }

    /// <summary>Records the reply to a probe.</summary>
    public void OnReply(long now)
    {
        if (ProbedAt is not { } at) return;
        (ProbedAt, RepliedAt, RoundTrip) = (null, now, Math.Min(RoundTrip ?? long.MaxValue, now - at));
        Replies++;
    }
}
