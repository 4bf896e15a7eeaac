using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Commands;

/// <content>What becomes of the order of a rule.</content>
public sealed partial class CommandBook
{
    // The ids of the commands of a rule for a target. What was only simulated is apart, so that it never stands in the way of a real one.
    private readonly Dictionary<(string By, string Target, bool IsSimulated), SortedSet<string>> _ordered = [];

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

    private static CommandRequest? RequestOf(ReactionOrder order)
    {
        var request = new CommandRequest(order.Deed)
        {
            Length = order.Length,
            Reason = order.Reason.Length <= CommandRequest.TextMax ? order.Reason : order.Reason[..CommandRequest.TextMax],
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
