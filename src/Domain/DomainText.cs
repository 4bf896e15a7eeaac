using Massif.Configuration;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Writes <c>domain.yaml</c>, with comments. Reading the text gives an equal description.</summary>
/// <remarks>Keep the order and spelling of existing lines, apart from comments: stored renewals are verified against them (W9).</remarks>
public static class DomainText
{
    /// <summary>Returns the text of a description.</summary>
    public static string Of(DomainDescription domain)
    {
        Reb.Protocol.Invariant.Holds(domain.Tenant.IsDefault); // A view would turn a tenant's operators into the provider's.
        var text = new Lines();
        text.Add($"# Domain \"{domain.Name}\": settings that must be equal on every node. Each node has a copy.");
        text.Add($"# Change it with \"massif domain\" only: the nodes accept a new description when an operator has signed it.");
        text.Add($"name: {domain.Name}");
        if (domain.CopyFor is { } owner)
            text.Add($"{TenantSection.CopyKey}: {YamlText.Value(owner)}   # only what this tenant may know");
        if (domain.FeatureLevel > FeatureLevels.Level1)
            text.Add($"{FeatureLevels.Key}: {domain.FeatureLevel}   # the formats and features in use; see \"{Features.UpgradeCommand}\"");
        text.Add($"f: {domain.Quorums.Faults}            # number of cores that may be Byzantine; needs n >= 3f + 2k + 1 cores");
        text.Add($"k: {domain.Quorums.Recovering}            # number of cores that may recover at the same time");
        text.Add($"t: {domain.PathFaults}            # number of paths that may be faulty; needs 2t relays");
        text.Add($"epoch: {domain.Epoch}        # period in which members and keys stay the same");
        if (domain.Epoch > 1) text.Add($"previous_f: {domain.PreviousFaults}   # f in the epoch before");
        if (domain.ResetsTime) text.Add($"reset_time: true   # this epoch took its time from the clocks of the cores");
        if (domain.ConsecutiveRenewals > 0)
            text.Add($"consecutive_renewals: {domain.ConsecutiveRenewals}   # epochs since the last change by an administrator");
        if (domain.RestartState is { } state)
        {
            text.Add($"restart_state: {state}   # the domain was restarted with this state");
            text.Add($"restarted_by: {domain.RestartedBy}");
            if (domain.RestartNotes.Count > 0) text.Add($"restart_notes:   # what the operator accepted with it");
            foreach (var note in domain.RestartNotes) text.Add($"  - {YamlText.Value(note)}");
        }

        if (domain.Recovery is { } recovery) text.Add($"recovery: {recovery}   # wardens renew each core once per period");
        if (domain.Releases is { } releases) text.Add($"releases: {releases}   # what wardens may start");
        if (domain.RequiresAttestation is { } required)
            text.Add($"{DomainDescription.RequireAttestationKey}: {(required ? "true" : "false")}   # alarms for bypassed wardens");
        if (domain.Authorities.Count > 0) text.Add($"{DomainAuthority.Key}:   # the CAs of operators' certificates, newest first");
        foreach (var authority in domain.Authorities) text.Add($"  - {authority.Text}");
        if (domain.Demo) text.Add($"demo: true      # relays may misbehave on request; never use this in a real domain");
        text.Add($"");
        text.Add($"# paths: one = the best path; copies = a copy over each of 2t + 1 node-disjoint paths.");
        if (domain.Has(Feature.AdaptivePaths))
            text.Add($"# adaptive = one path, and copies when it fails; coded = a shard over each path, any t + 1 of which suffice.");
        text.Add($"channels:");
        foreach (var channel in domain.Channels)
        {
            var (streamClass, paths) = (YamlMap.Word(channel.Class), YamlMap.Word(channel.Paths));
            var deadline = channel.DeadlineMilliseconds is { } ms ? FormattableString.Invariant($", deadline_ms: {ms}") : "";
            var ledger = channel.Ledger ? ", ledger: true" : "";
            text.Add($"  - {{name: {channel.Name}, class: {streamClass}, paths: {paths}{deadline}{ledger}}}");
        }

        AddArchive(text, domain);
        AddNodes(text, domain);
        if (domain.Operators.Count > 0) AddOperators(text, domain);
        if (domain.Tenants.Count > 0) AddTenants(text, domain);
        if (domain.Approvals.Any) AddApprovals(text, domain.Approvals);
        text.Add($"");
        text.Add($"# Constants of the protocols. The range is in brackets.");
        text.Add($"protocol:");
        foreach (var constant in ProtocolConstants.All)
            text.Add($"  {constant.Key}: {constant.Get(domain.Protocol)}   # {constant.Meaning} [{constant.Min} to {constant.Max}]");
        return text.ToString();
    }

    private static void AddArchive(Lines text, DomainDescription domain)
    {
        if (domain.Archive is { } archive)
        {
            text.Add($"");
            text.Add($"# What the cores keep at least. Change it with \"massif archive set\". The keys are only fingerprints.");
            text.Add($"{DomainArchive.Key}:");
            foreach (var line in archive.ToLines()) text.Add($"  {line}");
        }

        if (domain.ArchiveShortened.Count > 0) text.Add($"{ArchiveShortening.Key}:   # what the archives gave up with this epoch");
        foreach (var line in domain.ArchiveShortened) text.Add($"  - {YamlText.Value(line)}");
    }

    private static void AddApprovals(Lines text, ApprovalRules approvals)
    {
        text.Add($"");
        text.Add($"# Decisions that need the signatures of several administrators. Any rule also applies to domain and recovery.");
        text.Add($"{ApprovalRules.Key}:");
        foreach (var (kind, rule) in approvals.Written)
        {
            var organizations = rule.Organizations > 0 ? FormattableString.Invariant($", organizations: {rule.Organizations}") : "";
            text.Add($"  {kind}: {{admins: {rule.Admins}{organizations}}}");
        }

        text.Add($"  valid_hours: {approvals.ValidHours}   # how long a proposal can collect signatures");
    }

    private static void AddOperators(Lines text, DomainDescription domain)
    {
        text.Add($"");
        var users = domain.Has(Feature.Accounts) ? "user" : "people"; // Cores of 0.4.0 sign the hash of this text for a backup.
        text.Add($"# Whose signatures count. admin: everything; analyst: rules; console: what its people may (massif {users}).");
        text.Add($"operators:");
        foreach (var one in domain.Operators) AddOperator(text, one, "");
    }

    private static void AddOperator(Lines text, DomainOperator one, string indent)
    {
        text.Add($"{indent}  - id: {one.Id}");
        text.Add($"{indent}    role: {YamlMap.Word(one.Role)}");
        if (one.Organization is { } organization) text.Add($"{indent}    organization: {YamlText.Value(organization)}");
        if (one.Channels.Count > 0) text.Add($"{indent}    channels: [{string.Join(", ", one.Channels)}]   # read-only, and only these");
        text.Add($"{indent}    signature_key: {Base64(one.Key)}");
    }

    private static void AddTenants(Lines text, DomainDescription domain)
    {
        text.Add($"");
        text.Add($"# Tenants besides \"default\". Change them with \"massif tenant\". A removed one keeps its place.");
        text.Add($"{TenantSection.Key}:");
        foreach (var tenant in domain.Tenants)
        {
            foreach (var line in TenantSection.LinesOf(tenant)) text.Add($"  {line}");
            if (tenant.Operators.Count > 0) text.Add($"    operators:");
            foreach (var one in tenant.Operators) AddOperator(text, one, "    ");
        }
    }

    private static void AddNodes(Lines text, DomainDescription domain)
    {
        text.Add($"");
        text.Add($"# addresses: addresses of the bus; several for a node in several networks.");
        text.Add($"# public_key pins the key of the node's certificate; a renewed certificate for the same key needs no change here.");
        text.Add($"# agreement_key is for MACs, signature_key for signatures. The three private keys are in the node's key.pem.");
        text.Add($"# since: the first epoch with this node and these keys. A removed node keeps its place with the role retired.");
        text.Add($"nodes:");
        foreach (var node in domain.Nodes)
        {
            text.Add($"  - id: {node.Id}");
            text.Add($"    role: {YamlMap.Word(node.Role)}");
            if (node.Since > 1) text.Add($"    since: {node.Since}");
            if (node.Tenant != DomainTenant.DefaultName) text.Add($"    tenant: {YamlText.Value(node.Tenant)}");
            if (node.Role == NodeRole.Retired) continue;
            if (node.Serves.Count > 0) text.Add($"    serves: [{string.Join(", ", node.Serves.Select(YamlText.Quoted))}]");
            if (node.Draining.Count > 0) text.Add($"    draining: [{string.Join(", ", node.Draining.Select(YamlText.Quoted))}]");
            if (node.Organization is { } organization) text.Add($"    organization: {YamlText.Value(organization)}");
            if (node.Host is { } host) text.Add($"    host: {YamlText.Value(host)}");
            if (node.Site is { } site) text.Add($"    site: {YamlText.Value(site)}");
            if (node.Cluster is { } cluster) text.Add($"    cluster: {YamlText.Value(cluster)}");
            if (node.Addresses.Count > 0) text.Add($"    addresses: [{string.Join(", ", node.Addresses.Select(a => $"\"{a}\""))}]");
            if (node.ApiAddress is { } api) text.Add($"    api: \"{api}\"");
            text.Add($"    public_key: {Convert.ToBase64String(node.PublicKey.Span)}");
            text.Add($"    agreement_key: {Base64(node.EndToEndKeys.Agreement)}");
            text.Add($"    signature_key: {Base64(node.EndToEndKeys.Signature)}");
            if (node.Attester is not { } warden) continue;
            text.Add($"    {(node.Warden is null ? "start_warden" : "warden")}:");
            text.Add($"      public_key: {Convert.ToBase64String(warden.PublicKey.Span)}");
            text.Add($"      agreement_key: {Base64(warden.EndToEndKeys.Agreement)}");
            text.Add($"      signature_key: {Base64(warden.EndToEndKeys.Signature)}");
        }
    }

    internal static string Base64(PublicKey key) => Convert.ToBase64String(key.Export(KeyBlobFormat.PkixPublicKey));
}
