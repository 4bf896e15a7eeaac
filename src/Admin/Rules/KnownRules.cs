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
        var decided = await client.GetRulesAsync(cancel);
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
        var isFirst = !domain.Has(Feature.ExtendedRules) || await AreInUseAsync(ShippedRules.FirstRelease, cores, cancel);
        return isFirst ? ShippedRules.FirstRelease : ShippedRules.Text;
    }

    /// <summary>Returns whether f + 1 cores report the digest of these rules.</summary>
    public static async Task<bool> AreInUseAsync(string rules, ClientOptions cores, CancellationToken cancel)
    {
        if (RuleFile.Parse("rules", rules, new()) is not { } parsed) return false;
        using var client = new VotingClient(cores);
        var (status, digest) = (await client.GetStatusAsync(cancel), Convert.ToHexStringLower(parsed.Digest.AsSpan()));
        return status.Replicas.Count(replica => replica.Report?.RulesDigest == digest) > status.Faults;
    }
}
