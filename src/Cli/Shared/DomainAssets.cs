using Massif.Cep;
using Massif.Client;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>Chooses between the agreed assets and the local file.</summary>
internal static class DomainAssets
{
    /// <summary>Returns the agreed assets, or those of the local file if none were applied.</summary>
    /// <exception cref="AssetsUnavailableException">Too few cores agree, or the file is invalid.</exception>
    public static async Task<Assets> ReadAsync(VotingClient cores, string home, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        return await AssetClient.ReadAsync(cores, cancel) ?? AssetFile.LoadIn(home, errors)
            ?? throw new AssetsUnavailableException(string.Join(Environment.NewLine, errors.Items));
    }
}
