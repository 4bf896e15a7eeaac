using System.Buffers;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Applies the rules to delivered batches. A pure function: equal calls in equal order give equal alarms, byte for byte.</summary>
/// <remarks>
/// The events of all edges are counted together, so all replicas must process the batches of all edges in the same order.
/// For an event at time t, the counts of the key's events with a time in (t - w, t] are added up. When the sum first reaches the
/// threshold, the engine raises one alarm for this window. All further events of the key belong to it, until none came for the time after
/// which the rule closes its alarms. <see cref="TimeCounting"/> does that, or below feature level 5 <see cref="ArrivalCounting"/>.
/// Rules that count alarms get each new alarm once, after all rules have seen the event that raised it and before the next event.
/// Cost: no allocation per event; a matching event in time order costs one look-up and a constant number of steps. Most events are
/// excluded by their headers, and only the others are checked. Of a faulty edge, an invalid event does not count, and the valid ones
/// beside it do.
/// </remarks>
public sealed class CorrelationEngine
{
    /// <summary>What alarms name for a channel that the domain does not have. No channel has this name.</summary>
    public const string OtherChannel = "(other)";

    private readonly RuleSet _rules;
    private readonly CorrelationLimits _limits;
    private ImmutableArray<string> _channels = [EventChannel.DefaultName];
    private readonly BatchMatches _found = new();
    private readonly AlarmPublisher _publisher;
    private readonly ICounting _counting;
    private EventMatcher? _matcher; // Built at its first use, because that indexes all rules.
    private long _batches, _events, _matches, _alarms, _unreadable;

    /// <summary>Creates an engine without state.</summary>
    public CorrelationEngine(RuleSet rules, CorrelationLimits? limits = null)
    {
        _rules = rules;
        _limits = limits ?? new();
        _publisher = new(rules, _limits, new(rules, _limits, new()));
        _counting = _limits.CountsByArrival ? new ArrivalCounting(_publisher) : new TimeCounting(_publisher);
    }

    /// <summary>
    /// Gets or sets the latest time of a live event, in nanoseconds since 1970 UTC. An event with a later time is counted at this time.
    /// </summary>
    /// <remarks>
    /// The caller sets it from the agreed time before each batch; it is not part of the state. Without it, one edge with a clock that is
    /// a year ahead can prevent all alarms of a key for a year, also for the other edges.
    /// </remarks>
    public long LatestTime
    {
        get => _publisher.Now;
        set => _publisher.Now = value;
    }

    /// <summary>
    /// Gets or sets the names of the channels that the domain has; alarms name those of their events. Default: the default channel alone.
    /// </summary>
    /// <remarks>
    /// An event of another channel is of the channel <see cref="OtherChannel"/>, so that a faulty edge cannot fill the memory with names.
    /// Not part of the state, but equal at all replicas.
    /// </remarks>
    public ImmutableArray<string> Channels
    {
        get => _channels;
        set
        {
            _channels = value;
            if (_matcher is { } old)
                _matcher = new(_rules, value) { Lists = old.Lists, HasFuel = old.HasFuel, FoldsNames = old.FoldsNames };
        }
    }

    /// <summary>Gets the matcher, which holds the indicator lists.</summary>
    public EventMatcher Matcher => _matcher ??= new(_rules, _channels) { FoldsNames = !_limits.CountsByArrival };

    /// <summary>Gets the rules.</summary>
    public RuleSet Rules => _rules;

    /// <summary>Gets the counters.</summary>
    public CorrelationCounters Counters
    {
        get
        {
            long keys = State.Instances.Evicted, events = 0;
            foreach (var table in State.Tables)
            {
                keys += table.ForgottenKeys;
                events += table.ForgottenOccurrences;
            }

            return new(_batches, _events, _matches, _alarms + _publisher.Raised, _unreadable, keys, events);
        }
    }

    /// <summary>Gets the number of events in <see cref="Counters"/>, without visiting the tables.</summary>
    public long Events => _events;

    /// <inheritdoc cref="TimeCounting.TooLate"/>
    public long TooLateEvents => ((_counting as TimeCounting)?.TooLate ?? 0) + State.Instances.TooLate;

    /// <summary>Gets whether it has ever processed a batch. Unlike the counters, that is part of the state.</summary>
    public bool HasBatches => State.Edges.Count > 0;

    /// <summary>Gets the statistics of each process, in the order of the rules.</summary>
    public IReadOnlyList<ProcessStatistics> Processes =>
    [
        .. _rules.Rules.Where(rule => rule.Model is not null).Select(rule => rule.Definition.Id).Select(id =>
            State.Instances.Processes.Find(process => process.Rule.Id == id)?.Statistics ?? new(id, 0, 0, 0, 0, 0, 0, 0)),
    ];

    /// <summary>Returns the seq of the last processed batch of a stream; 0 if there was none, or if the stream was forgotten.</summary>
    public ulong LastSeqOf(in SourceStream stream) => State.FindEdge(stream.Edge)?.Find(stream)?.LastSeq ?? 0;

    /// <summary>Processes the next delivered batch; the batches of one stream must come in the order of seq.</summary>
    /// <param name="stream">Its stream.</param>
    /// <param name="seq">Its seq.</param>
    /// <param name="payload">The batch unpacked; only its start, unless <see cref="RuleSet.ReadsTexts"/>.</param>
    /// <param name="output">Receives the alarms.</param>
    public BatchOutcome OnBatch(in SourceStream stream, ulong seq, ReadOnlySpan<byte> payload, ICorrelationOutput output)
    {
        Matcher.Find(payload, _found);
        return OnBatch(stream, seq, _found, output);
    }

    /// <summary>Returns the matches of a packed batch; valid until the next call.</summary>
    /// <param name="payload">The batch as its edge packed it.</param>
    /// <param name="unpackedLength">Its length when it is unpacked, in bytes.</param>
    public BatchMatches Find(ReadOnlySpan<byte> payload, int unpackedLength)
    {
        Matcher.FindPacked(payload, unpackedLength, _found);
        return _found;
    }

    /// <summary>Processes the next delivered batch, whose matches were found before.</summary>
    /// <param name="stream">Its stream.</param>
    /// <param name="seq">Its seq.</param>
    /// <param name="matches">What an <see cref="EventMatcher"/> with the same rules and channels found in it.</param>
    /// <param name="output">Receives the alarms.</param>
    public BatchOutcome OnBatch(in SourceStream stream, ulong seq, BatchMatches matches, ICorrelationOutput output)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(seq, Occurrence.SeqMax);
        var edge = State.EdgeOf(stream.Edge);
        var progress = edge.Find(stream) ?? new(stream);
        if (seq <= progress.LastSeq) return BatchOutcome.Repeated;

        progress.LastSeq = seq;
        edge.PutLast(progress, _limits.StreamsPerEdge);
        if (!matches.IsReadable)
        {
            _unreadable++;
            return BatchOutcome.Unreadable;
        }

        AdoptRules(output);
        Count(edge, progress, matches, output);
        var replayed = EventTime.Never;
        foreach (var time in _limits.CountsByArrival ? matches.Replayed : [])
            if (EdgeState.IsPast(time, LatestTime)) replayed = Math.Max(replayed, time);
        if (replayed != EventTime.Never) State.Instances.OnReplayedTime(edge.Edge, replayed);
        FlushFindings(output);
        if (replayed != EventTime.Never) RaiseAbsent(edge.Replayed, replayed, output);
        _batches++;
        _events += matches.Events;
        return BatchOutcome.Correlated;
    }

    /// <summary>Gets when <see cref="OnTime"/> has something to do, as <see cref="LatestTime"/>; null while it has not.</summary>
    public long? Deadline
    {
        get
        {
            var next = Math.Min(State.Open.FirstDue?.Due ?? KeyTable.Never, State.Instances.Deadline);
            if (_rules.HaveAbsence)
            {
                foreach (var table in State.Live)
                    if (table is not null && table.NextDue != KeyTable.Never)
                        next = Math.Min(next, table.NextDue + CorrelationLimits.AnswerDelayNanoseconds);
            }

            return next == KeyTable.Never ? null : next;
        }
    }

    /// <summary>Does what is due at <see cref="LatestTime"/>: revisions of alarms, and alarms for events that did not come.</summary>
    public void OnTime(ICorrelationOutput output)
    {
        AdoptRules(output);
        State.Instances.OnTime(LatestTime);
        FlushFindings(output);
        if (_rules.HaveAbsence) RaiseAbsent(State.Live, LatestTime - CorrelationLimits.AnswerDelayNanoseconds, output);
        while (State.Open.FirstDue is { } alarm && alarm.Due <= LatestTime) _publisher.Tell(alarm, output);
    }

    /// <summary>Gives a new alarm of a scheduled search to the rules that count it; below level 5, with the time of its run.</summary>
    public void CountScheduled(Alarm alarm, long time, ICorrelationOutput output)
    {
        if (output.IsSuppressed(alarm) || !_rules.Counting.Contains(alarm.RuleId)) return;
        _ = State.EdgeOf(alarm.Stream.Edge); // A snapshot refers to the edge of each counted alarm, even to the empty one.
        var newest = alarm.Events.LastOrDefault();
        if (alarm.Replayed || !_limits.CountsByArrival) time = alarm.Last;
        var last = new Occurrence(Math.Min(time, LatestTime), stream: 0, newest.Seq, newest.Index, count: 1, value: 0);
        _publisher.Uncounted.Enqueue(new(alarm, last, new(alarm.Stream, alarm.Channels[0])));
        _publisher.ScheduleDelay = alarm.Timing.LateSeconds == 0 ? LatestTime - last.Time : 0;
        CountAlarms(output);
        _publisher.ScheduleDelay = 0;
    }

    /// <summary>Adapts restored cases to changed rules, which can withdraw predictions. The next batch or time does it too.</summary>
    public void AdoptRules(ICorrelationOutput output)
    {
        State.Instances.AdoptRules(LatestTime);
        FlushFindings(output);
    }

    /// <summary>Ends the alarms, and drops the live events and cases, that lie after <see cref="LatestTime"/>, which went back.</summary>
    public void ForgetFuture(ICorrelationOutput output)
    {
        Finish(output);
        foreach (var open in State.Open.All.Where(one => one.Table.Edge is null && one.Latest.Time > LatestTime).ToList())
            _publisher.End(open, output);
        foreach (var table in State.Live) table?.ForgetAfter(LatestTime);
        State.Instances.ForgetAfter(LatestTime);
        FlushFindings(output);
    }

    /// <summary>Frees the windows and open alarms that no live event after a time can join. Baselines and cases stay.</summary>
    /// <param name="until">The time.</param>
    /// <param name="withReplayed">Whether those of replayed events go too, whose times say nothing about what may follow.</param>
    public void Expire(long until, bool withReplayed) =>
        _publisher.State = StateExpiry.Run(State, _rules, _limits, until, withReplayed);

    /// <summary>Forgets erased events. Returns the alarms that had some for their next revision.</summary>
    /// <param name="isErased">Returns whether an event is erased.</param>
    /// <param name="unkeyed">The alarms that the erasure has deleted, or whose keys it has shortened.</param>
    /// <param name="output">Receives the alarms.</param>
    public IReadOnlyList<AlarmId> Erase(Func<EventId, bool> isErased, IReadOnlySet<AlarmId> unkeyed, ICorrelationOutput output)
    {
        AdoptRules(output);
        return new StateEraser(State, isErased).Run(unkeyed);
    }

    /// <summary>Gets how many keys were removed because there was no room. Attacks may be missed then.</summary>
    public long ForgottenKeys => State.ForgottenKeys;

    /// <summary>Gets how many alarms have changes that no revision has yet.</summary>
    public int ChangedAlarms => State.Open.Changed;

    /// <summary>Makes the revisions of all changes without waiting. Unless events can follow, those that cases hold count too.</summary>
    public void Finish(ICorrelationOutput output, bool eventsCanFollow = false)
    {
        AdoptRules(output);
        if (!eventsCanFollow) State.Instances.Finish();
        FlushFindings(output);
        while (State.Open.FirstDue is { } alarm) _publisher.Tell(alarm, output);
    }

    /// <summary>Writes the whole state. Equal calls in equal order give equal bytes, also if the engine was restored.</summary>
    public void Snapshot(IBufferWriter<byte> destination) => EngineSnapshot.Write(destination, _rules, State);

    /// <summary>Replaces the state with one written by <see cref="Snapshot"/>.</summary>
    /// <remarks>The state of a rule that was removed or changed is ignored; its tables start empty.</remarks>
    /// <param name="snapshot">The bytes.</param>
    /// <param name="previous">The rules with which they were written, so that an edited rule can keep its state.</param>
    /// <param name="kept">The edits after which it does.</param>
    /// <exception cref="FormatException">The bytes are not a snapshot of this version; the state is unchanged.</exception>
    public void Restore(ReadOnlySpan<byte> snapshot, RuleSet? previous = null, KeptEdits kept = KeptEdits.Titles) =>
        _publisher.State = EngineSnapshot.Read(snapshot, _rules, _limits, previous, kept);

    /// <summary>Returns SHA-256 over the output of <see cref="Snapshot"/>.</summary>
    public byte[] StateDigest()
    {
        var bytes = new ArrayBufferWriter<byte>();
        Snapshot(bytes);
        return SHA256.HashData(bytes.WrittenSpan);
    }

    private EngineState State => _publisher.State;

    private void Count(EdgeState edge, StreamProgress stream, BatchMatches matches, ICorrelationOutput output)
    {
        _ = State.Prefetch(matches.Items, edge);
        var (taken, prefetched) = (0, 0);
        var (channel, origin, index) = (int.MinValue, 0, 0);
        foreach (ref readonly var match in matches.Items)
        {
            if (_publisher.Uncounted.Count > 0 && match.Index != index) CountAlarms(output);
            index = match.Index;
            _matches++;
            taken++;
            var time = match.IsReplayed
                ? edge.TimeOfReplayed(match.Time, LatestTime)
                : Math.Min(_limits.CountsByArrival ? match.Arrival : match.Time, LatestTime);
            if (_rules.Rules[match.Rule].Kind == RuleKind.Process)
            {
                if (!_limits.CountsByArrival) time = Math.Min(time, LatestTime); // An import must not end the deadlines of a live case.
                if (taken >= prefetched)
                    (_, prefetched) = (State.Instances.Prefetch(matches.Items[taken..]), taken + ProcessEngine.PrefetchCount);
                Follow(stream, match, matches.KeyOf(match), time, output);
                continue;
            }

            var table = State.TableOf(match.Rule, match.IsReplayed && _limits.CountsByArrival ? edge : null);
            if (match.Channel != channel)
                (channel, origin) = (match.Channel, State.NumberOf(stream, match.Channel < 0 ? OtherChannel : _channels[match.Channel]));
            var item = new Occurrence(time, origin, stream.LastSeq, match.Index, match.Count, match.Value);
            var key = matches.KeyOf(match);
            var hash = match.KeyHash;
            if (match.FoldsNames && table.Rule.NameParts != 0 && table.FindOtherCase(key, hash) is >= 0 and var known)
            {
                key = table.NameOf(known).ToArray(); // The table moves its names when it makes room.
                hash = KeyHash.Of(key);
            }

            if (match.CorrectedSeconds > 0) (_counting as TimeCounting)?.Correct(table, key, item, match.CorrectedSeconds, output);
            Take(table, key, hash, Stamp(item, match.Arrival, match.IsReplayed), output);
        }
    }

    private void Follow(StreamProgress stream, in RuleMatch match, ReadOnlySpan<byte> key, long time, ICorrelationOutput output)
    {
        var origin = State.Instances.OriginOf(new(stream.Stream, match.Channel < 0 ? OtherChannel : _channels[match.Channel]));
        var item = new InstanceEvent(EventLink.To(origin, stream.LastSeq, match.Index), time, LatestTime, match.Value, match.Count);
        State.Instances.Take(match, key, item with { IsReplayed = match.IsReplayed && !_limits.CountsByArrival });
        PublishFindings(output);
    }

    private void FlushFindings(ICorrelationOutput output)
    {
        PublishFindings(output);
        CountAlarms(output);
    }

    /// <summary>Publishes what processes have found. Other rules do not count predictions, because those can be withdrawn.</summary>
    private void PublishFindings(ICorrelationOutput output)
    {
        while (State.Instances.Raised.Items.TryDequeue(out var next))
        {
            var found = next.Alarm;
            if (found.Revision == 1 && !_limits.CountsByArrival) found = found.WithTiming(AlarmTiming.Of(found.Last, LatestTime));
            output.OnAlarm(found);
            if (found.Revision == 1) _alarms++;
            if (found.Process!.IsPrediction || !_rules.Counting.Contains(found.RuleId)) continue;
            var (seq, index) = EventLink.Split(next.Place);
            var last = new Occurrence(found.Last, stream: 0, seq, index, count: 1, value: 0);
            if (found.Timing.IsWithdrawn) _publisher.Uncounted.Enqueue(new(found, Last: null, Origin: default, Replaces: last));
            else if (!output.IsSuppressed(found)) _publisher.Uncounted.Enqueue(new(found, last, new(found.Stream, found.Channels[0])));
        }
    }

    /// <summary>Gives the new alarms to the rules that count them, and then the alarms that those raise.</summary>
    private void CountAlarms(ICorrelationOutput output)
    {
        if (_publisher.Uncounted.Count == 0) return;
        Span<byte> key = stackalloc byte[KeyReader.BytesMax];
        while (_publisher.Uncounted.TryDequeue(out var next))
        {
            var (alarm, number) = (next.Alarm, -1);
            var replaying = alarm.Replayed && _limits.CountsByArrival ? State.EdgeOf(alarm.Stream.Edge) : null;
            foreach (var (rule, part) in _rules.Counting[alarm.RuleId])
            {
                if (part.Value(alarm) is not { } value || part.ReadKey(alarm, key) is not (>= 0 and var length)) continue;
                if (output.IsDisabled(_rules.Rules[rule].Definition.Id) && _rules.Rules[rule].UnlessOf(value) == 0) continue;
                Occurrence? item = null;
                if (next.Last is { } last)
                {
                    if (number < 0) number = State.NumberOf(next.Origin, AlarmEvidence.Of(alarm));
                    var arrival = LatestTime < EventTime.Max ? LatestTime : last.Time;

                    // An alarm is raised after its event has reached the edge, which must not change its order within a second.
                    if (_rules.Rules[rule].Kind is RuleKind.Absence or RuleKind.Test && last.Delay > 0) arrival = last.Arrival;
                    item = Stamp(new(last.Time, number, last.Seq, last.Index, count: 1, value), arrival, alarm.Replayed);
                }

                var table = State.TableOf(rule, replaying);
                if (next.Replaces is { } counted && _counting is TimeCounting byTime)
                    byTime.Replace(table, key[..length], counted with { Value = value }, item, output);
                else if (item is { } added)
                    Take(table, key[..length], KeyHash.Of(key[..length]), added, output);
            }
        }
    }

    private void Take(KeyTable table, ReadOnlySpan<byte> name, int hash, in Occurrence item, ICorrelationOutput output)
    {
        _counting.Take(table, name, hash, item, output);
        State.KeepWithinLimit();
    }

    private void RaiseAbsent(KeyTable?[] tables, long now, ICorrelationOutput output)
    {
        // An alarm that is due can be the answer for a rule that is due too.
        foreach (var rule in _rules.ChainOrder)
        {
            if (tables[rule] is not { } table || table.NextDue > now) continue;
            _counting.RaiseAbsent(table, now, output);
            CountAlarms(output);
        }
    }

    /// <summary>Returns an event with the facts that only feature level 5 keeps.</summary>
    private Occurrence Stamp(in Occurrence item, long arrival, bool isReplayed) =>
        _limits.CountsByArrival ? item : item.ArrivedAt(Math.Min(arrival, LatestTime)) with { IsReplayed = isReplayed };
}
