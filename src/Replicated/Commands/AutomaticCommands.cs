using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Framework;
using static Massif.Replicated.Commands.CommandForms;

namespace Massif.Replicated.Commands;

/// <summary>Turns the orders of rules and of the response policy into commands.</summary>
internal sealed class AutomaticCommands(
    DomainDescription domain, CommandTable table, CommandSteps steps, CommandChecks checks, DecisionHistory history)
{
    private const int RecordedMax = 20; // Commands of a context that one history entry lists.
    private const int RestrictionBytesMax = 200; // Of a restrict or suspend command at an edge, without the name of its context.

    /// <summary>A rule orders something because of an alarm.</summary>
    public void React(ReactionOrder order)
    {
        if (RequestOf(order) is not { } request) return;
        var (by, named) = ($"rule {order.Rule}", EdgesOf(domain, order.Edges).ToList());
        var target = TargetsOf(request).Single().Target;
        var key = TargetOf(order.Verb, target, order.Agent);
        var settled = SettledBy(order, by, key);
        var edges = named.FindAll(edge => !settled.Exists(one => one.IsForAll || one.Edges.Any(place => place.Id == edge.Id)));
        if (settled.Count > 0 && edges.Count == 0) return;
        if (edges.Count > 0 && edges.TrueForAll(edge => steps.HoldsUntil(edge, key, table.Now + order.Length) is not null)) return;
        request = request with { Edges = edges.Count == named.Count ? order.Edges : edges.ConvertAll(edge => edge.Id) };
        var refusal = RefusalOf(request.IsOnDemand ? null : request.Addresses[0], edges);
        var waits = order.NeedsApproval || table.Policy.NeedsSecondPerson(request);
        var state = refusal is not null ? CommandStage.Refused
            : order.IsSimulated ? CommandStage.Simulated
            : waits ? CommandStage.Proposed
            : CommandStage.Sent;
        var awaiting = AwaitingId(state);
        steps.Add(request, target, null, by, state, new(order.Alarm, order.Cause), refusal);
        var mode = order.IsSimulated ? "simulated" : waits ? "proposed" : null;
        var rejected = request.IsOnDemand
            ? Change.Of("demand.rejected", ("name", target), ("agent", order.Agent))
            : Change.Of("address.not_denied", ("address", target));
        var change = refusal is null
            ? (order.Cause is null ? request : request with { Reason = null }).Describe()[0].WithArgsOf(order.Cause).With(("mode", mode))
            : rejected.With(("cause", refusal.Code)).WithArgsOf(refusal);
        history.RecordAutomatic(by, table.Time, [change.With(("alarm", order.Alarm), ("awaiting", awaiting))]);
    }

    /// <summary>Returns why <see cref="Open"/> would reject an order; null if it would accept all of its commands.</summary>
    /// <param name="order">The order.</param>
    /// <param name="checksRoom">Whether to check the limits on open commands too.</param>
    public Change? Check(ContextOrder order, bool checksRoom = true)
    {
        var (edges, count) = (EdgesOf(domain, order.Edges).ToList(), order.Flows.Count + order.Accounts.Count);
        if (count == 0) return null;
        if (edges.Count == 0) return checks.NoEdgeCause();
        foreach (var request in order.ToRequests())
            if (checks.RestrictionCause(request.Verb, request.Targets.Single()) is { } cause) return cause;
        var bytes = (long)count * (RestrictionBytesMax + order.Context.Length);
        var fits = table.OpenCount + count <= table.Limits.Open && table.Automatic + count <= table.Limits.Automatic
            && (order.Flows.Count == 0 || table.Flows + order.Flows.Count <= Restrictions.FlowsMax / 2)
            && edges.TrueForAll(edge => table.Edges.HasRoomForAll(edge.Index.Value, count, bytes));
        return fits || !checksRoom ? null : Change.Of("cause.rule_limit");
    }

    /// <summary>
    /// Opens all commands of an order or none, and records that in the history. Call it between the book's <c>BeginCut</c> and
    /// <c>EndCut</c>. If one command needs approval, all do.
    /// </summary>
    /// <returns>The IDs, one for each flow and then one for each account; empty if <see cref="Check"/> fails or the time is over.</returns>
    public IReadOnlyList<string> Open(ContextOrder order)
    {
        if (Check(order) is { } refusal)
        {
            steps.NotMade.Add();
            var rejected = Change.Of("commands.rejected", ("context", order.Context), ("cause", refusal.Code), ("alarm", order.Alarm));
            history.RecordAutomatic(order.By, table.Time, [rejected.WithArgsOf(refusal)]);
            return [];
        }

        var length = order.Until - table.Now < CommandRequest.LengthMax ? order.Until - table.Now : CommandRequest.LengthMax;
        var requests = order.ToRequests().Select(request => request with { Length = length }).ToList();
        if (requests.Count == 0 || length <= TimeSpan.Zero) return [];
        var needsSecond = requests.Exists(request => table.Policy.NeedsSecondPerson(request with { Length = order.TotalLength ?? length }));
        var state = order.Mode == OrderMode.Simulated ? CommandStage.Simulated
            : order.Mode == OrderMode.NeedsApproval || needsSecond ? CommandStage.Proposed
            : CommandStage.Sent;
        var mode = state == CommandStage.Sent ? null : YamlMap.Word(state);
        var changes = requests.Take(RecordedMax).Select((request, index) => request.Describe()[0]
            .With(("mode", mode), ("context", order.Context), ("alarm", order.Alarm), ("awaiting", AwaitingId(state, index)))).ToList();
        if (requests.Count > RecordedMax) changes.Add(Change.Of("commands.more", ("count", requests.Count - RecordedMax)));
        history.RecordAutomatic(order.By, table.Time, [.. changes]);
        var why = Explanation.Of(order.Cause ?? Change.Of("cause.context", ("context", order.Context)));
        var trigger = new Trigger(order.Alarm, why.Cause, order.Context);
        return requests.ConvertAll(one => steps.Add(one with { Reason = why.Text }, one.Targets.Single(), null, order.By, state, trigger));
    }

    /// <summary>Ends a command that <see cref="Open"/> returned, unless it has ended already.</summary>
    public void End(string id, string by, Change cause)
    {
        var command = table.Find(id);
        if (command is { IsOpen: true }) steps.End(command, CommandStage.Undone, by, Explanation.Of(cause));
        else if (command is { State: CommandStage.Simulated } && command.Until > table.Now)
            table.Put((command with { Until = table.Now })
                .With(Explanation.Of(cause).Step(table.Now, YamlMap.Word(CommandStage.Undone), by)));
    }

    /// <summary>Returns the ID of a coming proposal, so that the history can be matched with its approval.</summary>
    private string? AwaitingId(CommandStage state, int skipped = 0) =>
        state == CommandStage.Proposed && domain.Has(Feature.Accounts) ? steps.NextId(table.Time, skipped) : null;

    /// <summary>Returns the commands at whose edges the attack only goes on: what is there, or what people ended, stays as it is.</summary>
    private List<CommandRecord> SettledBy(ReactionOrder order, string by, string target) =>
    [
        .. table.OrderedFor((by, target, false)).Where(known => known.IsOpen
            || (known.Alarm == order.Alarm && known.State != CommandStage.Expired
                && (WasUndoneByPeople(known) || known.Until > table.Now))),
        .. table.OrderedFor((by, target, true)).Where(known => order.IsSimulated && known.Until > table.Now),
    ];

    private bool WasUndoneByPeople(CommandRecord command) => command.State == CommandStage.Undone
        && command.Steps.Any(step => step.Did == YamlMap.Word(CommandStage.Undone) && step.By is { } by && domain.Find(by) is null);

    private CommandRequest? RequestOf(ReactionOrder order)
    {
        var request = new CommandRequest(order.Verb)
        {
            Length = order.Length,
            Reason = order.Cause is null ? StateText.Fit(domain, order.Reason, CommandRequest.TextMax) : order.Reason,
        };
        if (request.IsOnDemand) return request with { Setting = order.Target, Agent = order.Agent };
        return AddressRange.Parse(order.Target, out _) is { } range ? request with { Addresses = [range] } : null;
    }

    private Change? RefusalOf(AddressRange? blocked, List<DomainNode> edges)
    {
        if (edges.Count == 0) return checks.NoEdgeCause();
        var isFull = table.OpenCount >= table.Limits.Open || table.Automatic >= table.Limits.Automatic
            || (blocked is null && table.AutomaticOnDemand >= table.Limits.AutomaticOnDemand)
            || edges.Exists(edge => !table.Edges.HasRoom(edge.Index.Value, isOfRule: true));
        var limit = isFull ? Change.Of("cause.rule_limit") : null;
        if (blocked is not { } range) return limit;
        if (CommandLimits.CauseOf(range, domain) is { } refusal) return refusal;
        if (EdgeAddress.CauseOf(range, table.Addresses.Of(domain)) is { } own) return own;
        if (checks.IsExempt(range)) return Change.Of("cause.exempt");
        return limit ?? (edges.TrueForAll(edge => IsAllowed(range, edge)) ? Change.Of("cause.allowed") : null);
    }

    private bool IsAllowed(AddressRange range, DomainNode edge) => table.Open.Any(allowed =>
        allowed is { Action: CommandVerb.Allow, State: not CommandStage.Proposed }
        && allowed.Edges.Any(place => place.Id == edge.Id && IsOpen(place.State))
        && AddressRange.Parse(allowed.Target, out _)?.Contains(range) == true);
}
