using System.Globalization;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Replicated.Commands;

/// <content>Which requests are valid.</content>
public sealed partial class CommandBook
{
    private const int ProposalsMax = 1_000; // Of one person.

    /// <summary>Returns why a request cannot be applied in the current state; null if it can.</summary>
    internal string? Validate(CommandRequest request, SignedText decision) => request.Deed switch
    {
        _ when request.NamesFlowsOrAccounts && !domain.Has(Feature.Restrictions) => Restrictions.NeedsUpgrade,
        CommandDeed.Undo or CommandDeed.Approve => request.Commands.Select(id => RefusalOn(id, request.Deed, decision))
            .FirstOrDefault(refusal => refusal is not null),
        CommandDeed.Policy => null,
        _ => ProposalRefusal(decision, request) ?? PlaceRefusal(request),
    };

    /// <summary>Returns whether somebody may order without a second person: not an analyst, who may only propose.</summary>
    private bool IsTrusted(SignedText decision) => authorizer.RoleOf(decision) >= PersonRole.Operator;

    private string? RefusalOn(string id, CommandDeed deed, SignedText decision)
    {
        if (Find(id) is not { } command) return $"there is no command {id}";
        if (!command.IsOpen) return $"command {id} has already ended: it is {YamlMap.Word(command.State)}";
        if (deed == CommandDeed.Undo) return null;
        if (command.State != CommandStage.Proposed) return $"command {id} is not awaiting approval: it is {YamlMap.Word(command.State)}";
        if (command.By == (decision.PersonName ?? decision.Operator)) return "it must be approved by a user other than the proposer";
        // The domain and its policy may be others since it was proposed.
        if (RestrictionCause(command.Action, command.Target) is { } cause) return ChangeWording.Of(cause);
        return command.Action == CommandDeed.Deny && AddressRange.Parse(command.Target, out _) is { } range ? DenyRefusal(range) : null;
    }

    private string? DenyRefusal(AddressRange range)
    {
        if (CommandLimits.RefusalOf(range, domain) is { } refusal) return refusal;
        if (EdgeAddress.RefusalOf(range, _addresses.Of(domain)) is { } own) return own;
        foreach (var never in _policy.Never)
            if (range.Hits(never)) return $"{range}: the policy of the domain never blocks {never}";
        return null;
    }

    private Change? RestrictionCause(CommandDeed deed, string target) => Restrictions.CauseOf(deed, target, domain, _policy);

    private bool IsExempt(AddressRange range) => _policy.Never.Any(range.Hits);

    private bool IsExempt(CommandRecord command) => RestrictionCause(command.Action, command.Target) is not null
        || (command.Action == CommandDeed.Deny && AddressRange.Parse(command.Target, out _) is { } range && IsExempt(range));

    /// <summary>So that nobody can use up the room of all others with what never takes effect.</summary>
    private string? ProposalRefusal(SignedText decision, CommandRequest request)
    {
        if (IsTrusted(decision) && !_policy.NeedsSecondPerson(request)) return null;
        var by = decision.PersonName ?? decision.Operator;
        var open = _commands.Values.Count(one => one.Command.State == CommandStage.Proposed && one.Command.By == by);
        return open + request.Targets.Count() > ProposalsMax
            ? string.Create(CultureInfo.InvariantCulture, $"\"{by}\" already has {open} pending proposals; the limit is {ProposalsMax}")
            : null;
    }

    private string? PlaceRefusal(CommandRequest request)
    {
        if (request.IsOnDemand && !domain.Has(Feature.OnDemand))
            return Feature.OnDemand.UpgradeMessage($"{YamlMap.Word(request.Deed)} requires");
        if (request.IsOnDemand && request.Length > OnDemand.LengthMax) return "a detail or collection can be requested for at most a day";
        if (request.Edges.FirstOrDefault(id => domain.Find(id) is not { Role: NodeRole.Edge }) is { } unknown)
            return $"the domain has no edge {unknown}";
        if (domain.Edges.Count == 0) return "the domain has no edge";
        if (_ends.Count + Math.Max(1, request.Targets.Count()) > OpenMax)
            return string.Create(CultureInfo.InvariantCulture, $"{_ends.Count} commands are active; the limit is {OpenMax}");
        if (request.Deed == CommandDeed.Set && request.Length > EdgeSetting.LengthMax) return "a setting can be changed for at most a day";
        if (request.Deed == CommandDeed.Set && ValueRefusal(request.Setting!, request.Value!) is { } wrong) return wrong;
        if (request.Deed == CommandDeed.Query && !EdgeQuestion.Names.Contains(request.Setting))
            return $"edges do not support the query {request.Setting}";
        if (_flows + request.Flows.Count > Restrictions.FlowsMax)
            return string.Create(CultureInfo.InvariantCulture, $"{_flows} flows are restricted; the limit is {Restrictions.FlowsMax}");
        if (request.Targets.Select(target => RestrictionCause(request.Deed, target)).FirstOrDefault(one => one is not null) is { } cause)
            return ChangeWording.Of(cause);
        if (request.Deed != CommandDeed.Deny) return null;
        return request.Addresses.Select(DenyRefusal).FirstOrDefault(refusal => refusal is not null);
    }

    /// <summary>Each edge has parsers of its own, so only the edge knows their names.</summary>
    private static string? ValueRefusal(string setting, string value) => EdgeSetting.RefusalOf(setting, value)
        ?? (setting == EdgeSetting.Filter && !EventFilter.TryParse(value, out _, out var mistake) ? $"{setting}: {mistake}" : null);
}
