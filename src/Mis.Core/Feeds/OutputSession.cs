using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Replicated.Preparation;
using Massif.Telemetry;

namespace Massif.Mis.Core.Feeds;

/// <summary>One output at this replica: sends its items and their digests to its gateway.</summary>
internal sealed class OutputSession : IForwardingSenderEffects
{
    private const int QuestionsPerSecond = 20;
    private const int ReportMs = 5_000; // A gateway reports every second.
    private const ulong OutOfOrderMax = 1_024; // Positions.
    private const ulong MaxLag = 1_024; // Positions. Further behind, prepared selections would only wait in memory.
    private const int MaxCountedEntries = 4_096; // For the backlog of a tenant, which is counted once a second.

    private static readonly ulong Window = (ulong)new ForwardingOptions().Window;

    private readonly IKernel _kernel;
    private readonly Feed _feed;
    private readonly NodeIndex _gateway;
    private readonly ItemMaker _maker;
    private readonly OutputEntries _entries;
    private readonly FeedCursor _forDigests = new();
    private readonly FeedCursor _forItems = new();
    private RateCredit _questions = new(QuestionsPerSecond);
    private readonly FeedCursor _forStatus = new();
    private readonly Counters.Counter _lag;
    private readonly Standstill _standstill = new();
    private Instant _seen; // End of the last turn.
    private Instant _countAt;
    private Instant? _reportDue;
    private long? _redaction; // The newest that the gateway's digests from this replica are known to reflect.
    private (ulong Life, ulong Through) _outdated; // Up to where the gateway may have digests from before a redaction.
    private ulong _countedThrough;
    private (ulong Written, SortCursor Cursor)? _sorted; // Of a sorted output, whose sender knows only what is consumed (F13).

    /// <summary>Begins an output, or a new revision of it.</summary>
    public OutputSession(
        IKernel kernel, Feed feed, TenantOutput definition, OutputKey key, ulong start, ItemMaker maker,
        OutputEntries entries)
    {
        _entries = entries;
        _redaction = entries.ReadRedactions()?.Last;
        (_kernel, _feed, _maker) = (kernel, feed, maker);
        (Definition, Key, Start) = (definition, key, start);
        var domain = kernel.Parts.Domain;
        _gateway = domain.Find(definition.Gateway)?.Index ?? default;
        _lag = kernel.Parts.Counters.Of($"massif_output_lag_events{{output=\"{definition.QualifiedName}\"}}");
        Sender = new(kernel.Self, domain.Quorums, domain.Epoch, key.Number, new());
    }

    /// <summary>Gets the definition.</summary>
    public TenantOutput Definition { get; }

    /// <summary>Gets the number and revision.</summary>
    public OutputKey Key { get; }

    /// <summary>Gets a number for it and its content, which determine the batches that it needs.</summary>
    public long Reader => ((long)Definition.Content << 32) | Key.Number;

    /// <summary>Gets the position before the first entry.</summary>
    public ulong Start { get; }

    /// <summary>Gets the core that decides what is sent when.</summary>
    public ForwardingSender Sender { get; }

    /// <summary>Gets its filter while it keeps up, so that new batches are sent soon; otherwise null.</summary>
    public OutputFilter? ActiveFilter => Sender.IsKnown && !Definition.Paused && _feed.Head <= Consumed + MaxLag ? _maker.Filter : null;

    /// <summary>Gets the position up to which everything is written, or before which the output does not begin.</summary>
    public ulong Position => Math.Max(Written, Start);

    /// <summary>The position after which the gateway needs items, unless it starts again.</summary>
    public ulong Consumed => Math.Max(Sender.Acked, Start);

    /// <summary>The gateway's life and what it has written, as it last said.</summary>
    public (ulong Life, ulong Position, SortCursor? Sorted) Memory => (Sender.Life, Written, _sorted?.Cursor);

    /// <summary>Gets whether it is not paused, and this replica knows which events it must leave out.</summary>
    public bool MaySend => !Definition.Paused && _entries.ReadRedactions() is not null;

    /// <summary>Gets or sets the last position that the gateway asked for.</summary>
    public ulong Wanted { get; set; }

    /// <summary>Gets the last report of the gateway; null if there was none since this replica started.</summary>
    public OutputAck? Report { get; private set; }

    /// <summary>Gets when the last report came.</summary>
    public Instant ReportedAt { get; private set; }

    private OutputCounts Counts => Report?.Counts ?? default;

    private ulong Written => _sorted?.Written ?? Sender.Acked;

    /// <summary>Restores what the gateway said before this session began.</summary>
    public void Restore(ulong life, ulong position, SortCursor? sorted)
    {
        Sender.Restore(life, position);
        _sorted = sorted is { } cursor ? (position, cursor) : null;
    }

    /// <summary>
    /// Returns whether a question of the gateway is answered now. A short question can have megabytes as its answer, and a correct gateway
    /// asks only when something is wrong.
    /// </summary>
    public bool MayAsk(Instant now)
    {
        _questions.Refill(now);
        if (_questions.Left <= 0) return false;
        _questions.Left--;
        return true;
    }

    /// <summary>The gateway reports.</summary>
    public void OnAck(OutputAck ack, Instant now)
    {
        if (ack.Life == 0 || ack.Output != Key || !Sender.OnAck(ack.Life, ack.Consumed, now))
        {
            SendMemory();
            return;
        }

        if (ack.Consumed == Sender.Acked) _sorted = ack.Sorted is { } cursor ? (ack.Position, cursor) : null;
        (Report, ReportedAt) = (ack, now);
        RequestNewLife();
    }

    /// <summary>Returns whether the gateway has yet to get something of an entry, under this or another condition.</summary>
    public bool Needs(ulong position, in FeedEntry entry) => position > Position && entry.Head.Tenant == Definition.Tenant.Number
        && (entry.Head.Kind != OutputItemKind.Batch || _maker.Accepts(entry));

    /// <summary>Notes at the end of a turn whether the output moves, and once a second how much waits.</summary>
    public void Look(Instant now)
    {
        FollowRedactions();
        var fails = Report is { Error.Length: > 0 };
        _standstill.Look(Position, !Definition.Paused && Position < _feed.Head, !Definition.Paused && fails, now);
        _seen = now;
        _reportDue ??= now.PlusMilliseconds(ReportMs);
        if (now < _countAt) return;
        (_lag.Value, _countAt) = (Waiting().Events + Counts.Queued, now.PlusMilliseconds(1_000));
    }

    /// <summary>The output does not exist any more.</summary>
    public void End() => _lag.Value = 0;

    /// <summary>Returns the status of the output.</summary>
    public OutputReport Status()
    {
        var (lag, since) = Waiting();
        lag += Counts.Queued;
        return new(Definition.QualifiedName, Definition.Gateway, Position, lag, Report?.Records ?? 0, Report?.Refused ?? 0, Error())
        {
            Queued = Counts.Queued > 0 ? Counts.Queued : null,
            Shortened = Counts.Shortened > 0 ? Counts.Shortened : null,
            Gaps = Counts.Gaps > 0 ? Counts.Gaps : null,
            WaitingSince = since,
            StandsSeconds = _standstill.Nanoseconds / 1_000_000_000,
            GatewayIsLinked = _kernel.Parts.Links.IsUp(_gateway),
            Paused = Definition.Paused,
            OrderWaitMs = (long?)Definition.OrderWait?.TotalMilliseconds,
        };
    }

    /// <inheritdoc />
    public void SendDigests(ulong first, ulong last)
    {
        last = Math.Min(last, first + OutputFrames.DigestsMax - 1);
        var digests = new List<Digest>((int)(last - first) + 1);
        for (var position = first; position <= last; position++)
        {
            if (Make(position, _forDigests, needsPayload: false, out var item) is false) break;
            digests.Add(item?.Head.Digest ?? default);
        }

        if (digests.Count == 0) SendGone(first);
        else _kernel.Parts.Links.TrySend(_gateway, OutputFrames.Build(Key, first, [.. digests]));
    }

    /// <inheritdoc />
    public bool SendItem(ulong position)
    {
        if (!Make(position, _forItems, needsPayload: true, out var item)) return SendGone(position);
        return item is not { } found
            || _kernel.Parts.Links.TrySend(_gateway, OutputFrames.Build(Key, position, found.Head, found.Payload.Span));
    }

    /// <inheritdoc />
    public void SendLow(ulong position)
    {
        // Also while fetching the position: the gateway already has f + 1 reports, and silence would only lengthen its gap (F10).
        if (!Make(position, _forItems, needsPayload: true, out var item) || item is null) ReportLow(position);
    }

    /// <summary>Returns how many events wait, as far as the feed still has them, and since when the first entry does.</summary>
    private (long Events, DateTimeOffset? Since) Waiting()
    {
        var next = Math.Max(Position + 1, _entries.Low);
        if (next > _feed.Head || _entries.FindRecord(next, _forStatus) is not { } record) return (0, null);
        if (!Definition.Tenant.IsDefault) return WaitingOfTenant(next);
        var before = record.EventsBefore + record.Entries.Take((int)(next - record.First)).Sum(entry => entry.Events);
        return (_feed.Events - before, DateTimeOffset.UnixEpoch.AddTicks(record[next].Head.Time / TimeSpan.NanosecondsPerTick));
    }

    /// <summary>The feed's counts include all tenants, so this one's entries are counted. For a long backlog that is a minimum.</summary>
    private (long Events, DateTimeOffset? Since) WaitingOfTenant(ulong next)
    {
        var (events, since, cursor) = (0L, default(DateTimeOffset?), new FeedCursor());
        for (var position = next; position <= _feed.Head && position < next + MaxCountedEntries; position++)
        {
            if (_entries.FindRecord(position, cursor)?[position] is not { } entry) continue;
            if (entry.Head.Tenant != Definition.Tenant.Number) continue;
            events += entry.Events;
            since ??= DateTimeOffset.UnixEpoch.AddTicks(entry.Head.Time / TimeSpan.NanosecondsPerTick);
        }

        return (events, since);
    }

    private string? Error()
    {
        var gateway = Definition.Gateway;
        if (_kernel.Parts.Domain[_gateway].Role != NodeRole.Gateway) return $"{gateway} is no longer part of the domain";
        if (!_kernel.Parts.Links.IsUp(_gateway)) return $"{gateway} has no link to the cores";
        if (Report is null) return _seen > _reportDue ? $"{gateway} does not report" : null;
        return Report.Error.Length > 0 ? Report.Error : null;
    }

    // What the backlog has skipped for other outputs is a gap for this one. Messages are kept for every broker.
    private OutputEntry? Find(ulong position, FeedCursor cursor)
    {
        var found = _entries.Find(position, cursor);
        if (found is { IsEmptied: true, Entry: var emptied }) return Misses(emptied) ? null : new(OutputEntries.Blank(emptied));
        return found?.Skipped is { } run && !Definition.IsOfBroker && !run.Readers.Contains(Reader) ? null : found;
    }

    private bool Misses(in FeedEntry emptied) =>
        emptied.Head.Tenant == Definition.Tenant.Number && Definition.Content is not (OutputContent.Events or OutputContent.Gaps);

    private bool Make(ulong position, FeedCursor cursor, bool needsPayload, out OutputItem? item)
    {
        item = null;
        if (Find(position, cursor) is not { } found || !_maker.TryMake(found, needsPayload, out item)) return false;
        if (position > _countedThrough && _entries.CountErased(position, found, _maker, cursor) is > 0 and var erased)
        {
            _countedThrough = position;
            var output = Definition.QualifiedName;
            _kernel.Parts.Counters.Of($"massif_output_skipped_total{{output=\"{output}\",reason=\"erased\"}}").Add(erased);
        }

        return true;
    }

    /// <summary>Notes whether a new redaction has changed entries that the gateway may have got and not written (F11).</summary>
    private void FollowRedactions()
    {
        if (!Sender.IsKnown || _entries.ReadRedactions() is not { } erased || erased.Last == _redaction) return;
        _redaction = erased.Last;
        var cursor = new FeedCursor();
        var last = Math.Min(erased.LastAgreedAt(Definition.Tenant.Number), Sender.Acked + Window);
        var waiting = Math.Min(Sender.Acked - Written, SortCursor.MaxSpan + Window); // A faulty gateway can claim any number.
        for (var position = Sender.Acked - waiting + 1; position <= last && !Definition.Paused; position++)
        {
            if (!_entries.IsChanged(position, cursor)) continue;
            _outdated = (Sender.Life, last);
            RequestNewLife();
            return;
        }
    }

    // A gateway counts only the first digest of each replica. It forgets them, and its queue, when f + 1 send their memory.
    private void RequestNewLife()
    {
        if (Sender.Life != _outdated.Life || Written >= _outdated.Through) return;
        SendMemory();
    }

    private void SendMemory() => _kernel.Parts.Links.TrySend(
        _gateway, OutputFrames.Build(new OutputMemory(Key, Sender.Life, Position) { Sorted = _sorted?.Cursor }));

    /// <summary>Says from which position on this replica has items, if the gateway needs it next or has asked for it.</summary>
    private bool SendGone(ulong position) =>
        (position > Sender.Acked + 1 && position != Wanted)
        || _feed.Await(position) // A liar needs only one more such report to cause a gap (F10).
        || ReportLow(position);

    private bool ReportLow(ulong position) =>
        _kernel.Parts.Links.TrySend(_gateway, OutputFrames.Build(FrameType.OutputGone, Key, LowAbove(position)));

    /// <summary>Returns the lowest position above one from which on this replica still has the entries.</summary>
    /// <remarks>
    /// Retention deletes from below, but the journal has batches in the order in which they came. So a search by halves is followed by one
    /// in steps.
    /// </remarks>
    private ulong LowAbove(ulong position)
    {
        // Emptied entries alternate with those of other tenants, and are reported as one gap.
        if (_entries.Find(position, new()) is { IsEmptied: true } found && Misses(found.Entry))
            position = Math.Min(_feed.Backlog.FindLastEmptied(Definition.Tenant.Number), _feed.Head);
        var (gone, here) = (position, _feed.Head + 1);
        while (here - gone > 1)
        {
            var middle = gone + ((here - gone) / 2);
            if (Has(middle)) here = middle;
            else gone = middle;
        }

        for (var below = here - 1; below > position && here - below <= OutOfOrderMax; below--)
            if (Has(below)) here = below;
        return here;
    }

    /// <summary>Returns whether the entry at a position is here, or for events the next batch from there on.</summary>
    private bool Has(ulong position)
    {
        var cursor = new FeedCursor();
        for (; position <= _feed.Head; position++)
        {
            if (Find(position, cursor) is not { } found) return false;
            if (Definition.Content is not (OutputContent.Events or OutputContent.Gaps)) return true;
            if (found.Entry.Head.Kind != OutputItemKind.Batch) continue;
            return found.Payload is not null || _maker.HasPayload(found.Entry.Head);
        }

        return true;
    }
}
