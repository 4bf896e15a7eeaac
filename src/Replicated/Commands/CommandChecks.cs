using System.Globalization;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Decisions;
using Massif.RuleFiles;

namespace Massif.Replicated.Commands;

/// <summary>Decides which requests are valid.</summary>
internal sealed class CommandChecks(DomainDescription domain, CommandTable table, Authorizer authorizer)
{
    /// <summary>Returns why a request cannot be applied in the current state; null if it can.</summary>
    public string? Validate(CommandRequest request, SignedText decision) => request.Verb switch
    {
        _ when request.NamesFlowsOrAccounts && !domain.Has(Feature.Restrictions) => Restrictions.NeedsUpgrade,
        CommandVerb.Undo or CommandVerb.Approve => request.Commands.Select(id => RefusalOn(id, request.Verb, decision))
            .FirstOrDefault(refusal => refusal is not null),
        CommandVerb.Policy => null,
        _ => ProposalRefusal(decision, request) ?? PlaceRefusal(request),
    };

    /// <summary>Returns whether somebody may order without a second person: not an analyst, who may only propose.</summary>
    public bool IsTrusted(SignedText decision) => authorizer.RoleOf(decision) >= PersonRole.Operator;

    public string? DenyRefusal(AddressRange range)
    {
        if (CommandLimits.RefusalOf(range, domain) is { } refusal) return refusal;
        if (EdgeAddress.RefusalOf(range, table.Addresses.Of(domain)) is { } own) return own;
        foreach (var never in table.Policy.Never)
            if (range.Hits(never)) return $"{range}: the policy of the domain never blocks {never}";
        return null;
    }

    /// <summary>Returns why an order reaches no edge.</summary>
    public Change NoEdgeCause() =>
        Change.Of(domain is { Tenants.Count: > 0, OwnEdges.Count: 0 } ? "cause.no_own_edge" : "cause.no_edge");

    public Change? RestrictionCause(CommandVerb verb, string target) => Restrictions.CauseOf(verb, target, domain, table.Policy);

    public bool IsExempt(AddressRange range) => table.Policy.Never.Any(range.Hits);

    public bool IsExempt(CommandRecord command) => RestrictionCause(command.Action, command.Target) is not null
        || (command.Action == CommandVerb.Deny && AddressRange.Parse(command.Target, out _) is { } range && IsExempt(range));

    // A tenant's user is ann on its own console, and acme/ann on the provider's.
    private static bool IsProposer(CommandRecord command, SignedText decision)
    {
        var user = decision.PersonName ?? decision.Operator;
        return command.By == user
            || command.By == DomainTenant.Qualify(decision.Tenant, user)
            || DomainTenant.Qualify(decision.Tenant, command.By) == user;
    }

    private string? RefusalOn(string id, CommandVerb verb, SignedText decision)
    {
        if (table.Find(id) is not { } command) return $"there is no command {id}";
        if (!command.IsOpen) return $"command {id} has already ended: it is {YamlMap.Word(command.State)}";
        if (verb == CommandVerb.Undo) return null;
        if (command.State != CommandStage.Proposed) return $"command {id} is not awaiting approval: it is {YamlMap.Word(command.State)}";
        if (IsProposer(command, decision)) return "it must be approved by a user other than the proposer";
        // The domain and its policy may be others since it was proposed.
        if (RestrictionCause(command.Action, command.Target) is { } cause) return ChangeWording.Of(cause);
        return command.Action == CommandVerb.Deny && AddressRange.Parse(command.Target, out _) is { } range ? DenyRefusal(range) : null;
    }

    /// <summary>So that nobody can use up the room of all others with what never takes effect.</summary>
    private string? ProposalRefusal(SignedText decision, CommandRequest request)
    {
        if (IsTrusted(decision) && !table.Policy.NeedsSecondPerson(request)) return null;
        var by = decision.PersonName ?? decision.Operator;
        var open = table.All.Count(one => one.State == CommandStage.Proposed && one.By == by);
        return open + request.Targets.Count() > table.Limits.Proposals
            ? string.Create(
                CultureInfo.InvariantCulture, $"\"{by}\" already has {open} pending proposals; the limit is {table.Limits.Proposals}")
            : null;
    }

    private string? PlaceRefusal(CommandRequest request)
    {
        if (request.IsOnDemand && !domain.Has(Feature.OnDemand))
            return Feature.OnDemand.UpgradeMessage($"{YamlMap.Word(request.Verb)} requires");
        if (request.IsOnDemand && request.Length > OnDemand.LengthMax) return "a detail or collection can be requested for at most a day";
        if (request.Edges.Select(domain.WhyNotOwnEdge).FirstOrDefault(reason => reason is not null) is { } foreign)
            return foreign;
        if (domain.OwnEdges.Count == 0)
            return domain.Tenants.Count == 0 ? "the domain has no edge" : ChangeWording.Of(NoEdgeCause());
        if (table.OpenCount + Math.Max(1, request.Targets.Count()) > table.Limits.Open)
            return string.Create(
                CultureInfo.InvariantCulture,
                $"{table.OpenCount} commands are active; the limit is {table.Limits.Open}{domain.Tenant.QuotaHint()}");
        if (request.Verb == CommandVerb.Set && request.Length > EdgeSetting.LengthMax) return "a setting can be changed for at most a day";
        if (request.Verb == CommandVerb.Set && ValueRefusal(request.Setting!, request.Value!) is { } wrong) return wrong;
        if (request.Verb == CommandVerb.Query && !EdgeQuestion.Names.Contains(request.Setting))
            return $"edges do not support the query {request.Setting}";
        if (table.Flows + request.Flows.Count > Restrictions.FlowsMax)
            return string.Create(CultureInfo.InvariantCulture, $"{table.Flows} flows are restricted; the limit is {Restrictions.FlowsMax}");
        if (request.Targets.Select(target => RestrictionCause(request.Verb, target)).FirstOrDefault(one => one is not null) is { } cause)
            return ChangeWording.Of(cause);
        if (request.Verb != CommandVerb.Deny) return null;
        return request.Addresses.Select(DenyRefusal).FirstOrDefault(refusal => refusal is not null);
    }

    /// <summary>Each edge has parsers of its own, so only the edge knows their names.</summary>
    private string? ValueRefusal(string setting, string value) => EdgeSetting.RefusalOf(setting, value)
        ?? (setting == EdgeSetting.Filter
            && !EventFilter.TryParse(value, out _, out var error, Dialects.Of(domain), PatternBudget.Unlimited())
            ? $"{setting}: {error}"
            : null);
}
