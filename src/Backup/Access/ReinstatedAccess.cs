using Massif.Configuration;
using Massif.Domain;
using Massif.Replicated;
using Massif.Replicated.Fleet;
using Massif.Replicated.Tokens;

namespace Massif.Backup;

/// <summary>Describes what a restore or a recovery brings back in every tenant, and what it cannot know.</summary>
internal static class ReinstatedAccess
{
    /// <summary>Returns a line for each key and account that a restored domain begins with.</summary>
    public static IEnumerable<string> List(DomainDescription next, SavedState state) =>
    [
        .. next.AllOperators().Select(one => TenantParts.Prefix(
            one.Tenant ?? DomainTenant.DefaultName, $"operator {one.Id} ({YamlMap.Word(one.Role)}): {KeyFingerprint.Of(one)}")),
        .. next.Members.Where(node => node.Since < next.Epoch).Select(node =>
            $"{YamlMap.Word(node.Role)} {node.Id}{(node.Warden is null ? "" : " and its warden")}: {KeyFingerprint.Of(node)}"),
        .. from tenant in state.ReadTenants()
           where next.FindTenant(tenant.Domain.Tenant.Name) is not null
           from line in List(tenant)
           select TenantParts.Prefix(tenant.Domain.Tenant.Name, line),
        .. state.MqttClients.Select(name => $"MQTT client {name}"),
    ];

    /// <summary>Returns a sentence for each tenant about the decisions that only its own administrators know.</summary>
    public static IEnumerable<string> DescribeUnknown(DomainDescription domain, DateTimeOffset time) =>
        from tenant in domain.PresentTenants().Skip(1)
        select TenantParts.Prefix(tenant.Name, FormattableString.Invariant($"Any erasures, holds and revocations after {time:u} ")
            + "that this directory has not recorded are lost. "
            + (domain.Has(Feature.RestoreNotices) ? "Its history tells its administrators to repeat them." : "Tell its administrators."));

    private static IEnumerable<string> List(ReplicatedState tenant)
    {
        var fleet = tenant.Get<AgreedFleet>().Current;
        return
        [
            .. tenant.People.List.People.Select(user => $"user {user.Name} ({YamlMap.Word(user.Role)})"),
            .. tenant.Groups.Current.Groups.Select(group => $"group {group.Name} ({YamlMap.Word(group.Role)})"),
            .. tenant.Get<AgreedTokens>().Current.Tokens.Select(token => $"query token {token.Name}"),
            .. fleet.Roster.Invitations.Where(token => token.Uses > 0).Select(token => $"agent token {token.Id()}"),
            .. fleet.Roster.Agents.Select(agent => $"agent {agent.Name}"),
            .. fleet.InForce().Select(one => $"central configuration {one.Target}, revision {one.Revision}"),
        ];
    }
}
