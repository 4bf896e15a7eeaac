using System.Globalization;
using Massif.Cep;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Commands;
using Massif.Mis.Core.Outputs;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Alarms;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Feeds;
using Massif.Replicated.Rules;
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
        .. new[] { "fetch", "order_position", "order_checkpoint", "checkpoint_query", "checkpoint_fetch" }
            .Select(question => $"input=\"{question}\",verdict=\"refused\""),
        "reason=\"journal_behind\"", // Under load batches wait for the disk. If it fails or is full, the status says so.
    ];

    // Envelopes that were sent, or not sent because a link was down; the latter are repeated. The status shows outputs by themselves.
    private static readonly string[] Sending =
        ["massif_path_sent_envelopes_total", "massif_path_unsent_envelopes_total", "massif_output_lag_events"];

    // For all incarnations together, so that an edge with many incarnations cannot make the status megabytes long. A few digests
    // per incarnation are enough for the comparison.
    private const int ChainPointsMax = 8_192;
    private const int ChainPointsMin = 16;

    private const int FeedPart = 16; // Of the size limit of the journal, for the log of the feed.

    private readonly DomainDescription _domain;
    private readonly ReplicaParts _parts;
    private readonly Replica _replica;
    private Reactions _reactions = new(RuleSet.Empty);

    /// <summary>Restores the replica from its journal and starts it.</summary>
    /// <exception cref="StorageFormatException">The journal has another format version.</exception>
    public CoreHost(ReplicaParts parts, RuleSet rules, in ClockReading now)
    {
        ArgumentNullException.ThrowIfNull(parts);
        ArgumentNullException.ThrowIfNull(rules);
        (_domain, _parts) = (parts.Domain, parts);
        Deliveries = new(parts.Domain);
        Correlation = new(parts.Domain, rules, parts.Counters);
        Cases = new(parts.Counters);
        People = new(() => Feed!.Outputs);
        History = new(parts.Domain, () => People.List, () => Feed!.Outputs) { RulesBefore = () => Correlation.Before.Rules };
        EarlierRules = new(() => Correlation.Before, () => History.Decisions);
        EdgeTroubles = new(parts.Domain);
        Commands = new(parts.Domain, () => People.List, parts.Counters) { Noted = History.NoteRule };
        Feed = new(parts.Disk, parts.JournalLimitBytes / FeedPart, _domain.RestartedBy is null ? 0 : _domain.Epoch);
        (Correlation.Takes, Correlation.Raised, History.Noted) = (Cases.Takes, Raise, Feed.Add);
        Correlation.MayDecide = (decision, next) => BlockingRefusal(decision, next) is null;
        (Correlation.Store.IsInWork, Cases.Changed) = (Cases.IsInWork, Correlation.Store.Rank);
        // The history and the earlier rules compare with what was before, so they come later.
        _replica = new(parts, Deliveries, [Correlation, Cases, Commands, History, EarlierRules, People, EdgeTroubles], Feed, Commands, now);
    }

    /// <summary>Gets the batches as they are delivered.</summary>
    public DeliveredBatches Deliveries { get; }

    /// <summary>Gets correlation and its alarms.</summary>
    public Correlation Correlation { get; }

    /// <summary>Gets the work of people on alarms.</summary>
    public AlarmCases Cases { get; }

    /// <summary>Gets the commands to edges.</summary>
    public CommandBook Commands { get; }

    /// <summary>Gets which edges do not block what they should.</summary>
    public EdgeTroubles EdgeTroubles { get; }

    /// <summary>Gets the decisions of operators.</summary>
    public DecisionHistory History { get; }

    /// <summary>Gets the present rules and those before them.</summary>
    public EarlierRules EarlierRules { get; }

    /// <summary>Gets the people of the domain and their roles.</summary>
    public AgreedPeople People { get; }

    /// <summary>Gets the feed: everything that was agreed on, in one sequence.</summary>
    public Feed Feed { get; }

    /// <summary>Gets the replica below the API, which may be read between turns.</summary>
    public Replica Replica => _replica;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => _replica.Kernel.NextDeadline;

    /// <summary>Processes one input.</summary>
    public void Step(in HostInput input, in ClockReading now)
    {
        if (input.Kind == HostInputKind.Request) input.Request!.Answer(this);
        else _replica.Kernel.Step(input, now);
    }

    /// <summary>Processes expired deadlines.</summary>
    public void OnDeadline(in ClockReading now) => _replica.Kernel.OnDeadline(now);

    /// <summary>Ends a turn: its records are synced once, and its messages are sent after that.</summary>
    public void EndTurn(in ClockReading now) => _replica.Kernel.EndTurn(now);

    /// <summary>Takes the signed decision of an operator. Returns why it does not count; null if it does.</summary>
    /// <param name="decision">The bytes of a <see cref="SignedText"/>.</param>
    /// <param name="now">The time of this machine.</param>
    public string? Decide(ReadOnlySpan<byte> decision, DateTimeOffset now)
    {
        if (!SignedText.TryParse(decision, out var text)) return "it is not a signed decision, or longer than 512 KiB";
        if (text.Refusal(_domain) is { } refusal) return refusal; // First: whoever can only read must not cause long work.
        // Then: who has seen what operators signed can send it again and again, and to read thousands of rules takes seconds.
        var (signed, last) = (text.Time.ToUnixTimeSeconds(), LastOf(text.Kind));
        if ((text.Text, signed) == last) return null; // The client sent it to all cores, and the others were faster.
        if (signed <= last.Version) return $"the {text.Kind} were decided at the same time or later; sign it again";
        var time = (now - DateTimeOffset.UnixEpoch).Ticks * 100;
        if ((People.Refusal(text) ?? Cases.Refusal(text, time) ?? Commands.Refusal(text, time)) is { } refused) return refused;
        if (ChannelMistake(text) is { } wrong) return wrong;
        if (text.Kind == DecisionKind.Rules)
        {
            var errors = new ConfigErrors();
            if (RuleFile.Parse("rules", text.Text, errors) is not { } rules) return string.Join("; ", errors.Items);
            if ((Reactions.MistakeIn(rules, _domain) ?? BlockingRefusal(text, rules)) is { } ofReaction) return ofReaction;
        }

        return text.Kind == DecisionKind.Outputs && OutputMistake(text.Text) is { } mistake ? mistake : _replica.Order.Submit(decision);
    }

    /// <summary>
    /// An operator restarts the domain, because its cores cannot agree any more. Returns why this core stays in its epoch; null if it
    /// leaves.
    /// </summary>
    public string? Restart(RestartRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (request.Decision.Refusal(_domain) is { } refusal) return refusal;
        // No cut has a restart, so nothing ends one that was given up. A faulty core could keep it, and give it to others in an outage.
        if (request.Sender != request.Decision.Operator) return "a restart counts only from the operator who signed it";
        if (Replica.Voters.Health.Trouble is null) return "the cores can agree, so nothing has to be restarted";
        return _replica.Order.Restart(request.Decision, request.State, request.Seen);
    }

    /// <summary>Returns with which state an operator could restart the domain here.</summary>
    public RestartPoint RestartPoint()
    {
        var (point, lost) = (_replica.Order.StateForRestart(), _replica.Start.EchoForbidden);
        return new(point?.State.ToString(), point?.Height ?? 0, point?.Batches ?? 0, point?.Waits ?? false, lost);
    }

    /// <summary>Whoever may only propose blocks must not order them through a rule.</summary>
    private string? BlockingRefusal(SignedText decision, RuleSet rules) =>
        Commands.IsTrusted(decision) ? null : Reactions.WhyNotByAnalyst(Correlation.Rules, rules);

    /// <summary>Takes each revision of an alarm, in the order of the cores. One that stays closed makes no command.</summary>
    private void Raise(Alarm alarm)
    {
        Feed.Add(alarm);
        if (_reactions.Rules != Correlation.Rules) _reactions = new(Correlation.Rules, _domain.Demo);
        if (_reactions.OrderOf(alarm) is { } order && Cases.Find(order.Alarm) is not { State: AlarmState.Closed }) Commands.React(order);
    }

    /// <summary>Returns the last decision about rules or outputs, and when it was signed. The applications judge other kinds.</summary>
    private (string Text, long Version) LastOf(string kind) => kind switch
    {
        DecisionKind.Rules => Correlation.DecidedRules,
        DecisionKind.Outputs => (Feed.Outputs.Text, Feed.OutputsVersion),
        _ => ("", long.MinValue),
    };

    private string? ChannelMistake(SignedText decision)
    {
        if (decision.Kind != DecisionKind.People || PeopleList.Parse("people", decision.Text, new()) is not { } people) return null;
        return People.List.NewChannelsIn(people).Except(_domain.Channels.Select(known => known.Name)).FirstOrDefault() is { } unknown
            ? $"the domain has no channel {unknown}"
            : null;
    }

    private string? OutputMistake(string text)
    {
        var errors = new ConfigErrors();
        if (OutputList.Parse("outputs", text, errors) is not { } outputs) return string.Join("; ", errors.Items);
        if (outputs.Replaces is { } replaced && replaced != Feed.Outputs.Hash)
            return "the outputs were changed by somebody else in the meantime; look at them again: massif output show";
        var homeless = outputs.Outputs.FirstOrDefault(output => _domain.Find(output.Gateway) is not { Role: NodeRole.Gateway });
        if (homeless is not null) return $"{homeless.Name}: the domain has no gateway {homeless.Gateway}";
        var mistakes = outputs.Outputs.Select(output => (output.Name, Mistake: OutputCondition.MistakeIn(output)));
        return mistakes.FirstOrDefault(one => one.Mistake is not null) is { Mistake: { } where } one ? $"{one.Name}: where: {where}" : null;
    }

    /// <summary>Returns a reader of the feed; it may be used between turns.</summary>
    internal FeedReader OpenFeed(OutputContent content) =>
        new(Feed, content, Deliveries.StreamOf, _replica.ReadPayload);

    /// <summary>Returns the status of this replica.</summary>
    public CoreStatus Status(int processId, string version)
    {
        var tips = new List<StreamTip>();
        _replica.Core.CopyTips(tips);
        var points = Math.Max(ChainPointsMin, ChainPointsMax / Math.Max(1, tips.Count));
        return new()
        {
            NodeId = _domain[_parts.Self].Id,
            Version = version,
            ProcessId = processId,
            StartCounter = _replica.StartCounter,
            Epoch = _domain.Epoch,
            VoteLog = _replica.Start.EchoForbidden ? VoteLogState.Lost : _replica.IsSettled ? VoteLogState.Ok : VoteLogState.Checking,
            RulesDigest = Convert.ToHexStringLower(Correlation.Rules.Digest.AsSpan()),
            Alarms = Correlation.Store.Alarms,
            AlarmsChanging = Correlation.ChangedAlarms,
            EventsDelivered = Correlation.EventsApplied,
            JournalBytes = _replica.Kernel.Journal.TotalBytes,
            DiskTrouble = _replica.Kernel.Journal.Trouble,
            OrderTrouble = _replica.Order.Trouble,
            AgreementTrouble = _replica.Voters.Health.Trouble,
            StreamTroubles = _replica.Voters.Health.Trouble is null ? [.. _replica.Broadcast.Missing.Select(TroubleOf)] : [],
            Warnings =
            [
                .. _replica.Voters.Health.Warnings,
                .. Correlation.Clocks.Warnings,
                .. _domain.Edges.Select(PairWarning).OfType<string>(),
            ],
            EdgeTroubles = [.. EdgeTroubles.All.Select(one => new EdgeTrouble(one.Edge, one.Reason))],
            Streams = [.. tips.Select(tip => StreamOf(tip, points))
                .OrderBy(s => s.Edge, StringComparer.Ordinal).ThenBy(s => s.Class).ThenBy(s => s.Incarnation)],
            Peers = [.. _domain.Members.Where(node => node.Index != _parts.Self).Select(PeerOf)],
            Evidence = [.. _replica.Kernel.Evidence.Latest().Select(e => new EvidenceEntry(
                e.Number, e.Kind, e.Against, NameOf(e.Instance), e.First.ToString(), e.Second.ToString()))],
            Gaps = [.. _replica.Transfer.Gaps.Select(gap => new GapEntry(
                _domain.Nodes[gap.Incarnation.Stream.Source].Id, (byte)gap.Incarnation.Stream.Class, gap.Incarnation.Number, gap.From,
                    gap.To))],
            Reasons = [.. _parts.Counters.All().Where(IsReason)
                .Select(c => new ReasonCount(c.Name, c.Value))
                .OrderBy(r => r.Reason, StringComparer.Ordinal)],
            Outputs = [.. _replica.Outputs.Sessions.Select(session => session.Status())],
            JournalLimitBytes = _parts.JournalLimitBytes,
            DiskFreeBytes = _parts.Disk.FreeBytes,
            DiskBytes = _parts.Disk.TotalBytes,
        };
    }

    /// <summary>Returns a delivered batch by the parts of an event id; null if this replica does not have it.</summary>
    public DeliveredBatch? FindBatch(string edge, ulong number, ulong seq)
    {
        if (_domain.Find(edge) is not { } node) return null;
        foreach (var streamClass in Enum.GetValues<StreamClass>())
        {
            var incarnation = new StreamIncarnation(new(node.Index.Value, streamClass), number);
            if (Deliveries.Applied(incarnation) >= seq
                && _replica.TryRead(incarnation, seq, out var batch)
                && BatchHeader.TryRead(batch.Header.Span, out var header))
                return new(Deliveries.StreamOf(incarnation), seq, new(batch.Payload, header.UnpackedLength));
        }

        return null;
    }

    private Api.StreamStatus StreamOf(StreamTip tip, int points) => new()
    {
        Edge = _domain.Nodes[tip.Incarnation.Stream.Source].Id,
        Class = (byte)tip.Incarnation.Stream.Class,
        Incarnation = tip.Incarnation.Number,
        Delivered = tip.Delivered,
        Durable = tip.Durable,
        Waiting = Math.Max(tip.Delivered, _replica.Broadcast.NewestOf(tip.Incarnation)) - tip.Delivered,
        Chain = [.. Deliveries.RecentChain(tip.Incarnation).TakeLast(points).Select(point => new ChainPoint(point.Seq,
            point.Chain.ToString()))],
    };

    private string TroubleOf(Tip missing) => string.Create(
        CultureInfo.InvariantCulture,
        $"events of {_domain.Nodes[missing.Incarnation.Stream.Source].Id} wait: no core has batch {missing.Seq} of incarnation " +
        $"{missing.Incarnation.Number}");

    private string NameOf(InstanceId instance) => string.Create(
        CultureInfo.InvariantCulture, $"{_domain.Nodes[instance.Stream.Source].Id}/{instance.IncarnationNumber}/{instance.Seq}");

    private string? PairWarning(DomainNode edge) => _parts.Links.MissingMachine(edge.Index) is > 0 and var missing
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"{edge.Id} has two machines, and machine {missing} has no link to the cores: what {edge.Id} acknowledges may be on one disk only")
        : null;

    private PeerStatus PeerOf(DomainNode node) =>
        new(node.Id, node.Role.ToString().ToLower(CultureInfo.InvariantCulture), _parts.Links.IsUp(node.Index));

    /// <summary>Returns whether an operator should see a counter: drops, refusals, faults, evidence, and suspicious verdicts.</summary>
    internal static bool IsReason(Counters.Counter counter) =>
        counter.Value > 0
        && counter.Name.Contains('{', StringComparison.Ordinal)
        && !WithoutSuspicion.Any(verdict => counter.Name.Contains(verdict, StringComparison.Ordinal))
        && !Sending.Any(name => counter.Name.StartsWith(name, StringComparison.Ordinal));
}
