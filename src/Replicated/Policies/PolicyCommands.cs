using Massif.Analysis.Policies;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Replicated.Commands;

namespace Massif.Replicated.Policies;

/// <summary>Makes the command book match what the active contexts require (rules X7 to X10).</summary>
internal sealed class PolicyCommands(PolicyState state, ResponsePolicy policy, CommandBook book, ContextLog log)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMinutes(1);

    private readonly OrderedDictionary<CommandKey, IssuedCommand> _issued =
        new(state.Commands.Select(issued => KeyValuePair.Create(issued.Key, issued)));

    /// <summary>Approves the contexts whose proposed commands users have all decided, and approved at least in part.</summary>
    public void NoteApprovals(List<ContextPlan> plans)
    {
        foreach (var plan in plans.FindAll(plan => plan.Mode == ContextState.Proposed && IsApproved(plan)))
        {
            plan.Running.AwaitsApproval = false;
            foreach (var issued in IssuedFor(plan)) issued.IsProposal = false;
            log.Record(state.Now, ContextLog.Describe("context.approved", plan.Running.Key));
        }
    }

    /// <summary>Ends, issues and renews commands. Returns when that is next necessary.</summary>
    public DateTimeOffset? Update(List<ContextPlan> plans)
    {
        EndObsolete(plans);
        foreach (var plan in plans) Issue(plan);
        EndObsolete(plans); // Those that have just been replaced.
        state.Commands = [.. _issued.Values];
        return plans.Min(plan => plan.Running.RetryAt ?? plan.Keys.Min(key => DueAt(plan, key)));
    }

    /// <summary>Ends all commands.</summary>
    public void Clear()
    {
        foreach (var issued in _issued.Values) Withdraw(issued.Id, issued.Previous);
        _issued.Clear();
        state.Commands = [];
    }

    public ContextStatus StatusOf(ContextPlan plan)
    {
        var running = plan.Running;
        var commands = IssuedFor(plan).Select(issued => book.Find(issued.Id)).OfType<CommandRecord>().ToList();
        if (plan.Mode == ContextState.Enforced) commands.AddRange(KeptFor(plan));
        var problem = running.Problem ?? IssuedFor(plan).Select(ProblemOf).FirstOrDefault(found => found is not null);
        var stage = problem is not null ? ContextState.Incomplete
            : plan.Mode != ContextState.Enforced ? plan.Mode
            : commands.Exists(command => command.State == CommandStage.Proposed) ? ContextState.Proposed
            : commands.Exists(command => command.Edges.Any(place => place.State == CommandStage.Sent)) ? ContextState.Sent
            : ContextState.Enforced;
        return new(
            running.Key.Name, running.Key.Subject, stage, running.By, running.Since, running.Until, [.. running.Alarms],
            commands.ConvertAll(command => new ContextCommand(command.Id, command.Action, command.Target, command.State)), problem,
            running.AwaitsApproval);
    }

    private static bool IsInForce(CommandRecord? command) => command is { IsOpen: true, State: not CommandStage.Proposed };

    private static string? UndoneBy(CommandRecord command) => command.State != CommandStage.Undone ? null : command.Steps
        .FirstOrDefault(step => step.Did == YamlMap.Word(CommandStage.Undone) && command.Edges.All(place => place.Id != step.By))?.By;

    /// <summary>Ends the commands that no context needs any longer.</summary>
    private void EndObsolete(List<ContextPlan> plans)
    {
        ILookup<CommandKey, Activation> Users(bool isProposed) => plans.Where(plan => (plan.Mode == ContextState.Proposed) == isProposed)
            .SelectMany(plan => plan.Keys, (plan, key) => (plan, key)).ToLookup(one => one.key, one => one.plan.Activation);
        var (required, proposed) = (Users(isProposed: false), Users(isProposed: true));
        var gaps = plans.Where(plan => plan.Mode == ContextState.Enforced).ToDictionary(plan => plan.Activation, GapOf);
        foreach (var issued in _issued.Values.ToList())
        {
            var command = Refresh(issued);
            if (required.Contains(issued.Key))
            {
                if (IsInForce(command)) issued.IsProposal = false;
                if (!issued.IsProposal) issued.Owners = [.. required[issued.Key]];
                continue;
            }

            if (issued.IsProposal && proposed[issued.Key].Any(issued.Owners.Contains)) continue;
            if (InForce(issued).Any() && issued.Owners.Exists(owner => gaps.GetValueOrDefault(owner)?.Invoke(issued.Key) == true)) continue;
            Withdraw(issued.Id, issued.Previous);
            issued.IsHeld = command is not { IsOpen: true } && !issued.IsProposal && !issued.Key.IsSimulated && issued.Until > state.Now;
            if (!issued.IsHeld || _issued.Count > 2 * ContextPlan.MaxCommands) _issued.Remove(issued.Key);
        }
    }

    /// <summary>Returns a test for whether a command blocks something for which a context still lacks a command in force.</summary>
    private Predicate<CommandKey> GapOf(ContextPlan plan)
    {
        var missing = plan.Keys.Where(key => !_issued.TryGetValue(key, out var one) || (one.UndoneBy is null && !InForce(one).Any()))
            .Select(key => Flow.Parse(key.Target, out _)).OfType<Flow>().ToList();
        return key => plan.IsTooLarge || (Flow.TryParse(key.Target, out var flow) && missing.Exists(flow.Overlaps));
    }

    /// <summary>Returns the earlier commands of a context that stay until their replacements are in force.</summary>
    private IEnumerable<CommandRecord> KeptFor(ContextPlan plan) =>
        _issued.Values.Where(issued => issued.Owners.Contains(plan.Activation)).Except(IssuedFor(plan)).SelectMany(InForce);

    private IEnumerable<CommandRecord> InForce(IssuedCommand issued) =>
        new[] { issued.Id, issued.Previous }.OfType<string>().Select(book.Find).OfType<CommandRecord>().Where(IsInForce);

    /// <summary>Copies what the book knows about a command, and ends its predecessor once that is no longer needed.</summary>
    private CommandRecord? Refresh(IssuedCommand issued)
    {
        if (book.Find(issued.Id) is not { } command) return null;
        (issued.Until, issued.UndoneBy) = (command.Until, UndoneBy(command));
        var isSettled = issued.UndoneBy is not null || command.Edges.All(place => place.State == CommandStage.Active);
        if (isSettled && issued.Previous is { } id)
            book.Automatic.End(id, ContextLog.Actor, Change.Of("cause.renewed", ("command", issued.Id)));
        return command;
    }

    private bool IsApproved(ContextPlan plan)
    {
        var open = IssuedFor(plan).Where(issued => issued.IsProposal && book.Find(issued.Id) is { IsOpen: true }).ToList();
        return plan.Running.Problem is null && plan.Keys.All(_issued.ContainsKey)
            && open.Exists(issued => issued.Owners.Contains(plan.Activation)) && open.TrueForAll(issued => IsInForce(book.Find(issued.Id)));
    }

    /// <summary>Issues all commands of a context that are due, or none of them.</summary>
    private void Issue(ContextPlan plan)
    {
        var running = plan.Running;
        if (running.RetryAt > state.Now && !running.Reissues) return;
        var due = plan.Keys.Where(key => DueAt(plan, key) <= state.Now).ToList();
        var order = OrderOf(plan, due);
        var problem = plan.IsTooLarge ? Change.Of("cause.context_size") : book.Automatic.Check(order);
        if (problem is not null && problem.Code != running.Problem?.Code)
            log.Record(state.Now, ContextLog.Describe("context.failed", running.Key, problem));
        (running.Problem, running.Reissues) = (problem, false);
        running.RetryAt = problem is null || plan.IsTooLarge ? null : state.Now + RetryPause;
        if (problem is not null || due.Count == 0) return;
        foreach (var (key, id) in due.Zip(book.Automatic.Open(order)))
        {
            // A command in force stays until the edges have confirmed its successor.
            string?[] earlier = _issued.TryGetValue(key, out var before) ? [before.Id, before.Previous] : [];
            var previous = Array.Find(earlier, one => one is not null && IsInForce(book.Find(one)));
            Withdraw(Array.FindAll(earlier, one => one != previous));
            var (until, isProposal) = (book.Find(id)?.Until ?? order.Until, plan.Mode == ContextState.Proposed);
            _issued[key] = new() { Key = key, Id = id, Previous = previous, Until = until, IsProposal = isProposal };
            _issued[key].Owners.Add(plan.Activation);
        }
    }

    /// <summary>Returns when a context needs a new command; null if it never will, as things stand.</summary>
    private DateTimeOffset? DueAt(ContextPlan plan, CommandKey key)
    {
        if (!_issued.TryGetValue(key, out var issued)) return state.Now;
        if (issued.IsProposal && plan.Mode != ContextState.Proposed) return state.Now;
        if (plan.Running.Reissues && ProblemOf(issued) is not null) return state.Now;
        if (issued is { UndoneBy: not null, IsHeld: false }) return null;
        if (issued.Until.AddSeconds(1) >= plan.Running.Until) return null; // Approval rounds a command's duration down to seconds.
        var command = book.Find(issued.Id);
        return IsInForce(command) && plan.Mode == ContextState.Enforced ? issued.Until.AddSeconds(-command!.Seconds / 4) : issued.Until;
    }

    private ContextOrder OrderOf(ContextPlan plan, List<CommandKey> keys)
    {
        var running = plan.Running;
        var remaining = (running.Until - state.Now) ?? TimeSpan.MaxValue;
        var mode = plan.Mode switch
        {
            ContextState.Simulated => OrderMode.Simulated,
            ContextState.Proposed => OrderMode.NeedsApproval,
            _ => OrderMode.Enforced,
        };
        var by = running.IsScheduled ? ContextLog.Actor : running.By;
        return new(running.Key.Name, by, state.Now + (remaining < policy.Lease ? remaining : policy.Lease), mode)
        {
            Flows = [.. keys.Where(key => key.Action == CommandVerb.Restrict).Select(key => Flow.Parse(key.Target, out _)!)],
            Accounts = [.. keys.Where(key => key.Action == CommandVerb.Suspend).Select(key => key.Target)],
            Edges = policy.Edges,
            Alarm = running.Alarms.FirstOrDefault(),
            Cause = mode == OrderMode.NeedsApproval && remaining > policy.Lease
                ? Change.Of("cause.context", ("context", running.Key.Name), ("until", FormattableString.Invariant($"{running.Until:u}")))
                : null,
            TotalLength = remaining,
        };
    }

    /// <summary>Returns why a command is not in force at some edge; null if it is, or can still be.</summary>
    private Change? ProblemOf(IssuedCommand issued)
    {
        Change Problem(CommandStage stage) => Change.Of("cause.command_state", ("command", issued.Id), ("state", YamlMap.Word(stage)));
        if (issued.Key.IsSimulated) return null;
        if (issued.UndoneBy is not null || book.Find(issued.Id) is not { } command)
            return Problem(CommandStage.Undone).With(("by", issued.UndoneBy));
        var place = command.Edges.FirstOrDefault(one => one.State is not (CommandStage.Proposed or CommandStage.Sent or CommandStage.Active)
            && !(command.IsOpen && one.Cause?.Code == "cause.edge_removed"));
        if (place is null) return null;
        return Problem(place.State).With(("edge", place.Id), ("detail", place.Cause is null ? place.Detail : null))
            .With(("cause", place.Cause?.Code)).WithArgsOf(place.Cause);
    }

    private IEnumerable<IssuedCommand> IssuedFor(ContextPlan plan) =>
        plan.Keys.Select(key => _issued.GetValueOrDefault(key)).OfType<IssuedCommand>();

    private void Withdraw(params ReadOnlySpan<string?> ids)
    {
        foreach (var id in ids)
            if (id is not null && book.Find(id)?.Until > state.Now)
                book.Automatic.End(id, ContextLog.Actor, Change.Of("cause.context_over"));
    }
}
