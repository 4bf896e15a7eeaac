using System.Text.Json;
using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Contracts;

namespace Massif.Analysis.Nftables;

/// <summary>An nftables ruleset as a simulated response policy (docs/respond/nftables-import.md).</summary>
/// <param name="Policy">The policy, which <see cref="PolicyReader"/> accepts.</param>
/// <param name="Permissions">The number of imported permissions.</param>
/// <param name="Prohibitions">The number of imported prohibitions.</param>
/// <param name="Notes">Every rule that was not translated exactly, with the reason.</param>
public sealed record NftImport(string Policy, int Permissions, int Prohibitions, IReadOnlyList<string> Notes)
{
    private const string Advice = "create the input with: nft -j list ruleset";

    /// <summary>Translates a ruleset.</summary>
    /// <param name="json">The output of <c>nft -j list ruleset</c>.</param>
    /// <param name="host">The addresses of the machine that has the ruleset; may be empty.</param>
    /// <param name="interfaces">The networks behind its interfaces, as far as they are known.</param>
    /// <exception cref="FormatException">The text is no such ruleset, or it is too complex.</exception>
    public static NftImport Read(string json, IEnumerable<AddressRange> host, ILookup<string, AddressRange> interfaces)
    {
        ArgumentNullException.ThrowIfNull(json);
        try
        {
            // nft prints warnings about the tables of iptables-nft, which are often captured with the JSON.
            json = string.Join('\n', json.Split('\n').Select(line => line.StartsWith('#') ? "" : line));
            if (json.AsSpan().TrimStart() is not ['{' or '[', ..])
                throw new FormatException(string.IsNullOrWhiteSpace(json) ? "the input is empty" : "this is plain text, not JSON");
            using var document = JsonDocument.Parse(json, new() { AllowDuplicateProperties = false });
            return Translate(new(document.RootElement), AddressSets.Of(host), interfaces);
        }
        catch (Exception error) when (error is JsonException or FormatException or InvalidOperationException or NotSupportedException)
        {
            var message = error switch
            {
                JsonException { LineNumber: { } line } => $"the JSON is malformed or truncated in line {line + 1}; {Advice}",
                NotSupportedException => error.Message,
                _ => $"{error.Message}; {Advice}",
            };
            throw new FormatException(PolicyWriter.Printable(message), error);
        }
    }

    private static NftImport Translate(NftRuleset ruleset, IntervalSet host, ILookup<string, AddressRange> interfaces)
    {
        var (algebra, notes, rules) = (new FlowAlgebra(), new ImportNotes(), new List<ImportedRule>());
        var (others, lines) = (AddressSets.All.Except(host), new List<string>());
        foreach (var chain in ruleset.Chains.Values.Where(chain => chain.Hook.Length > 0 && WhySkipped(chain) is null).Reverse())
        {
            var scope = algebra.Intersect(NftMatches.WithHeader(chain.Family), chain.Hook switch
            {
                "input" => NftMatches.Flows(to: host),
                "output" => NftMatches.Flows(from: host),
                "prerouting" => NftMatches.Flows(from: others),
                "postrouting" => NftMatches.Flows(to: others),
                _ => NftMatches.Flows(others, others),
            });
            var own = new ChainWalk(ruleset, new(ruleset, chain.Table, interfaces, algebra), algebra, notes).Run(chain, scope);
            if (own.Exists(rule => !rule.IsPermission)) lines.Insert(0, $"{chain.Table} {chain.Name}: scope: {ScopeOf(chain, host)}");
            rules.InsertRange(0, Isolate(own, [.. rules.SelectMany(rule => rule.Effective)], algebra, notes));
        }

        var policy = Fit(rules, notes);
        foreach (var chain in ruleset.Chains.Values)
        {
            var labels = chain.Rules.Select(rule => rule.Label).Concat(chain.Drops ? [chain.PolicyLabel] : []);
            lines.AddRange(labels.SelectMany(label => notes.Of(label, WhySkipped(chain))));
        }

        var permissions = rules.Count(rule => rule.IsPermission);
        return new(policy, permissions, rules.Count - permissions, lines.ConvertAll(PolicyWriter.Printable));

        string? WhySkipped(NftChain chain) => chain switch
        {
            { Family: not ("ip" or "ip6" or "inet") } => $"the family {chain.Family} is not supported",
            { Table: "inet massif" } => "this is Massif's own table",
            _ when ruleset.Dormant.Contains(chain.Table) => "the table is dormant",
            { Type: "nat" } => "address translation is not imported",
            { Hook: "input" or "output" } when algebra.Intersect(NftMatches.Flows(host), NftMatches.WithHeader(chain.Family)).Count == 0 =>
                $"an {chain.Hook} chain needs the machine's address (add --host ADDRESS)",
            { Hook: "" or "input" or "output" or "forward" or "prerouting" or "postrouting" } => null,
            _ => $"the hook {chain.Hook} is not supported",
        };
    }

    private static string ScopeOf(NftChain chain, IntervalSet host) => chain.Hook is "input" or "output"
        ? "a policy has no loopback exception, so the prohibitions can include the machine's connections to its own address"
        : "a policy has no routes, so the prohibitions include connections that bypass this machine"
            + (host.IsEmpty ? ", and its own (add --host ADDRESS)" : "");

    /// <summary>An accept ends only its own base chain. If it would override a later chain, it is subtracted instead.</summary>
    private static List<ImportedRule> Isolate(List<ImportedRule> chain, List<FlowSet> droppedLater, FlowAlgebra algebra, ImportNotes notes)
    {
        var overriding = chain.Where(rule => rule.IsPermission && algebra.Intersect(rule.Flows, droppedLater).Count > 0).ToHashSet();
        if (overriding.Count == 0) return chain;
        foreach (var rule in overriding) notes.Use(rule.Label, "subtracted from its chain's prohibitions: another base chain can drop it");
        return [.. chain.Except(overriding).Select(rule => rule.IsPermission ? rule : rule with { Flows = rule.Effective })];
    }

    /// <summary>Removes prohibitions, and then the end of the list, until the policy is valid. Neither prohibits anything more.</summary>
    private static string Fit(List<ImportedRule> rules, ImportNotes notes)
    {
        var room = PolicyEffect.MaxCommands;
        rules.RemoveAll(rule =>
        {
            var flows = rule.Effective.SelectMany(set => set.ToFlows()).Take(room + 1).ToList();
            var reason = flows.Find(flow => CommandLimits.IsLarge(flow.From) && CommandLimits.IsLarge(flow.To)) is { } wide
                ? $"a policy cannot prohibit {wide}: one end must be at most a /24 (IPv6: /48)"
                : flows.Count > room ? $"the policy would need more than {PolicyEffect.MaxCommands} commands" : null;
            if (reason is null) room -= flows.Count;
            else notes.Use(rule.Label, $"skipped: {reason}");
            return reason is not null;
        });

        var (fits, tooMany) = (0, Math.Min(rules.Count, PolicyReader.MaxRules) + 1);
        for (var count = tooMany - 1; count > fits; count = (fits + tooMany) / 2)
        {
            if (PolicyReader.Parse("policy", PolicyWriter.Write(rules[..count]), Assets.None, new()) is null) tooMany = count;
            else fits = count;
        }

        foreach (var rule in rules[fits..]) notes.Use(rule.Label, "skipped: the policy would exceed its size limits");
        rules.RemoveRange(fits, rules.Count - fits);
        return PolicyWriter.Write(rules);
    }
}
