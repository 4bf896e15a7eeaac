using System.Text;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>The cold keys that one core has returned.</summary>
/// <param name="Core">The core.</param>
/// <param name="Keys">The keys, the current one first; empty if it has none. A faulty core can send anything.</param>
/// <param name="Error">Why they are unknown; null if it has responded.</param>
public sealed record CoreColdKeys(string Core, IReadOnlyList<byte[]> Keys, string? Error);

/// <summary>Reads the keys of the cold tier from cores, and gives them keys.</summary>
/// <param name="client">The connections to the cores, as an administrator or a core.</param>
public sealed class ColdKeyClient(VotingClient client)
{
    private readonly BackupClient _cores = new(client);

    /// <summary>Returns the keys of every core. The caller checks them against fingerprints or the names of objects.</summary>
    public async Task<IReadOnlyList<CoreColdKeys>> GetAsync(CancellationToken cancel) =>
        await Task.WhenAll(client.Connections.Select(core => GetAsync(core.Address.Id, cancel)));

    /// <summary>Returns the keys of one core.</summary>
    public async Task<CoreColdKeys> GetAsync(string core, CancellationToken cancel)
    {
        var response = await _cores.GetAsync(core, ColdApi.Keys.Path, cancel);
        return response.As<ColdKeyList>()?.Parse() is { } keys
            ? new(core, keys, null)
            : new(core, [], response.Error ?? "its response is malformed");
    }

    /// <summary>Has a core store keys, the current one first. Returns why it has not; null if it has.</summary>
    public async Task<string?> GiveAsync(string core, IReadOnlyList<byte[]> keys, CancellationToken cancel)
    {
        var body = Encoding.UTF8.GetBytes(ApiJson.Write(ColdKeyList.Of(keys)));
        var response = await _cores.PostAsync(core, ColdApi.AddKeys.Path, body, cancel);
        return response.Bytes is null ? response.Error ?? "it did not respond" : null;
    }
}
