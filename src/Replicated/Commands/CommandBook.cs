using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Decisions;
using Massif.Replicated.Formats;
using Massif.Replicated.Framework;
using Massif.Telemetry;

namespace Massif.Replicated.Commands;

/// <summary>What changed in the commands.</summary>
/// <param name="Change">The number of the last change: what to ask for next.</param>
/// <param name="Commands">The JSON of the commands that changed since, in the order of their last change.</param>
/// <param name="Policy">What the domain decided about commands, as YAML.</param>
public sealed record CommandPage(long Change, ImmutableArray<ReadOnlyMemory<byte>> Commands, string Policy)
{
    /// <summary>Gets the addresses of edges, which no command blocks.</summary>
    public ImmutableArray<EdgeAddress> Addresses { get; init; } = [];
}

/// <summary>
/// Commands to edges, in the one order of all replicas: who or which rule ordered what, who approved it, and what became of it at each edge
/// (docs/internals/protocols/commands.md, MASSIF D5.1.1 section 3.3).
/// </summary>
/// <param name="domain">The domain.</param>
/// <param name="authorizer">Knows who may only propose commands.</param>
/// <param name="history">Records the commands of rules.</param>
/// <param name="counters">Counts what is refused and dropped.</param>
public sealed partial class CommandBook(DomainDescription domain, Authorizer authorizer, DecisionHistory history, Counters counters)
    : StoredState("commands", StoredCommands.Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>Most commands that have not ended.</summary>
    public const int OpenMax = CommandState.CommandsMax;

    /// <summary>Most of them that rules may have ordered, so that people always have room.</summary>
    public const int AutomaticMax = OpenMax / 2;

    /// <summary>Most of those that are details or collections. Log lines choose their agents, and must not crowd out blocks.</summary>
    public const int AutomaticOnDemandMax = 256;

    /// <summary>Most commands that have ended and are still shown.</summary>
    public const int EndedMax = 2_000;

    private static readonly TimeSpan ApprovalMax = TimeSpan.FromDays(1);

    private readonly Counters.Counter _made = counters.Of("massif_commands_total");
    private readonly Counters.Counter _notMade = counters.Of("massif_commands_refused_total");
    private readonly Counters.Counter _addressesDropped = counters.Of("massif_edge_addresses_dropped_total");
    private readonly Dictionary<string, Kept> _commands = new(StringComparer.Ordinal);
    private readonly SortedDictionary<long, Kept> _byChange = [];
    private readonly SortedSet<(long Until, string Id)> _ends = []; // Of open commands.
    private readonly EdgeCommands _edges = new();
    private readonly EdgeAddresses _addresses = new();
    private readonly BatchUnpacker _unpacker = new();
    private readonly bool _hasUrgent = domain.Channels.Any(channel => channel.Class == StreamClass.Urgent);
    private CommandPolicy _policy = CommandPolicy.Default;
    private uint _epoch; // For which the edges are known.
    private DateTimeOffset _now;
    private long _time;
    private long _change;
    private long _number;
    private int _automatic;
    private int _automaticOnDemand;
    private int _flows; // Open restrict commands.
    private int _withoutEffect; // Those of rules that were refused or simulated.
    private bool _isInCut;

    /// <summary>Tells local observers about each newer state of an edge.</summary>
    public event Action<NewEdgeState>? Changed;

    /// <summary>Tells local observers that the state was replaced as a whole.</summary>
    public event Action? Replaced;

    /// <summary>Gets the number of the last change.</summary>
    internal long LastChange => _change;

    /// <summary>Gets the digests of recent requests at feature level 1, with their signing times in seconds since 1970 UTC.</summary>
    internal SortedDictionary<string, long> Level1Seen { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc />
    public override bool IsStoredWhenEmpty => true;

    /// <inheritdoc />
    /// <remarks>The edges end commands by themselves. The cores follow, so that the book says so although no event comes.</remarks>
    public long? Deadline => _ends.Count == 0 ? null : _ends.Min.Until;

    /// <summary>Returns the commands that an edge has to carry out now.</summary>
    public CommandState StateOf(NodeIndex edge) => _edges.Of(edge.Value);

    /// <summary>
    /// Returns whether the commands of an edge change in the present cut. Until it ends, they are no state that can be signed.
    /// </summary>
    public bool IsChanging(NodeIndex edge) => _edges.IsChanging(edge.Value);

    /// <summary>Returns a command; null if it is unknown. Ended and simulated commands are forgotten eventually.</summary>
    public CommandRecord? Find(string id) => _commands.GetValueOrDefault(id)?.Command;

    /// <summary>Returns what changed after a number; 0 returns all.</summary>
    public CommandPage After(long change) =>
        new(_change, [.. _byChange.SkipWhile(one => one.Key <= change).Select(one => one.Value.Json)], _policy.ToString())
        {
            Addresses = [.. _addresses.Of(domain)],
        };

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        (_time, _now, _isInCut) = (time, TimeOf(time), true);
        if (_epoch != domain.Epoch) BeginEpoch();
    }

    /// <inheritdoc />
    /// <remarks>
    /// Edges report on the urgent stream, so the many other batches need not be unpacked here; unless the domain has no urgent channel.
    /// </remarks>
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        if (_hasUrgent && header.Instance.Stream.Class != StreamClass.Urgent) return;
        payload = BatchFormats.At(domain.FeatureLevel).Readable(payload, header.UnpackedLength);
        if (!_unpacker.HasInternalEvents(payload.Span, header.UnpackedLength)) return;
        var batch = _unpacker.Unpack(payload.Span, header.UnpackedLength);
        if (batch.IndexOf("command_state"u8) < 0 || !BatchReader.TryOpen(batch, out var events, out _)) return;
        foreach (var one in events)
            if (CommandReport.TryRead(one, out var report)) Take(header.Instance.Stream.Source, report.Value);
    }

    /// <summary>Applies a valid request at an agreed time, in nanoseconds since 1970 UTC.</summary>
    internal void Apply(CommandRequest request, SignedText decision, long time)
    {
        (_time, _now) = (time, TimeOf(time));
        var who = decision.PersonName ?? decision.Operator;
        switch (request.Deed)
        {
            case CommandDeed.Undo:
                foreach (var id in request.Commands) End(Find(id)!, CommandStage.Undone, who, new(request.Reason));
                break;
            case CommandDeed.Approve:
                foreach (var id in request.Commands) Approve(Find(id)!, who, request.Reason);
                break;
            case CommandDeed.Policy:
                _policy = request.Policy!;
                _change++;
                foreach (var known in _byChange.Values.Select(one => one.Command).Where(one => one.IsOpen && IsExempt(one)).ToList())
                    End(known, CommandStage.Undone, who, Explanation.Of("cause.policy_changed"));
                break;
            default:
                var state = !IsTrusted(decision) || _policy.NeedsSecondPerson(request) ? CommandStage.Proposed : CommandStage.Sent;
                foreach (var (target, value) in TargetsOf(request)) Add(request, target, value, who, state);
                break;
        }
    }

    /// <inheritdoc />
    public void EndCut()
    {
        while (_ends.Count > 0 && _ends.Min is var (until, id) && until <= _time)
        {
            var command = Find(id)!;
            End(command, command.State == CommandStage.Proposed ? CommandStage.Undone : CommandStage.Expired, null,
                command.State == CommandStage.Proposed ? Explanation.Of("cause.not_approved") : default);
        }

        _isInCut = false;
        foreach (var state in _edges.EndCut(domain.Epoch)) Changed?.Invoke(state);
    }

    /// <summary>A rule orders something because of an alarm.</summary>
    public void React(ReactionOrder order)
    {
        ArgumentNullException.ThrowIfNull(order);
        if (RequestOf(order) is not { } request) return;
        var (by, named) = ($"rule {order.Rule}", EdgesOf(order.Edges).ToList());
        var target = TargetsOf(request).Single().Target;
        var key = TargetOf(order.Deed, target, order.Agent);
        var settled = SettledBy(order, by, key);
        var edges = named.FindAll(edge => !settled.Exists(one => one.IsForAll || one.Edges.Any(place => place.Id == edge.Id)));
        if (settled.Count > 0 && edges.Count == 0) return;
        if (edges.Count > 0 && edges.TrueForAll(edge => HoldsUntil(edge, key, _now + order.Length) is not null)) return;
        request = request with { Edges = edges.Count == named.Count ? order.Edges : edges.ConvertAll(edge => edge.Id) };
        var refusal = RefusalOf(request.IsOnDemand ? null : request.Addresses[0], edges);
        var waits = order.NeedsApproval || _policy.NeedsSecondPerson(request);
        var state = refusal is not null ? CommandStage.Refused
            : order.IsSimulated ? CommandStage.Simulated
            : waits ? CommandStage.Proposed
            : CommandStage.Sent;
        Add(request, target, null, by, state, new(order.Alarm, order.Cause), refusal);
        var mode = order.IsSimulated ? "simulated" : waits ? "proposed" : null;
        var rejected = request.IsOnDemand
            ? Change.Of("demand.rejected", ("name", target), ("agent", order.Agent))
            : Change.Of("address.not_denied", ("address", target));
        var change = refusal is null
            ? (order.Cause is null ? request : request with { Reason = null }).Describe()[0].WithArgsOf(order.Cause).With(("mode", mode))
            : rejected.With(("cause", refusal.Code)).WithArgsOf(refusal);
        history.RecordAutomatic(by, _time, [change.With(("alarm", order.Alarm))]);
    }

    private static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100);

    private static long NanosecondsOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks * 100;

    private sealed record Kept(CommandRecord Command, ReadOnlyMemory<byte> Json, RawJson<CommandRecord> Stored);

    private sealed record Trigger(string? Alarm, Change? Cause, string? Context = null);
}

/// <summary>What a rule orders because of an alarm.</summary>
/// <param name="Rule">Id of the rule.</param>
/// <param name="Alarm">Id of the alarm.</param>
/// <param name="Target">The address to block, or the name of the detail or collection.</param>
/// <param name="Length">For how long.</param>
/// <param name="Edges">Ids of the edges; empty for all of them.</param>
/// <param name="Reason">Why, for people.</param>
/// <param name="IsSimulated">Whether it only shows what it would do.</param>
/// <param name="NeedsApproval">Whether a person has to approve it.</param>
public sealed record ReactionOrder(
    string Rule,
    string Alarm,
    string Target,
    TimeSpan Length,
    IReadOnlyList<string> Edges,
    string Reason,
    bool IsSimulated,
    bool NeedsApproval)
{
    /// <summary>Gets what it does: deny, detail or collect.</summary>
    public CommandDeed Deed { get; init; } = CommandDeed.Deny;

    /// <summary>Gets the agent that a detail or collection is for; null for the edges.</summary>
    public string? Agent { get; init; }

    /// <summary>Gets the reason as a code.</summary>
    public Change? Cause { get; init; }
}
