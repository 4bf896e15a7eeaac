using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Erasures;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Outputs.Gateway;

/// <summary>The host of a gateway: takes from the replicas what f + 1 of them attest, and passes it to its writers.</summary>
/// <remarks>Synchronous and deterministic: production and simulation use this class.</remarks>
public sealed class GatewayHost
{
    private readonly NodeIndex _self;
    private readonly ILinks _links;
    private readonly IDisk _disk;
    private readonly IOutputWriters _writers;
    private readonly GatewayBroker? _broker;
    private readonly IOutputStores? _stores;
    private readonly ErasureWatch _erasures;
    private readonly ProgressLog _log;
    private readonly Counters _counters;
    private readonly VerdictCounters _onDigests, _onItem, _onGone;
    private readonly Dictionary<uint, GatewayOutput> _outputs = [];
    private readonly Dictionary<ushort, ListVote> _lists = []; // By tenant.
    private readonly Queue<(long Ticket, uint Output, int Run, OutputProgress Progress)> _unsynced = new();
    private DomainDescription _domain;
    private RollbackWatch _rollback;
    private HashSet<ushort>? _erasingTenants; // Null unless an erasure is under way.
    private bool _isErasingFiles;
    private Instant? _permitEnd;
    private long _ticket;
    private bool _mustSync;
    private int _runs;

    /// <summary>Opens the gateway's state.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="self">This node.</param>
    /// <param name="links">The links to the replicas.</param>
    /// <param name="disk">The disk.</param>
    /// <param name="writers">The writers of the outputs.</param>
    /// <param name="counters">The counters of the node.</param>
    /// <param name="broker">The MQTT broker; null for none.</param>
    /// <param name="stores">The files of the writers; null if they have none, so that erasures do not concern this gateway.</param>
    /// <exception cref="StorageFormatException">The state has another format version.</exception>
    public GatewayHost(
        DomainDescription domain,
        NodeIndex self,
        ILinks links,
        IDisk disk,
        IOutputWriters writers,
        Counters counters,
        GatewayBroker? broker = null,
        IOutputStores? stores = null)
    {
        (_domain, _self, _links, _disk, _writers, _counters) = (domain, self, links, disk, writers, counters);
        (_log, _broker, _stores) = (new(disk), broker, stores);
        _erasures = new(domain, links, _log);
        if (FollowsErasures) stores!.Permit(TimeSpan.Zero);
        _rollback = new(_log, domain.Quorums);
        if (_log[OutputKey.OfBroker(self).Number] is var (_, queued)) broker?.Open(queued); // It also serves without a quorum.
        (_onDigests, _onItem, _onGone) = (new("output_digests", counters), new("output_item", counters), new("output_gone", counters));
    }

    /// <summary>Gets when a turn is due although no input arrives; null while there is no output.</summary>
    public Instant? NextDeadline
    {
        get
        {
            var next = Instant.Earlier(_broker?.NextDeadline, FollowsErasures ? _erasures.NextDeadline : null);
            foreach (var output in _outputs.Values) next = Instant.Earlier(next, output.NextDeadline);
            return next;
        }
    }

    /// <summary>Gets which outputs have written nothing for a long time, and why; null if none. Any thread may read it.</summary>
    public string? Error { get; private set; }

    /// <summary>Gets the outputs of this gateway, for tests.</summary>
    internal IReadOnlyCollection<GatewayOutput> Outputs => _outputs.Values;

    private bool FollowsErasures => _stores is not null && _domain.Has(Feature.ErasedCopies);

    /// <summary>Processes one input.</summary>
    public void Step(in HostInput input, in ClockReading now)
    {
        _broker?.Host.SetTime(now);
        switch (input.Kind)
        {
            case HostInputKind.Frame when _domain.ReplicaOf(input.Node) is { } from:
                if (!OnFrame(from, input.Frame, now)) _links.Close(input.Node, "malformed output frame");
                break;
            case HostInputKind.Frame: _links.Close(input.Node, "this node may not send to a gateway"); break;
            case HostInputKind.LinkUp or HostInputKind.LinkDown when _domain.ReplicaOf(input.Node) is { } peer:
                foreach (var output in _outputs.Values) output.OnLink(peer, input.Kind == HostInputKind.LinkUp);
                if (input.Kind == HostInputKind.LinkUp) _broker?.Host.OnLinkUp(peer);
                if (input.Kind == HostInputKind.LinkUp) _rollback.OnLinkUp(peer);
                if (input.Kind == HostInputKind.LinkUp) _erasures.OnLinkUp();
                break;
            case HostInputKind.LinkUp or HostInputKind.LinkDown: break;
            case HostInputKind.DiskSynced: OnSynced(input.Ticket); break;
            case HostInputKind.Request: input.Request!.Answer(this); break;
            default: throw new InvariantViolationException($"No rule for input {input.Kind}.");
        }
    }

    /// <summary>Continues in the next epoch. Writers and MQTT clients stay, but all votes of the replicas are dropped.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        _domain = next;
        _rollback = new(_log, next.Quorums);
        _erasures.Restart(next);
        foreach (var list in _lists.Values) list.DropVotes();
        End(_outputs.Values.Where(output => next.TenantAt(output.Definition.Tenant.Number) is not { IsRemoved: false }));
        _broker?.ChangeDomain(next);
        foreach (var output in _outputs.Values) output.ChangeDomain(next);

        // They begin again with the next lists, so that no connection outlasts the provider's permission.
        var changed = _outputs.Values.Select(output => output.Definition.Tenant)
            .Where(tenant => !tenant.OutputNetworks.SequenceEqual(next.TenantAt(tenant.Number)!.OutputNetworks))
            .Select(tenant => tenant.Number).ToHashSet();
        foreach (var tenant in changed) _lists[tenant].InUse = null;
        End(_outputs.Values.Where(output => changed.Contains(output.Definition.Tenant.Number)));
    }

    /// <summary>A writer reports.</summary>
    public void OnReport(WriterReport report)
    {
        if (!_outputs.TryGetValue(report.Output, out var output) || !output.OnReport(report)) return;
        _log.Append(report.Output, output.Life, output.Progress);
        _unsynced.Enqueue((_ticket + 1, report.Output, report.Run, output.Progress));
        _mustSync = true;
    }

    /// <summary>The files of the writers are without what is erased.</summary>
    /// <param name="lost">What they have lost, by the qualified name of the output.</param>
    public void OnErased(IReadOnlyDictionary<string, ErasedRecords> lost)
    {
        _isErasingFiles = false;
        _counters.Of("massif_output_erased_total").Add(lost.Values.Sum(one => (long)one.Rejected + one.Spooled + one.Others));
        foreach (var output in _outputs.Values.Where(output => output is { Life: > 0, Definition.IsOfBroker: false }))
        {
            if (!_erasingTenants!.Contains(output.Definition.Tenant.Number)) continue;
            var (own, progress) = (lost.GetValueOrDefault(output.Definition.QualifiedName), output.Progress);
            Begin(output, output.Life + 1, progress with
            {
                Refused = progress.Refused - Math.Min(progress.Refused, (ulong)own.Rejected),
                Counts = progress.Counts with { Queued = progress.Counts.Queued - Math.Min(progress.Counts.Queued, (uint)own.Spooled) },
            });
        }
    }

    /// <summary>Ends a turn, and does what is due.</summary>
    public void EndTurn(in ClockReading now)
    {
        if (FollowsErasures) FollowErasures(now.Now);
        string? error = null;
        foreach (var output in _outputs.Values)
        {
            output.Advance(now.Now);
            output.Look(now);
            if (output.Error is { } one) error = error is null ? one : $"{error}; {one}";
        }

        Error = error;
        if (_broker?.EndTurn(now) is { } report) OnReport(report);
        if (!_mustSync && _broker?.Host.MustSync != true) return;
        _mustSync = false;
        _disk.Sync(++_ticket);
        _broker?.Host.OnSyncRequested(_ticket);
    }

    /// <summary>Applies and confirms erasures, and lets records leave only while the cores vouch that no other one is due (F14).</summary>
    private void FollowErasures(Instant now)
    {
        if (_erasingTenants is not null && !_isErasingFiles && _broker?.Host.IsErasing != true)
        {
            _erasingTenants = null;
            _erasures.OnApplied();
            _mustSync = true;
        }

        if (_erasingTenants is null && _erasures.TakePending() is { } erased)
        {
            (_erasingTenants, _isErasingFiles) = ([.. erased.Keys], true);
            _stores!.Erase(erased);
            if (_broker is not null && erased.TryGetValue(DomainTenant.Default.Number, out var ofBroker))
            {
                if (Find(OutputKey.OfBroker(_self)) is { Life: > 0 } feed) Begin(feed, feed.Life + 1, feed.Progress);
                _broker.Host.Erase(ofBroker);
            }
        }

        _erasures.Ask(now);
        var end = _erasures.LeaseEnd;
        if (_permitEnd != end) _stores!.Permit(TimeSpan.FromTicks((end.Nanoseconds - now.Nanoseconds) / TimeSpan.NanosecondsPerTick));
        _permitEnd = end;
        _broker?.Host.Withhold(now >= end, now >= end && _domain.Replicas.Count(core => _links.IsUp(core.Index)) > _domain.Quorums.Faults);
    }

    private bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = frame[Frames.HeaderLength..];
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OutputList: return OnList(from, body.Span, now);
            case FrameType.OutputMemory:
                if (OutputFrames.ReadMemory(body.Span) is not { } memory) return false;
                if (Find(memory.Output) is { } lost && lost.OnMemory(from, memory) is var (life, remembered))
                {
                    var progress = lost.Life == 0 ? Behind(remembered, lost.Key) : lost.Progress;
                    Begin(lost, Math.Max(life + 1, (ulong)now.WallNanoseconds), progress);
                }

                return true;
            case FrameType.GatewayErasurePage when FollowsErasures: return _erasures.OnPage(from, body.Span);
            case FrameType.OutputDigests or FrameType.OutputItem when !_erasures.IsCurrent(from): return true; // They are sent again.
            case FrameType.OutputDigests:
                if (OutputFrames.ReadDigests(body.Span, out var key, out var first) is not { } digests) return false;
                if (Find(key) is { } named) _onDigests.Count(named.OnDigests(from, first, digests));
                return true;
            case FrameType.OutputItem:
                if (!OutputFrames.TryReadItem(body, out key, out var position, out var head, out var payload)) return false;
                if (Find(key) is { } taker) _onItem.Count(taker.OnItem(from, position, head, payload));
                return true;
            case FrameType.OutputGone:
                if (!OutputFrames.TryReadPosition(body.Span, out key, out var low)) return false;
                if (Find(key) is { } missing) _onGone.Count(missing.OnGone(from, low, now.Now));
                return true;
            case FrameType.FeedMark when _domain.Has(Feature.JournalMarks) && body.Length == FeedMark.SignedLength:
                _links.TrySend(_domain.NodeOf(from), Frames.Make((byte)FrameType.FeedMark, _rollback.Keep(from, body.Span)));
                return true;
            case FrameType.FeedRollback when _domain.Has(Feature.JournalMarks) && body.Length == FeedMark.Length:
                if (_rollback.OnReport(from, FeedMark.Read(body.Span).Position)) Rewind(_rollback.Common, now);
                return true;
            default: return _broker?.OnFrame(from, frame) == true;
        }
    }

    /// <summary>The replicas went back, and may have reused the positions after this one before they noticed (R17).</summary>
    private void Rewind(ulong position, in ClockReading now)
    {
        _broker?.Host.OnRecovery();
        _erasures.Reset();
        _mustSync = true;
        foreach (var number in _log.After(position))
        {
            var (life, progress) = _log[number]!.Value;
            _log.Append(number, life, progress.UpTo(position));
        }

        foreach (var output in _outputs.Values.ToArray()) // Even one that has written less may have accepted more.
        {
            output.End();
            _outputs.Remove(output.Key.Number);
            Use(output.Definition, output.Key, position, now);
        }
    }

    private GatewayOutput? Find(OutputKey key) => _outputs.TryGetValue(key.Number, out var output) && output.Key == key ? output : null;

    /// <summary>A replica sent the list of outputs. It counts when f + 1 replicas have sent the same.</summary>
    private bool OnList(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (_domain.TenantAt(OutputFrames.TenantOfList(body)) is not { IsRemoved: false } tenant) return false;
        if (!_lists.TryGetValue(tenant.Number, out var list)) _lists[tenant.Number] = list = new(tenant.Number, _log);
        var digest = Digest.Of(body);
        var count = list.Add(from, digest);
        if (digest == list.InUse || count < _domain.Quorums.OneCorrect) return true;
        if (OutputFrames.ReadList(body) is not { } agreed) return false;

        // Cores that have just started can name an earlier list. It counts only if all do, as after a restart of the domain.
        if (agreed.Version < list.Known.Version && count < _domain.Replicas.Count) return true;
        var outputs = OutputList.Parse("outputs", agreed.Text, new());
        if (outputs?.Outputs.Count != agreed.Keys.Count) return false;
        (list.InUse, list.Starts) = (digest, agreed.Keys);
        var goesBack = agreed.RestartEpoch > list.Known.RestartEpoch;
        if (list.Known != (agreed.Version, agreed.RestartEpoch))
        {
            list.Note(agreed);
            _mustSync = true;
        }

        var all = outputs.Outputs.Select(output => output.In(tenant)).Zip(agreed.Keys.Select(one => one.Key));
        var broker = tenant.IsDefault ? _broker : null;
        if (broker is not null) all = all.Append((OutputDefinition.OfBroker(_domain[_self].Id), OutputKey.OfBroker(_self)));
        if (goesBack) broker?.Host.OnRecovery();
        if (goesBack && tenant.Number == _domain.OwnerOf(_self.Value)) _erasures.Reset();
        var used = new HashSet<uint>();
        foreach (var (definition, key) in all)
        {
            if (definition.Gateway != _domain[_self].Id) continue;
            used.Add(key.Number);
            Use(definition, key, goesBack ? agreed.RestartPosition : ulong.MaxValue, now);
        }

        End(_outputs.Values.Where(output => output.Definition.Tenant.Number == tenant.Number && !used.Contains(output.Key.Number)));
        return true;
    }

    private void End(IEnumerable<GatewayOutput> gone)
    {
        foreach (var output in gone.ToList())
        {
            output.End();
            _outputs.Remove(output.Key.Number);
        }
    }

    /// <summary>Begins an output, or goes on with its new definition.</summary>
    /// <param name="definition">The definition.</param>
    /// <param name="key">The number and revision.</param>
    /// <param name="highest">What was written above this position does not count any more.</param>
    /// <param name="now">The time.</param>
    private void Use(TenantOutput definition, OutputKey key, ulong highest, in ClockReading now)
    {
        if (_outputs.TryGetValue(key.Number, out var present))
        {
            if (present.Key == key && present.Definition.IsEqualTo(definition) && present.Progress.Through <= highest) return;
            present.End();
        }

        var health = new OutputHealth(definition.QualifiedName, _domain, _counters);
        var output = new GatewayOutput(_domain, _links, definition.IsOfBroker ? _broker! : _writers, definition, key, health);
        _outputs[key.Number] = output;
        // Another revision may have been written by another gateway, so the cores are asked where it stands.
        if (_log[key.Number] is not var (life, progress) || progress.Revision != key.Revision) return;
        Begin(output, Math.Max(life + 1, (ulong)now.WallNanoseconds), progress.UpTo(highest));
    }

    /// <summary>Returns the progress behind a position that the cores remember, with what this gateway knows of the destination.</summary>
    private OutputProgress Behind(FeedProgress remembered, OutputKey key) =>
        (_log[key.Number]?.Progress ?? OutputProgress.Behind(0)).AtLeast(remembered) with { Revision = key.Revision };

    private void Begin(GatewayOutput output, ulong life, OutputProgress progress)
    {
        var starts = _lists[output.Definition.Tenant.Number].Starts;
        progress = progress with { Start = starts.FirstOrDefault(one => one.Key == output.Key).Start, Consumed = 0 };
        // The mark of one destination says nothing about another: a file could be cut to the length of another file.
        if (progress.Destination != output.Definition.Destination)
            progress = progress with { Mark = default, Destination = output.Definition.Destination };
        output.Begin(life, progress, ++_runs);
        _unsynced.Enqueue((_ticket + 1, output.Key.Number, _runs, progress));
        _log.Append(output.Key.Number, life, progress); // The next start must have a higher life, also if nothing is written until then.
        _mustSync = true;
    }

    private void OnSynced(long ticket)
    {
        _broker?.Host.OnSynced(ticket);
        while (_unsynced.TryPeek(out var entry) && entry.Ticket <= ticket)
        {
            _unsynced.Dequeue();
            if (_outputs.TryGetValue(entry.Output, out var output) && output.Run == entry.Run) output.OnStored(entry.Progress);
        }
    }
}
