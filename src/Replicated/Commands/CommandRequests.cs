using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Commands;

/// <summary>Describes a user's request for the history: whether it only awaits approval, and what an approval approves.</summary>
internal sealed class CommandRequests(DomainDescription domain, CommandTable table, CommandSteps steps, CommandChecks checks)
{
    /// <summary>Returns whether the commands of a request wait for a second user.</summary>
    public bool NeedsApproval(CommandRequest request, SignedText decision) =>
        !checks.IsTrusted(decision) || table.Policy.NeedsSecondPerson(request);

    /// <summary>Returns the ID that the first command of a request gets, which is about to be applied.</summary>
    public string NextId(DecisionContext context) => steps.NextId(context.Time);

    /// <summary>Returns the changes of a valid request that is about to be applied.</summary>
    public IReadOnlyList<Change> Describe(CommandRequest request, DecisionContext context)
    {
        if (!domain.Has(Feature.Accounts) || request.Verb == CommandVerb.Policy) return request.Describe();
        if (request.Verb is CommandVerb.Approve or CommandVerb.Undo)
            return [.. request.Describe().Select(change => WithCommand(change, table.Find(change["command"]!)!))];
        if (!NeedsApproval(request, context.Decision)) return request.Describe();
        return
        [
            .. CommandForms.TargetsOf(request).Select((one, index) => Change.Of(
                "command.requested", ("command", steps.NextId(context.Time, index)), ("action", YamlMap.Word(request.Verb)),
                ("target", one.Target), ("value", one.Value), ("agent", request.Agent), ("edges", request.Edges),
                ("seconds", request.Length), ("reason", request.Reason))),
        ];
    }

    private static Change WithCommand(Change change, CommandRecord command) => change.With(
        ("action", YamlMap.Word(command.Action)), ("target", command.Target), ("value", command.Value), ("agent", command.Agent),
        ("edges", command.IsForAll ? null : command.Edges.Select(place => place.Id)), ("seconds", command.Seconds));
}
