using System.Text.Json;
using Massif.Analysis.Policies;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Nftables;

/// <summary>An nftables ruleset as a simulated response policy (docs/respond/nftables-import.md).</summary>
/// <param name="Policy">The policy, which <see cref="PolicyReader"/> accepts.</param>
/// <param name="Permissions">The number of imported permissions.</param>
/// <param name="Prohibitions">The number of imported prohibitions.</param>
/// <param name="Notes">Every rule that was not translated exactly, with the reason.</param>
/// <param name="Widened">The number of rules whose permission is wider than the original.</param>
/// <param name="LeftOut">The number of other rules that are missing, wholly or in part.</param>
public sealed record NftImport(string Policy, int Permissions, int Prohibitions, IReadOnlyList<string> Notes, int Widened, int LeftOut)
{
    private const int CommentsMax = 24, CommentLength = 200;
    private const string Advice = "create the input with: nft -j list ruleset";

    /// <summary>Translates a ruleset.</summary>
    /// <param name="json">The output of <c>nft -j list ruleset</c>.</param>
    /// <param name="host">The addresses of the machine that has the ruleset; may be empty.</param>
    /// <param name="interfaces">The networks behind its interfaces, as far as they are known.</param>
    /// <exception cref="FormatException">The text is no such ruleset, or it is too complex.</exception>
    public static NftImport Read(string json, IEnumerable<AddressRange> host, ILookup<string, AddressRange> interfaces)
    {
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
        var trials = new FlowAlgebra();
        ruleset.Translated = Try(() => ruleset.Chains.Values
            .Where(chain => chain is { Type: "nat", Hook: "prerouting" or "output" } && !ruleset.Dormant.Contains(chain.Table))
            .SelectMany(TranslatedBy).ToList());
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
            var same = Try(() => AlikeInterfaces((arrivesOn, seen) => Walk(chain, trials, seen, arrivesOn).Run(chain, scope), trials));
            var own = Walk(chain, algebra, notes, name => same?.Contains(name) == true ? false : null).Run(chain, scope);
            if (own.Exists(rule => !rule.IsPermission)) lines.Insert(0, $"{chain.Table} {chain.Name}: scope: {ScopeOf(chain, host)}");
            rules.InsertRange(0, Isolate(own, [.. rules.SelectMany(rule => rule.Effective)], algebra, notes));
        }

        var (policy, losses) = (Fit(rules, notes), new List<(string Label, string Note)>());
        foreach (var chain in ruleset.Chains.Values)
        {
            var labels = chain.Rules.Select(rule => rule.Label).Concat(chain.Drops ? [chain.PolicyLabel] : []);
            var found = labels.SelectMany(label => notes.Of(label, WhySkipped(chain)), (label, note) => (label, note)).ToList();
            lines.AddRange(found.Select(one => $"{one.label}: {one.note}"));
            // What a jump loses is counted for the rules that it leads to.
            var jumps = chain.Rules.Where(rule => rule.Statements is [.., var last] && last.Tag().Kind is "jump" or "goto")
                .Select(rule => rule.Label).ToHashSet();
            losses.AddRange(found.Where(one => one.note is not (ImportNotes.NotNeeded or ImportNotes.Subtracted))
                .Where(one => !jumps.Contains(one.label)));
        }

        losses = [.. losses.OrderBy(one => !IsWidened(one.Note)).DistinctBy(one => one.Label)];
        var (permissions, widened) = (rules.Count(rule => rule.IsPermission), losses.Count(one => IsWidened(one.Note)));
        var comments = losses.Take(CommentsMax).Select(one => PolicyWriter.Printable($"{one.Label}: {one.Note}"))
            .Prepend($"This differs from the ruleset. Rules widened: {widened}, left out: {losses.Count - widened}, including:")
            .Select(line => $"# {string.Concat(line.EnumerateRunes().Take(CommentLength))}\n");
        if (losses.Count > 0) policy = string.Concat(comments) + policy;
        return new(
            policy, permissions, rules.Count - permissions, lines.ConvertAll(PolicyWriter.Printable), widened, losses.Count - widened);

        static bool IsWidened(string note) => note.StartsWith("permission widened", StringComparison.Ordinal);

        ChainWalk Walk(NftChain chain, FlowAlgebra sets, ImportNotes seen, Func<string, bool?> arrivesOn) =>
            new(ruleset, new(ruleset, chain.Table, interfaces, sets) { ArrivesOn = arrivesOn }, sets, seen) { Host = host };

        List<FlowSet> TranslatedBy(NftChain chain)
        {
            var walk = Walk(chain, trials, new(), _ => null);
            walk.Run(chain, chain.Hook == "output" ? NftMatches.Flows(from: host) : NftMatches.Flows());
            return walk.Translated;
        }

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

    /// <summary>Returns the incoming interfaces that a chain treats like any other, as firewalld does in its default zone.</summary>
    private static HashSet<string> AlikeInterfaces(Func<Func<string, bool?>, ImportNotes, List<ImportedRule>> walk, FlowAlgebra algebra)
    {
        var (names, usualNotes) = (new HashSet<string>(), new ImportNotes());
        var usual = Dropped(usualNotes, name =>
        {
            names.Add(name);
            return false;
        });
        names.RemoveWhere(name => new ImportNotes() is var notes && Dropped(notes, one => one == name) is var own
            && (algebra.Except(own, usual).Count + algebra.Except(usual, own).Count > 0
                || notes.Differences.Except(usualNotes.Differences).Any()));
        return names;

        List<FlowSet> Dropped(ImportNotes seen, Func<string, bool?> arrivesOn) =>
            [.. walk(arrivesOn, seen).SelectMany(one => one.Effective)];
    }

    /// <summary>Returns null if a refinement is too much work. The import is then wider, and says so.</summary>
    private static T? Try<T>(Func<T> refine)
        where T : class
    {
        try
        {
            return refine();
        }
        catch (NotSupportedException)
        {
            return null;
        }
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
        foreach (var rule in overriding) notes.Use(rule.Label, ImportNotes.Subtracted);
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
        var comments = new string('#', (CommentsMax + 2) * CommentLength);
        for (var count = tooMany - 1; count > fits; count = (fits + tooMany) / 2)
        {
            if (PolicyReader.Parse("policy", PolicyWriter.Write(rules[..count]) + comments, Assets.None, new()) is null) tooMany = count;
            else fits = count;
        }

        foreach (var rule in rules[fits..]) notes.Use(rule.Label, "skipped: the policy would exceed its size limits");
        rules.RemoveRange(fits, rules.Count - fits);
        return PolicyWriter.Write(rules);
    }
}
