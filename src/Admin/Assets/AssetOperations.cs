using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Reads and replaces the assets. The methods throw <see cref="AssetsUnavailableException"/> if too few cores agree.</summary>
internal static class AssetOperations
{
    /// <summary>Returns the agreed assets, or those of the local file if none were applied.</summary>
    public static async Task<Assets> ReadAsync(VotingClient cores, string home, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        if (await AssetClient.ReadAsync(cores, cancel) is { } agreed) return agreed;
        if (cores.Options.Tenant != DomainTenant.DefaultName) return Assets.None; // The file describes the provider's machines.
        return AssetFile.LoadIn(home, errors)
            ?? throw new AssetsUnavailableException(string.Join(Environment.NewLine, errors.Items));
    }

    public static RulesDecision Replacing(string applied, string text) =>
        new(PackedText.Pack(text.ReplaceLineEndings("\n").TrimEnd() + "\n"), RulesDecision.HashOf(applied));
}
