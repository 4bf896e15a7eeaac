using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Commands;

/// <content>What becomes of the order of a rule or a response policy.</content>
public sealed partial class CommandBook
{
    private const int RecordedMax = 20; // Commands of a context that one history entry lists.
    private const int RestrictionBytesMax = 200; // Of a restrict or suspend command at an edge, without the name of its context.

    // The ids of the commands of a rule for a target. What was only simulated is apart, so that it never stands in the way of a real one.
    private readonly Dictionary<(string By, string Target, bool IsSimulated), SortedSet<string>> _ordered = [];

    /// <summary>Returns why <see cref="Open"/> would reject an order; null if it would accept all of its commands.</summary>
    /// <param name="order">The order.</param>
    /// <param name="checksRoom">Whether to check the limits on open commands too.</param>
    public Change? Check(ContextOrder order, bool checksRoom = true)
    {
        ArgumentNullException.ThrowIfNull(order);
        var (edges, count) = (EdgesOf(order.Edges).ToList(), order.Flows.Count + order.Accounts.Count);
        if (count == 0) return null;
        if (edges.Count == 0) return Change.Of("cause.no_edge");
        foreach (var request in order.ToRequests())
            if (RestrictionCause(request.Deed, request.Targets.Single()) is { } cause) return cause;
        var bytes = (long)count * (RestrictionBytesMax + order.Context.Length);
        var fits = _ends.Count + count <= OpenMax && _automatic + count <= AutomaticMax
            && (order.Flows.Count == 0 || _flows + order.Flows.Count <= Restrictions.FlowsMax / 2)
            && edges.TrueForAll(edge => _edges.HasRoomForAll(edge.Index.Value, count, bytes));
        return fits || !checksRoom ? null : Change.Of("cause.rule_limit");
    }

    /// <summary>
    /// Opens all commands of an order or none, and records that in the history. Call it between the book's <see cref="BeginCut"/> and
    /// <see cref="EndCut"/>. If one command needs approval, all do.
    /// </summary>
    /// <returns>The IDs, one for each flow and then one for each account; empty if <see cref="Check"/> fails or the time is over.</returns>
    public IReadOnlyList<string> Open(ContextOrder order)
    {
        ArgumentNullException.ThrowIfNull(order);
        if (Check(order) is { } refusal)
        {
            _notMade.Add();
            var rejected = Change.Of("commands.rejected", ("context", order.Context), ("cause", refusal.Code), ("alarm", order.Alarm));
            history.RecordAutomatic(order.By, _time, [rejected.WithArgsOf(refusal)]);
            return [];
        }

        var length = order.Until - _now < CommandRequest.LengthMax ? order.Until - _now : CommandRequest.LengthMax;
        var requests = order.ToRequests().Select(request => request with { Length = length }).ToList();
        if (requests.Count == 0 || length <= TimeSpan.Zero) return [];
        var needsSecond = requests.Exists(request => _policy.NeedsSecondPerson(request with { Length = order.TotalLength ?? length }));
        var state = order.Mode == OrderMode.Simulated ? CommandStage.Simulated
            : order.Mode == OrderMode.NeedsApproval || needsSecond ? CommandStage.Proposed
            : CommandStage.Sent;
        var mode = state == CommandStage.Sent ? null : YamlMap.Word(state);
        var changes = requests.Take(RecordedMax)
            .Select(request => request.Describe()[0].With(("mode", mode), ("context", order.Context), ("alarm", order.Alarm))).ToList();
        if (requests.Count > RecordedMax) changes.Add(Change.Of("commands.more", ("count", requests.Count - RecordedMax)));
        history.RecordAutomatic(order.By, _time, [.. changes]);
        var why = Explanation.Of(order.Cause ?? Change.Of("cause.context", ("context", order.Context)));
        var trigger = new Trigger(order.Alarm, why.Cause, order.Context);
        return requests.ConvertAll(one => Add(one with { Reason = why.Text }, one.Targets.Single(), null, order.By, state, trigger));
    }

    /// <summary>Ends a command that <see cref="Open"/> returned, unless it has ended already.</summary>
    public void End(string id, string by, Change cause)
    {
        var command = Find(id);
        if (command is { IsOpen: true }) End(command, CommandStage.Undone, by, Explanation.Of(cause));
        else if (command is { State: CommandStage.Simulated } && command.Until > _now)
            Put((command with { Until = _now }).With(Explanation.Of(cause).Step(_now, YamlMap.Word(CommandStage.Undone), by)));
    }

    private static (string By, string Target, bool IsSimulated) KeyOf(CommandRecord command) =>
        (command.By, TargetOf(command.Action, command.Target, command.Agent), command.State == CommandStage.Simulated);

    /// <summary>Returns the commands at whose edges the attack only goes on: what is there, or what people ended, stays as it is.</summary>
    private List<CommandRecord> SettledBy(ReactionOrder order, string by, string target) =>
    [
        .. OrderedFor((by, target, false)).Where(known => known.IsOpen
            || (known.Alarm == order.Alarm && known.State != CommandStage.Expired && (WasUndoneByPeople(known) || known.Until > _now))),
        .. OrderedFor((by, target, true)).Where(known => order.IsSimulated && known.Until > _now),
    ];

    // An edge that refuses or reverts a block does not decide for the rest of the attack.
    private bool WasUndoneByPeople(CommandRecord command) => command.State == CommandStage.Undone
        && command.Steps.Any(step => step.Did == YamlMap.Word(CommandStage.Undone) && step.By is { } by && domain.Find(by) is null);

    private CommandRequest? RequestOf(ReactionOrder order)
    {
        var request = new CommandRequest(order.Deed)
        {
            Length = order.Length,
            Reason = order.Cause is null ? StateText.Fit(domain, order.Reason, CommandRequest.TextMax) : order.Reason,
        };
        if (request.IsOnDemand) return request with { Setting = order.Target, Agent = order.Agent };
        return AddressRange.Parse(order.Target, out _) is { } range ? request with { Addresses = [range] } : null;
    }

    private Change? RefusalOf(AddressRange? blocked, List<DomainNode> edges)
    {
        if (edges.Count == 0) return Change.Of("cause.no_edge");
        var isFull = _ends.Count >= OpenMax || _automatic >= AutomaticMax || (blocked is null && _automaticOnDemand >= AutomaticOnDemandMax)
            || edges.Exists(edge => !_edges.HasRoom(edge.Index.Value, isOfRule: true));
        var limit = isFull ? Change.Of("cause.rule_limit") : null;
        if (blocked is not { } range) return limit;
        if (CommandLimits.CauseOf(range, domain) is { } refusal) return refusal;
        if (EdgeAddress.CauseOf(range, _addresses.Of(domain)) is { } own) return own;
        if (IsExempt(range)) return Change.Of("cause.exempt");
        return limit ?? (edges.TrueForAll(edge => IsAllowed(range, edge)) ? Change.Of("cause.allowed") : null);
    }

    private bool IsAllowed(AddressRange range, DomainNode edge) => _ends.Any(one =>
        Find(one.Id) is { Action: CommandDeed.Allow, State: not CommandStage.Proposed } allowed
        && allowed.Edges.Any(place => place.Id == edge.Id && IsOpen(place.State))
        && AddressRange.Parse(allowed.Target, out _)?.Contains(range) == true);

    private IEnumerable<CommandRecord> OrderedFor((string By, string Target, bool IsSimulated) key) =>
        _ordered.GetValueOrDefault(key)?.Select(id => Find(id)!) ?? [];

    private void KeepOrdered(CommandRecord command)
    {
        if (!_ordered.TryGetValue(KeyOf(command), out var commands)) _ordered.Add(KeyOf(command), commands = new(StringComparer.Ordinal));
        commands.Add(command.Id);
    }

    private void RemoveOrdered(CommandRecord command)
    {
        if (!_ordered.TryGetValue(KeyOf(command), out var commands)) return;
        commands.Remove(command.Id);
        if (commands.Count == 0) _ordered.Remove(KeyOf(command));
    }
}
