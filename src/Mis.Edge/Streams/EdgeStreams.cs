using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Packers;
using Massif.Mis.Edge.Quiet;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge;

/// <summary>The streams of an edge. The events of urgent channels have one of their own, in which they overtake the others.</summary>
internal sealed class EdgeStreams
{
    private static readonly byte[] Empty = new BatchBuilder().Build();

    private readonly EdgeOptions _options;
    private readonly BulkPause _pause = new();
    private readonly BatchPace _pace;
    private QuietFollower? _cores;
    private SourceParts _parts;
    private ReadOnlyMemory<byte>[] _urgentChannels = [];
    private (ReadOnlyMemory<byte> Name, StreamClass Class)[] _channels = [];

    /// <summary>Opens the spools.</summary>
    /// <exception cref="Storage.StorageFormatException">A spool has another format version.</exception>
    public EdgeStreams(EdgeOptions options, SourceParts parts, IBatchPackers? packers, in ClockReading now)
    {
        (_options, _parts) = (options, parts = parts with { EmptyPayload = Empty });
        _pace = new(options.QuietBatchDelayMilliseconds) { Edges = PacedEdgesOf(parts.Domain) };
        var timer = new BatchTimer(options.BatchDelayMilliseconds, options.BusyBatchDelayMilliseconds);
        Bulk = new(new(parts, now), timer, _pace, RequestWatermark, packers, parts.Counters);
        Bulk.Recover(now);
        All = [Bulk];
        OpenUrgent(parts, now);
    }

    /// <summary>Gets all streams.</summary>
    public IReadOnlyList<EdgeStream> All { get; private set; }

    /// <summary>Gets the stream of ordinary events.</summary>
    public EdgeStream Bulk { get; }

    /// <summary>Gets the stream of urgent events; null while this edge has none.</summary>
    public EdgeStream? Urgent => All.Count > 1 ? All[1] : null;

    /// <summary>Gets whether the pipeline assigns events to an urgent channel.</summary>
    public bool HasUrgentEvents { get; private set; }

    /// <inheritdoc cref="BulkPause.Until" />
    public Instant? PausedUntil => _pause.Until;

    /// <summary>Gets whether a promise can account for all events: it names the closed bulk batches, but no others (H7).</summary>
    public bool AreIdle => Bulk.IsIdle && Urgent?.OldestPending is null && Bulk.Source.OwnsIncarnation;

    /// <summary>Gets the trusted time of the oldest event in the open batches of served tenants; null if there is none.</summary>
    public long? OldestServedTime => All.Min(stream => stream.Served?.OldestTime);

    /// <summary>Gets when a stream has something to do.</summary>
    public Instant? NextDeadline => Instant.Earlier(Instant.Earlier(Bulk.NextDeadline, Urgent?.NextDeadline), PausedUntil);

    /// <summary>Sets who takes the streams' requests for watermarks; null if the domain has no promises.</summary>
    public void RequestWatermarksFrom(QuietFollower? cores) => _cores = cores;

    /// <summary>Pauses or resumes the bulk stream.</summary>
    public void UpdatePause(in ClockReading now)
    {
        var wasPaused = PausedUntil is not null;
        _pause.Update(Urgent?.OldestPending, Bulk.IsUnderLoad, now.Now);
        if (PausedUntil is not null && !wasPaused) _parts.Counters.Of("massif_edge_bulk_pauses_total").Add();
        Bulk.Source.Pause(PausedUntil is not null, now.Now);
    }

    /// <summary>Returns the stream for events of a channel.</summary>
    /// <param name="channel">The channel as events store it. One that the domain does not have any more is an ordinary one.</param>
    public EdgeStream Of(ReadOnlyMemory<byte> channel)
    {
        if (channel.IsEmpty || Urgent is not { } urgent) return Bulk;
        foreach (var one in _urgentChannels)
            if (one.Span.SequenceEqual(channel.Span)) return urgent;
        return Bulk;
    }

    /// <summary>Returns a channel and its stream, which is opened if necessary. An unknown name selects the default channel.</summary>
    public (ReadOnlyMemory<byte> Channel, EdgeStream Stream) Resolve(ReadOnlySpan<byte> name, in ClockReading now)
    {
        if (name.IsEmpty) return (default, Bulk);
        foreach (var channel in _channels)
            if (channel.Name.Span.SequenceEqual(name)) return (channel.Name, channel.Class == StreamClass.Urgent ? ForReports(now) : Bulk);
        return (default, Bulk);
    }

    /// <summary>Returns the stream for what the cores wait for, and opens it if this is its first event.</summary>
    public EdgeStream ForReports(in ClockReading now)
    {
        if (Urgent is null && UrgentChannelOf(_parts.Domain) is { } channel) OpenUrgent(channel, now);
        return Urgent ?? Bulk;
    }

    /// <summary>Continues in the next epoch.</summary>
    public void ChangeDomain(SourceParts parts, in ClockReading now)
    {
        _parts = parts = parts with { EmptyPayload = Empty };
        _pace.Edges = PacedEdgesOf(parts.Domain);
        Bulk.PublishClosed();
        Bulk.Source.ChangeDomain(parts, now);
        Urgent?.Source.ChangeDomain(parts with { Channel = UrgentChannelOf(parts.Domain)!.Value, Beside = Bulk.Source }, now);
        OpenUrgent(parts, now);
    }

    /// <summary>Opens the stream of urgent events if a pipeline needs it, or did before.</summary>
    private void OpenUrgent(SourceParts parts, in ClockReading now)
    {
        _channels = [.. parts.Domain.Channels.Select(channel => (EventChannel.Encode(channel.Name), channel.Class))];
        var channels = parts.Domain.Channels.Where(channel => channel.Class == StreamClass.Urgent);
        var urgent = channels.Select(channel => channel.Name).ToHashSet();
        _urgentChannels = [.. urgent.Where(name => name != EventChannel.DefaultName).Select(EventChannel.Encode)];
        HasUrgentEvents = _options.Channels.Any(used => urgent.Contains(used.Name));
        if (Urgent is not null || UrgentChannelOf(parts.Domain) is not { } number) return;
        if (!HasUrgentEvents && !parts.HasSpool(StreamClass.Urgent)) return;
        OpenUrgent(number, now);
    }

    private void OpenUrgent(byte channel, in ClockReading now)
    {
        var timer = new BatchTimer(_options.BatchDelayMilliseconds, busyDelayMilliseconds: 0);
        var source = new SourceHost(_parts with { Channel = channel, Beside = Bulk.Source }, now);
        // Its batches wait neither for a round nor for the packers of bulk batches.
        All = [Bulk, new(source, timer, new(periodMilliseconds: 0), RequestWatermark, packers: null, _parts.Counters)];
        Urgent!.Source.OnLinkChange(now); // The links may be up already.
    }

    private void RequestWatermark(long time) => _cores?.RequestWatermark(time);

    private static int PacedEdgesOf(DomainDescription domain) => domain.Has(Feature.PacedRounds) ? domain.Edges.Count : 0;

    private static byte? UrgentChannelOf(DomainDescription domain)
    {
        for (var i = 0; i < domain.Channels.Count; i++)
            if (domain.Channels[i].Class == StreamClass.Urgent) return (byte)i;
        return null; // The rules for changes do not allow that the last one goes (NextDomain).
    }
}
