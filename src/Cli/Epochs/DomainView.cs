using System.CommandLine;
using System.Globalization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>Prints a description for people and for programs.</summary>
internal static class DomainView
{
    /// <summary>Prints it.</summary>
    public static void Print(ParseResult parse, DomainDescription domain, bool asJson)
    {
        if (asJson) PrintJson(parse, domain);
        else PrintTable(parse, domain);
    }

    private static void PrintTable(ParseResult parse, DomainDescription domain)
    {
        var output = parse.InvocationConfiguration.Output;
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"Domain {domain.Name}, epoch {domain.Epoch}: f = {domain.Quorums.Faults}, t = {domain.PathFaults}"));
        output.WriteLine();
        var nodes = new TextTable("NODE", "ROLE", "SINCE EPOCH", "ADDRESSES", "API", "ORGANIZATION", "HOST", "SITE", "TENANTS");
        foreach (var node in domain.Members)
        {
            nodes.Row(
                node.Id, Word(node.Role), node.Since.ToString(CultureInfo.InvariantCulture), string.Join(" ", node.Addresses),
                node.ApiAddress?.ToString() ?? "", node.Organization ?? "", node.Host ?? "", node.Site ?? "",
                string.Join(' ', (TenantsOf(node) ?? []).Concat(node.Draining.Select(name => $"{name} (draining)"))));
        }

        nodes.Print(parse);
        output.WriteLine();
        var channels = new TextTable("CHANNEL", "CLASS", "PATHS", "DEADLINE", "LEDGER");
        foreach (var one in domain.Channels)
        {
            var deadline = !domain.Has(Feature.Watermarks)
                ? "-"
                : FormattableString.Invariant($"{domain.DeadlineOf(one.Class)} ms");
            var ledger = !domain.Has(Feature.Ledger) ? "-" : one.Ledger ? "each event" : "batches";
            channels.Row(one.Name, YamlMap.Word(one.Class), YamlMap.Word(one.Paths), deadline, ledger);
        }

        channels.Print(parse);
        output.WriteLine();
        var operators = new TextTable("OPERATOR", "ROLE", "ORGANIZATION", "TENANT", "KEY FINGERPRINT");
        foreach (var one in domain.AllOperators())
            operators.Row(one.Id, YamlMap.Word(one.Role), one.Organization ?? "", one.Tenant ?? "", KeyFingerprint.Of(one));
        operators.Print(parse);
        if (!domain.Approvals.Any) return;
        output.WriteLine();
        var approvals = new TextTable("DECISION", "MUST BE SIGNED BY");
        foreach (var (kind, rule) in RulesOf(domain)) approvals.Row(kind, rule.ToString());
        approvals.Print(parse);
    }

    // Including the rules that others imply.
    private static IEnumerable<(string Kind, ApprovalRule Rule)> RulesOf(DomainDescription domain) =>
        from kind in ApprovalRules.Kinds let rule = domain.Approvals.For(kind) where rule is not null select (kind, rule);

    private static void PrintJson(ParseResult parse, DomainDescription domain) => Output.PrintJson(parse, new
    {
        name = domain.Name,
        epoch = domain.Epoch,
        feature_level = domain.FeatureLevel,
        f = domain.Quorums.Faults,
        t = domain.PathFaults,
        nodes = domain.Members.Select(node => new
        {
            id = node.Id,
            role = Word(node.Role),
            since = node.Since,
            addresses = node.Addresses.Select(address => address.ToString()),
            api = node.ApiAddress?.ToString(),
            organization = node.Organization,
            host = node.Host,
            site = node.Site,
            cluster = node.Cluster,
            tenants = TenantsOf(node),
            key_fingerprint = KeyFingerprint.Of(node),
        }),
        channels = domain.Channels.Select(one => new
        {
            name = one.Name,
            @class = YamlMap.Word(one.Class),
            paths = YamlMap.Word(one.Paths),
            deadline_ms = !domain.Has(Feature.Watermarks) ? (int?)null : domain.DeadlineOf(one.Class),
        }),
        operators = domain.AllOperators().Select(one => new
        {
            id = one.Id,
            role = YamlMap.Word(one.Role),
            organization = one.Organization,
            tenant = one.Tenant,
            key_fingerprint = KeyFingerprint.Of(one),
        }),
        approvals = RulesOf(domain)
            .Select(one => new { kind = one.Kind, admins = one.Rule.Admins, organizations = one.Rule.Organizations }),
    });

    private static IReadOnlyList<string>? TenantsOf(DomainNode node) =>
        node.Tenant != DomainTenant.DefaultName ? [node.Tenant] : node.Serves.Count > 0 ? node.Serves : null;

    private static string Word(NodeRole role) => YamlMap.Word(role);
}
