using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.RuleFiles;

namespace Massif.Mcp;

/// <summary>Reads the rules that run in a caller's tenant.</summary>
internal static class ActiveRules
{
    // Thousands of rules take seconds and much memory to compile, so calls take turns, and reuse the last result.
    private static readonly SemaphoreSlim Turn = new(1);
    private static readonly WeakReference<RuleSet?> Last = new(null);

    /// <summary>Returns what the rules mean, without compiling them. If they are unknown, it warns.</summary>
    public static async Task<RuleFacts> ReadFactsAsync(Caller caller, ToolAnswer answer, CancellationToken cancel)
    {
        if (await ReadDecidedAsync(caller.Cores, cancel) is { } decided)
            return RuleFacts.Read(decided.Length > 0 ? decided : InitialFiles(caller).First());
        answer.AddGap(caller.Cores.Options.WhyUnknown("the rules"));
        return RuleFacts.None;
    }

    /// <summary>Returns the rules that f + 1 cores confirm, and their file.</summary>
    public static async Task<(RuleSet Rules, string File)> ReadAsync(Caller caller, CancellationToken cancel)
    {
        var (cores, unknown) = (caller.Cores, Failure.NotDone("Fewer than f + 1 cores agree on the rules."));
        var decided = await ReadDecidedAsync(cores, cancel) ?? throw unknown;
        if (decided.Length > 0)
            return (await CompileAsync(decided, cancel) ?? throw Failure.NotDone("This version of Massif cannot read the rules."), decided);

        // Until the first decision, the cores report only a digest.
        var digests = (await cores.GetStatusAsync(cancel)).Replicas.Select(core => core.Report?.RulesDigest);
        var digest = cores.Options.Votes.Identical(digests).FirstOrDefault() ?? throw unknown;
        foreach (var file in InitialFiles(caller))
            if (await CompileAsync(file, cancel) is { } rules && Convert.ToHexStringLower(rules.Digest.AsSpan()) == digest)
                return (rules, file);
        throw Failure.NotDone("The cores run a rules.yaml of which there is no copy here. Deploy it once with: massif rules apply FILE");
    }

    private static IEnumerable<string> InitialFiles(Caller caller) =>
        ShippedRules.Initial.Prepend(caller.ReadOwnRules()).Where(text => text.Length > 0).Distinct();

    private static async Task<string?> ReadDecidedAsync(VotingClient cores, CancellationToken cancel) => TenantRuleFiles.ApplyTo(cores)
        ? (await TenantRuleFiles.ReadAsync(cores, cancel))?.File
        : await cores.GetRuleFileAsync(cancel);

    private static async Task<RuleSet?> CompileAsync(string file, CancellationToken cancel)
    {
        await Turn.WaitAsync(cancel);
        try
        {
            var rules = PartedRules.Parse(file, new(), Last.TryGetTarget(out var last) ? last : null);
            Last.SetTarget(rules);
            return rules;
        }
        finally
        {
            Turn.Release();
        }
    }
}
