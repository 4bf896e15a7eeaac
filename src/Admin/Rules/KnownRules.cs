using Massif.Client;
using Massif.Domain;
using Massif.Provisioning;
using Massif.RuleFiles;

namespace Massif.Admin;

/// <summary>The rules that a domain uses.</summary>
internal static class KnownRules
{
    /// <summary>Asks the replicas.</summary>
    public static async Task<RuleFacts> AskAsync(VotingClient client, string directory, CancellationToken cancel)
    {
        var decided = TenantRuleFiles.ApplyTo(client)
            ? (await TenantRuleFiles.ReadAsync(client, cancel))?.File
            : await client.GetRuleFileAsync(cancel);
        return RuleFacts.Read(OrOwn(new(directory), decided));
    }

    /// <summary>Returns the rules that were decided; until the first decision those of the cores' own files.</summary>
    public static string OrOwn(DomainDirectory directory, string? decided) =>
        decided is { Length: > 0 } ? decided : directory.Rules() ?? ShippedRules.Text;

    /// <summary>
    /// Returns the rules of the cores' own files. Without a copy in the directory, these are the built-in rules of the release that created
    /// the domain, which may be older than this program.
    /// </summary>
    public static async Task<string> OwnAsync(
        DomainDirectory directory, DomainDescription domain, ClientOptions cores, CancellationToken cancel)
    {
        if (directory.Rules() is { } own) return own;
        if (!domain.Has(Feature.ExtendedRules)) return ShippedRules.FirstRelease;
        return await FindInUseAsync(ShippedRules.Initial, cores, cancel) ?? ShippedRules.At(domain.FeatureLevel);
    }

    /// <summary>Returns whether f + 1 cores report the digest of these rules.</summary>
    public static async Task<bool> AreInUseAsync(string rules, ClientOptions cores, CancellationToken cancel) =>
        await FindInUseAsync([rules], cores, cancel) is not null;

    private static async Task<string?> FindInUseAsync(IEnumerable<string> files, ClientOptions cores, CancellationToken cancel)
    {
        using var client = new VotingClient(cores);
        var status = await client.GetStatusAsync(cancel);
        return files.FirstOrDefault(text => PartedRules.Parse(text, new()) is { Digest: var digest }
            && status.Replicas.Count(replica => replica.Report?.RulesDigest == Convert.ToHexStringLower(digest.AsSpan())) > status.Faults);
    }
}
