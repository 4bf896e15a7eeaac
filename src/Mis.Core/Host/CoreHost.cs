using System.Globalization;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Feeds;
using Massif.Mis.Core.Ledgers;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Outages;
using Massif.Replicated.Users;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Mis.Core;

/// <summary>The host of a core replica: the kernel with its protocols and applications. Between turns it answers the API.</summary>
/// <remarks>Synchronous and deterministic: production and simulation use this class.</remarks>
public sealed class CoreHost
{
    // Verdicts that are normal at every start and for every batch, and are no sign of a fault: repeated, old or early messages
    // (R8), messages of an incarnation that is not enrolled yet, and further answers to one query.
    private static readonly string[] WithoutSuspicion =
    [
        .. new[] { "accepted", "duplicate", "old", "early", "unknown_incarnation", "not_wanted" }
            .Select(verdict => $"verdict=\"{verdict}\""),
        // After restarts, peers ask again and again for what is not here yet, or more often than they get answers.
        .. new[] { "fetch", "order_position", "order_checkpoint", "checkpoint_query", "checkpoint_fetch", "refill_request" }
            .Select(question => $"input=\"{question}\",verdict=\"refused\""),
        "reason=\"journal_behind\"", // Under load batches wait for the disk. If it fails or is full, the status says so.
        "reason=\"not_ready\"", // Register requests arrive while a core starts, and are repeated.
        "reason=\"recorded\"", // An audit claim that was submitted again while the cores could not order it.
    ];

    // Envelopes that were sent, or not sent because a link was down; the latter are repeated. The status shows outputs by themselves.
    private static readonly string[] Sending =
    [
        "massif_path_sent_envelopes_total", "massif_path_unsent_envelopes_total", "massif_output_lag_events",
        "massif_output_skipped_total",
    ];

    // For all incarnations together, so that an edge with many incarnations cannot make the status megabytes long. A few digests
    // per incarnation are enough for the comparison.
    private const int ChainPointsMax = 8_192;
    private const int ChainPointsMin = 16;

    private const int FeedPart = 16; // Of the size limit of the journal, for the log of the feed.

    // Clients show a warning only if f + 1 cores report it.
    private const string ArchivesLag = "the archives of several cores are behind, so the edges hold back bulk events in their spools";

    private const string StateIsSplit = "two different states have f + 1 cores each, so the cores wait for an operator instead of "
        + "repairing themselves. Stop the cores with the wrong state, then run: massif domain recover";

    private const string RestoreHint = ". If all cores have lost their data, run: massif domain restore DIR";

    private readonly DomainDescription _domain;
    private readonly ReplicaParts _parts;
    private readonly Replica _replica;
    private readonly JournalSpan _span;
    private readonly EdgeStatuses _edges;
    private readonly Admission _admission;
    private readonly BacklogRetention? _backlog;
    private readonly LedgerStaging? _staging;
    private readonly Dictionary<string, long> _earlierReasons; // Counters outlive the epoch, but its evidence and members may not.

    /// <summary>Restores the replica from its journal and starts it.</summary>
    /// <param name="parts">Links, disk, keys and the other parts.</param>
    /// <param name="rules">The correlation rules.</param>
    /// <param name="now">The time.</param>
    /// <param name="hasArchive">Whether an archive reads the feed and reports its progress to <see cref="Pacer"/>.</param>
    /// <param name="ledger">Stores the leaves of the ledger; null to keep none.</param>
    /// <param name="ended">The stopped replica of the previous epoch, with all its records durable; null to read its journal.</param>
    /// <exception cref="StorageFormatException">The journal has another format version.</exception>
    public CoreHost(
        ReplicaParts parts, RuleSet rules, in ClockReading now, bool hasArchive = false, ILedgerStore? ledger = null, Replica? ended = null)
    {
        (_domain, _parts) = (parts.Domain, parts);
        _earlierReasons = ended is null ? [] : parts.Counters.All().Where(IsReason).ToDictionary(one => one.Name, one => one.Value);
        Deliveries = new(parts.Domain);
        var feedLimit = Math.Max(parts.JournalLimitBytes / FeedPart, hasArchive ? ArchivePacer.FeedBytesMin : 0);
        State = new(parts.Domain, rules, parts.Counters, ledger, agreed => new Feed(agreed, parts.Disk, feedLimit, ended?.Feed));
        Feed = (Feed)State.Feed;
        if (hasArchive) Feed.Log.Unarchived = 1;
        if (parts.BacklogDays is not null) Feed.Log.Unforwarded = 1;
        _edges = new(State);
        _admission = new(parts.Domain, State, parts.Counters);
        _staging = ledger as LedgerStaging;
        _replica = new(parts with { HasArchive = hasArchive }, Deliveries, State, Feed, now, ended);
        if (_staging is not null) _replica.Divergence?.Withdraw += _staging.Withdraw;
        _span = new(_replica, Feed);
        if (parts.BacklogDays is { } days) _backlog = new(_replica, days);
        Feed.Ordered += _edges.Take;
        if (hasArchive) Pacer = new(_replica, Feed, feedLimit);
    }

    /// <summary>Gets what slows the edges down while the archive lags; null without an archive.</summary>
    public ArchivePacer? Pacer { get; }

    /// <summary>Gets the replicated applications.</summary>
    public ReplicatedState State { get; }

    /// <summary>Gets the batches as they are delivered.</summary>
    public DeliveredBatches Deliveries { get; }

    /// <summary>Gets correlation and its alarms.</summary>
    public Correlation Correlation => State.Correlation;

    /// <summary>Gets the work of people on alarms.</summary>
    public AlarmTriage Triage => State.Triage;

    /// <summary>Gets the commands to edges.</summary>
    public CommandBook Commands => State.Commands;

    /// <summary>Gets which edges do not block what they should.</summary>
    public EdgeErrors EdgeErrors => State.EdgeErrors;

    /// <summary>Gets which nodes are agreed to be down; null at feature level 1.</summary>
    public OutageAlarms? Outages => State.Outages;

    /// <summary>Gets the decisions of operators.</summary>
    public DecisionHistory History => State.History;

    /// <summary>Gets the people of the domain and their roles.</summary>
    public AgreedPeople People => State.People;

    /// <summary>Gets the feed: everything that was agreed on, in one sequence.</summary>
    public Feed Feed { get; }

    /// <summary>Gets the replica below the API, which may be read between turns.</summary>
    public Replica Replica => _replica;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => _replica.Kernel.NextDeadline;

    /// <summary>Gets whether this core has not got the domain's state, so that it cannot respond to queries about it.</summary>
    public bool LacksState => _replica.LacksState;

    /// <summary>Gets whether this core has no state, and the cores have no quorum.</summary>
    internal bool AwaitsRestore => LacksState && _replica.Voters.Health.Error is not null;

    /// <summary>Gets why the cores cannot agree on new events, with the remedy; null if they can.</summary>
    internal string? AgreementTrouble => AwaitsRestore ? _replica.Voters.Health.Error + RestoreHint : _replica.Voters.Health.Error;

    /// <summary>Gets the time of the latest input.</summary>
    internal Instant Now { get; private set; }

    /// <summary>Processes one input.</summary>
    public void Step(in HostInput input, in ClockReading now)
    {
        Now = now.Now;
        if (input.Kind == HostInputKind.LinkUp) _replica.Bypasses?.OnLinkUp(input.Node, input.StartNonce);
        if (input.Kind == HostInputKind.Request) _replica.Time.Measure(now);
        if (input.Kind == HostInputKind.Request) input.Request!.Answer(this);
        else _replica.Kernel.Step(input, now);
    }

    /// <summary>Processes expired deadlines.</summary>
    public void OnDeadline(in ClockReading now) => _replica.Kernel.OnDeadline(now);

    /// <summary>Ends a turn: its records are synced once, and its messages are sent after that.</summary>
    public void EndTurn(in ClockReading now)
    {
        _replica.Kernel.EndTurn(now);
        if (_staging?.EndTurn() is > 0 and var staged)
        {
            _replica.Kernel.Journal.CountAppended(staged);
            _replica.Kernel.EndTurn(now);
        }

        Pacer?.EndTurn();
        _span.EndTurn();
        _backlog?.EndTurn(now);
    }

    /// <summary>Takes the signed decision of an operator. Returns why it does not count; null if it does.</summary>
    /// <param name="decision">The bytes of a <see cref="SignedText"/>.</param>
    /// <param name="now">The time of this machine.</param>
    /// <param name="sender">The API client that submitted it.</param>
    public Rejection? Decide(ReadOnlySpan<byte> decision, DateTimeOffset now, string sender = "")
    {
        if (!SignedText.TryParse(decision, out var text))
            return new(RejectionCodes.Malformed, "it is not a signed decision, or exceeds 512 KiB");
        var time = (now - DateTimeOffset.UnixEpoch).Ticks * 100;
        if (Claim.Is(text, _domain)) return _admission.CheckClaim(text, sender, time) ?? _replica.Order.Submit(decision);
        // First: whoever can only read must not cause long work.
        if (text.Verify(_domain) is { } rejection) return _admission.Count(rejection);
        if (State.Of(text).Decisions.WasApplied(text)) return null; // The client sent it to all cores, and the others were faster.
        if ((_replica.Time.Check(text) ?? _admission.CheckDecision(text, sender, time) ?? _replica.Order.Submit(decision)) is { } rejected)
            return _admission.Count(rejected);
        // An administrator goes on without a backup. Anybody else could replay a description that the lost domain had ordered.
        if (text.Kind == DecisionKind.Domain && sender.EndsWith($"/{DomainTrust.OperatorRole}/{text.Operator}", StringComparison.Ordinal))
            _replica.Start.IsHeld = false;
        return null;
    }

    /// <summary>
    /// An operator restarts the domain, because its cores cannot agree any more. Returns why this core stays in its epoch; null if it
    /// leaves.
    /// </summary>
    public string? Restart(RestartRequest request, DateTimeOffset now = default)
    {
        if (request.Decision.Refusal(_domain) is { } refusal) return refusal;
        if (now > request.Decision.Expires) return "the proposal has expired";
        // No cut has a restart, so nothing ends one that was given up. A faulty core could keep it, and give it to others in an outage.
        if (request.Sender != request.Decision.Operator) return "a restart must be sent by the operator who signed it";
        if (Replica.Voters.Health.Error is null) return "the cores have a quorum, so no restart is needed";
        if (DomainDescription.Parse(request.Decision.Text).Domain is { } next && StateAttestation.IsRestore(next)
            && _replica.Order.Core.Agreed.Height > 0)
        {
            return "this core has a state, which a restore would roll back";
        }

        return _replica.Order.Epoch.Restart(request.Decision, request.State, request.Seen);
    }

    /// <summary>Signs this core's permit for new keys of a core; null unless that core has an unused grant (W8).</summary>
    public Approval? Permit(string core) => State.Renewals?.PermitFor(core) is { } statement
        ? new(_domain[_parts.Self].Id, Convert.ToBase64String(_parts.Signer.Sign(statement)))
        : null;

    /// <summary>Returns with which state an operator could restart the domain here.</summary>
    public RestartPoint RestartPoint()
    {
        var (point, lost) = (_replica.Order.Epoch.StateForRestart(), _replica.Start.EchoForbidden);
        var epoch = point?.Height > 0 ? default(uint?) : _domain.Epoch; // Cores with a state must send the same bytes in every release.
        return new(point?.State.ToString(), point?.Height ?? 0, point?.Batches ?? 0, point?.Waits ?? false, lost, epoch);
    }

    /// <summary>Stops the intake of the tenants whose holds leave no room (R19). False in a domain without tenants.</summary>
    public bool SetFullTenants(IReadOnlyList<ushort> tenants)
    {
        _replica.Full?.Set(tenants, Now);
        return _replica.Full is not null;
    }

    /// <summary>Returns the status of this replica.</summary>
    public ReplicaReport Status(int processId, string version)
    {
        var tips = new List<StreamTip>();
        _replica.Core.CopyTips(tips);
        var points = Math.Max(ChainPointsMin, ChainPointsMax / Math.Max(1, tips.Count));
        var linked = _domain.Edges.Where(edge => _parts.Links.IsUp(edge.Index)).ToList();
        return new()
        {
            NodeId = _domain[_parts.Self].Id,
            Version = version,
            ProcessId = processId,
            StartCounter = _replica.StartCounter,
            Epoch = _domain.Epoch,
            VoteLog = _replica.Start.EchoForbidden ? "lost" : _replica.IsSettled ? "ok" : "checking",
            LacksState = LacksState ? true : null,
            RulesDigest = Convert.ToHexStringLower(Correlation.Rules.Digest.AsSpan()),
            Alarms = Correlation.Store.Alarms,
            AlarmsChanging = Correlation.ChangedAlarms,
            EventsDelivered = Correlation.EventsApplied,
            JournalBytes = _replica.Kernel.Journal.TotalBytes,
            DiskTrouble = _replica.Kernel.Journal.Error,
            TimeOffsetSeconds = WrongTime.Is(_replica.Time.OffsetSeconds) ? _replica.Time.OffsetSeconds : null,
            OrderTrouble = _replica.Order.Error,
            AgreementTrouble = AgreementTrouble,
            StreamTroubles = _replica.Voters.Health.Error is null ? [.. _replica.Broadcast.Missing.Select(ErrorOf)] : [],
            Warnings =
            [
                .. _domain.Members.Select(node => _parts.Links.VersionErrorOf(node.Index)).OfType<string>(),
                .. _replica.Voters.Health.Warnings,
                .. _replica.Divergence?.IsSplit == true ? [StateIsSplit] : Array.Empty<string>(),
                .. Correlation.Clocks.Warnings,
                .. WarningsOf(_domain.Edges),
                .. _replica.QuotaWarnings(Now).Select(warning => warning.Text),
                .. Pacer?.IsLimiting == true ? [ArchivesLag] : Array.Empty<string>(),
            ],
            EdgeTroubles = [.. EdgeErrors.All.Select(one => new EdgeTroubleReport(one.Edge, one.Reason))],
            EdgeMembers = [.. linked.Where(edge => _parts.Links.MissingMachine(edge.Index) != 1).SelectMany(_edges.MembersOf)],
            Streams = [.. tips.Select(tip => StreamOf(tip, points))
                .OrderBy(s => s.Edge, StringComparer.Ordinal).ThenBy(s => s.Class).ThenBy(s => s.Incarnation)],
            Peers = [.. _domain.Members.Where(node => node.Index != _parts.Self).Select(PeerOf)],
            Evidence = [.. _replica.Kernel.Evidence.Latest().Select(e => new EvidenceReport(
                e.Kind, e.Against, NameOf(e.Instance), e.First.ToString(), e.Second.ToString(), e.Number))],
            Gaps = [.. _replica.Transfer.Gaps.Select(gap => new GapReport(
                _domain.Nodes[gap.Incarnation.Stream.Source].Id, (byte)gap.Incarnation.Stream.Class, gap.Incarnation.Number, gap.From,
                    gap.To))],
            Reasons = [.. _parts.Counters.All().Where(IsReason)
                .Select(c => new ReasonReport(c.Name, c.Value - _earlierReasons.GetValueOrDefault(c.Name)))
                .Where(r => r.Count > 0)
                .OrderBy(r => r.Reason, StringComparer.Ordinal)],
            Outputs = [.. _replica.Outputs.Sessions.Select(session => session.Status())],
            JournalLimitBytes = _parts.JournalLimitBytes,
            DiskFreeBytes = _parts.Disk.FreeBytes,
            DiskBytes = _parts.Disk.TotalBytes,
        };
    }

    /// <summary>Locates a delivered batch by the parts of an event id; null if this replica does not have it.</summary>
    public (SourceStream Stream, StoredBatch Batch)? LocateBatch(string edge, ulong number, ulong seq)
    {
        if (_domain.Find(edge) is not { } node) return null;
        foreach (var streamClass in Enum.GetValues<StreamClass>())
        {
            var incarnation = new StreamIncarnation(new(node.Index.Value, streamClass), number);
            if (Deliveries.Applied(incarnation) >= seq && _replica.Locate(incarnation, seq) is { } batch)
                return (Deliveries.StreamOf(incarnation), batch);
        }

        return null;
    }

    /// <summary>Returns the warnings about the machines and databases of some edges.</summary>
    internal IEnumerable<string> WarningsOf(IReadOnlyList<DomainNode> edges)
    {
        var linked = edges.Where(edge => _parts.Links.IsUp(edge.Index)).ToList();
        return
        [
            .. edges.Select(PairWarning).OfType<string>(),
            // The last report of a machine without a link is out of date.
            .. linked.Where(edge => _parts.Links.MissingMachine(edge.Index) == 0).SelectMany(_edges.PairWarningsOf),
            .. linked.SelectMany(_edges.GeoIpWarningsOf),
            .. linked.SelectMany(_edges.CollectorWarningsOf),
        ];
    }

    private StreamReport StreamOf(StreamTip tip, int points) => new()
    {
        Edge = _domain.Nodes[tip.Incarnation.Stream.Source].Id,
        Class = (byte)tip.Incarnation.Stream.Class,
        Incarnation = tip.Incarnation.Number,
        Delivered = tip.Delivered,
        Durable = tip.Durable,
        Waiting = Math.Max(tip.Delivered, _replica.Broadcast.NewestOf(tip.Incarnation)) - tip.Delivered,
        Chain = [.. Deliveries.RecentChain(tip.Incarnation).TakeLast(points).Select(point => new ChainReport(point.Seq,
            point.Chain.ToString()))],
    };

    private string ErrorOf(Tip missing) => string.Create(
        CultureInfo.InvariantCulture,
        $"events of {_domain.Nodes[missing.Incarnation.Stream.Source].Id} wait: no core has batch {missing.Seq} of incarnation " +
        $"{missing.Incarnation.Number}");

    private string NameOf(InstanceId instance) => string.Create(
        CultureInfo.InvariantCulture, $"{_domain.Nodes[instance.Stream.Source].Id}/{instance.IncarnationNumber}/{instance.Seq}");

    private string? PairWarning(DomainNode edge) => _parts.Links.MissingMachine(edge.Index) is > 0 and var missing
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"{edge.Id} has two machines, and machine {missing} has no link to the cores: " +
            $"what {edge.Id} acknowledges may be on one disk only")
        : null;

    private PeerReport PeerOf(DomainNode node) =>
        new(node.Id, node.Role.ToString().ToLower(CultureInfo.InvariantCulture), _parts.Links.IsUp(node.Index));

    /// <summary>Returns whether an operator should see a counter: drops, refusals, faults, evidence, and suspicious verdicts.</summary>
    internal static bool IsReason(Counters.Counter counter) =>
        counter.Value > 0
        && counter.Name.Contains('{', StringComparison.Ordinal)
        && !WithoutSuspicion.Any(verdict => counter.Name.Contains(verdict, StringComparison.Ordinal))
        && !counter.Name.StartsWith("massif_events_late_total", StringComparison.Ordinal) // The result of any outage; nothing is lost.
        && !counter.Name.StartsWith("massif_decisions_rejected_total", StringComparison.Ordinal) // Correct clients repeat theirs.
        && !counter.Name.StartsWith("massif_posts_rejected_total", StringComparison.Ordinal) // Correct senders race each other.
        && !counter.Name.StartsWith("massif_tenant_over_quota_total", StringComparison.Ordinal) // The status has a warning.
        && !counter.Name.StartsWith("massif_tenant_deferred_batches_total", StringComparison.Ordinal) // So it has for this.
        && !Sending.Any(name => counter.Name.StartsWith(name, StringComparison.Ordinal));
}
