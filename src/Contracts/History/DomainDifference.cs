using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Describes the change from one description to the next.</summary>
public static class DomainDifference
{
    /// <summary>Returns one line for each difference; empty if there is none. Equal descriptions give equal lines.</summary>
    public static IReadOnlyList<string> Between(DomainDescription before, DomainDescription after) =>
        ChangeWording.Lines(Describe(before, after));

    /// <summary>Returns the differences as codes.</summary>
    public static IReadOnlyList<Change> Describe(DomainDescription before, DomainDescription after)
    {
        var changes = new List<Change>();
        for (var i = 0; i < after.Nodes.Count; i++)
            if (OfNode(i < before.Nodes.Count ? before.Nodes[i] : null, after.Nodes[i]) is { } change) changes.Add(change);
        foreach (var node in after.Members.Where(node => node.Organization != before.Find(node.Id)?.Organization))
            changes.Add(Change.Of("organization.set", ("id", node.Id), ("organization", node.Organization)));
        if (after.RestartState is { } state) changes.Add(Change.Of("domain.restart_state", ("state", state.ToString()[..16])));
        changes.AddRange(RestartNotes(after));
        if (after.ResetsTime) changes.Add(Change.Of("domain.time_reset"));
        changes.AddRange(OfOperators(before, after));
        changes.AddRange(OfApprovals(before.Approvals, after.Approvals));
        Number("approvals.valid_hours", before.Approvals.ValidHours, after.Approvals.ValidHours);
        Number(FeatureLevels.Key, before.FeatureLevel, after.FeatureLevel);
        Number("f", before.Quorums.Faults, after.Quorums.Faults);
        Number("k", before.Quorums.Recovering, after.Quorums.Recovering);
        Number("t", before.PathFaults, after.PathFaults);
        foreach (var constant in ProtocolConstants.All) Number(constant.Key, constant.Get(before.Protocol), constant.Get(after.Protocol));
        changes.AddRange(OfChannels(before.Channels, after.Channels));
        Setting("recovery", before.Recovery?.ToString(), after.Recovery?.ToString());
        Setting("releases", before.Releases?.ToString(), after.Releases?.ToString());
        Setting(DomainDescription.RequireAttestationKey, RequirementOf(before), RequirementOf(after));
        Setting(DomainAuthority.Key, AuthoritiesOf(before), AuthoritiesOf(after));
        Setting("retention", before.Archive?.DescribeDays(), after.Archive?.DescribeDays());
        Setting("cold store", before.Archive?.Cold?.Describe(), after.Archive?.Cold?.Describe());
        changes.AddRange(after.ArchiveShortened.Select(loss => Change.Of("archive.shortened", ("loss", loss))));
        foreach (var tenant in after.Tenants) Setting($"tenant {tenant.Name}", Describe(before.TenantAt(tenant.Number)), Describe(tenant));
        foreach (var one in after.AllOperators())
            Setting($"tenant of {one.Id}", before.AllOperators().FirstOrDefault(other => other.Id == one.Id)?.Tenant, one.Tenant);
        foreach (var node in after.Members)
        {
            var known = before.Find(node.Id);
            Setting($"tenants of {node.Id}", TenantsOf(known), TenantsOf(node));
            Setting($"draining tenants of {node.Id}", DrainingOf(known), DrainingOf(node));
            Setting($"host of {node.Id}", known?.Host, node.Host);
            Setting($"site of {node.Id}", known?.Site, node.Site);
            Setting($"cluster of {node.Id}", known?.Cluster, node.Cluster);
            if (known?.Warden != node.Warden)
                Setting($"warden of {node.Id}", known?.Warden is null ? null : "old keys", node.Warden is null ? null : "new keys");
            var (old, keys) = (known?.StartWarden, node.StartWarden);
            if (old != keys) Setting($"start warden of {node.Id}", old is null ? null : "old keys", keys is null ? null : "new keys");
        }

        return changes;

        void Setting(string key, string? from, string? to)
        {
            if (from != to) changes.Add(Change.Of("domain.setting_changed", ("key", key), ("from", from ?? "none"), ("to", to ?? "none")));
        }

        static string AuthoritiesOf(DomainDescription domain) =>
            string.Join(", ", domain.Authorities.Select(KeyFingerprint.Of).DefaultIfEmpty("ca.pem"));

        void Number(string key, int from, int to)
        {
            if (from != to) changes.Add(Change.Of("domain.setting_changed", ("key", key), ("from", from), ("to", to)));
        }
    }

    /// <summary>Describes the restart with which an epoch began.</summary>
    public static IReadOnlyList<Change> DescribeRestart(DomainDescription domain)
    {
        var replaced = domain.Members.Where(node => node.Since == domain.Epoch).Select(node => Of("node.replaced", node));
        return [Change.Of("domain.restarted"), .. RestartNotes(domain), .. replaced];
    }

    /// <summary>Returns the word for <see cref="DomainDescription.RequiresAttestation"/>.</summary>
    public static string RequirementOf(DomainDescription domain) => domain?.RequiresAttestation switch
    {
        true => "true",
        false => "false",
        null => "auto",
    };

    private static string? Describe(DomainTenant? tenant)
    {
        if (tenant is null or { IsRemoved: true }) return tenant is null ? null : "removed";
        var quotas = tenant.Quotas.Entries().Select(quota => FormattableString.Invariant($"{quota.Key} {quota.Value}"));
        var networks = tenant.OutputNetworks.Select(network => $"outputs to {network}");
        return string.Join(", ", quotas.Concat(networks).Prepend(tenant.Archive?.DescribeDays() ?? "the domain's retention"));
    }

    private static string? TenantsOf(DomainNode? node) => node is null or { Tenant: DomainTenant.DefaultName, Serves.Count: 0 }
        ? null
        : string.Join(", ", node.Serves.Prepend(node.Tenant));

    private static string? DrainingOf(DomainNode? node) => node is { Draining.Count: > 0 } ? string.Join(", ", node.Draining) : null;

    private static IEnumerable<Change> RestartNotes(DomainDescription domain) =>
        domain.RestartNotes.Select(note => Change.Of("domain.restart_note", ("note", note)));

    private static Change Of(string code, DomainNode node) => Change.Of(code, ("role", YamlMap.Word(node.Role)), ("node", node.Id));

    private static Change? OfNode(DomainNode? before, DomainNode after)
    {
        if (before is null || before.Role == NodeRole.Retired) return after.Role == NodeRole.Retired ? null : Of("node.added", after);
        if (after.Role == NodeRole.Retired) return Of("node.removed", before);
        if (!NextDomain.IsSame(before, after)) return Of("node.replaced", after);
        var change = Change.Of(
            "node.changed",
            ("node", after.Id),
            ("mac_key", !before.EndToEndKeys.Agreement.Equals(after.EndToEndKeys.Agreement)),
            ("addresses", before.Addresses.SequenceEqual(after.Addresses) ? null : string.Join(", ", after.Addresses)),
            ("api", before.ApiAddress == after.ApiAddress ? null : $"{after.ApiAddress}"));
        return change.Args.Count > 1 ? change : null;
    }

    private static IEnumerable<Change> OfChannels(IReadOnlyList<DomainChannel> before, IReadOnlyList<DomainChannel> after)
    {
        foreach (var one in after)
        {
            var known = before.FirstOrDefault(other => other.Name == one.Name);
            if (known == one) continue;
            yield return Change.Of(
                known is null ? "channel.added" : "channel.changed",
                ("channel", one.Name), ("class", YamlMap.Word(one.Class)), ("paths", YamlMap.Word(one.Paths)),
                ("deadline_ms", (one.DeadlineMilliseconds ?? known?.DeadlineMilliseconds) is null ? null : one.Deadline),
                ("ledger", one.Ledger ? "true" : known?.Ledger == true ? "false" : null));
        }

        foreach (var gone in before.Where(one => !after.Any(other => other.Name == one.Name)))
            yield return Change.Of("channel.removed", ("channel", gone.Name));
        var isSame = before.Count == after.Count && !before.Except(after).Any();
        if (isSame && !before.SequenceEqual(after)) yield return Change.Of("channels.reordered");
    }

    private static IEnumerable<Change> OfApprovals(ApprovalRules before, ApprovalRules after) =>
        from kind in ApprovalRules.Kinds
        let rule = after.Written.FirstOrDefault(one => one.Kind == kind).Rule
        where rule != before.Written.FirstOrDefault(one => one.Kind == kind).Rule
        select rule is null
            ? Change.Of("approval.removed", ("kind", kind))
            : Change.Of("approval.set", ("kind", kind), ("admins", rule.Admins), ("organizations", rule.Organizations));

    private static IEnumerable<Change> OfOperators(DomainDescription before, DomainDescription after)
    {
        foreach (var one in after.AllOperators())
        {
            var known = before.AllOperators().FirstOrDefault(other => other.Id == one.Id);
            var code = known is null ? "operator.added"
                : !known.Key.Equals(one.Key) ? "operator.rekeyed"
                : known.Role != one.Role ? "operator.role_changed"
                : null;
            if (code is not null) yield return Change.Of(code, ("operator", one.Id), ("role", YamlMap.Word(one.Role)));
            if (one.Organization != known?.Organization)
                yield return Change.Of("organization.set", ("id", one.Id), ("organization", one.Organization));
            if (!one.Channels.SequenceEqual(known?.Channels ?? []))
                yield return Change.Of("operator.channels_set", ("operator", one.Id), ("channels", one.Channels));
        }

        foreach (var gone in before.AllOperators().Where(one => !after.AllOperators().Any(other => other.Id == one.Id)))
            yield return Change.Of("operator.removed", ("operator", gone.Id));
    }
}
