using System.Text;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>The keys of tenants that one core has returned.</summary>
/// <param name="Core">The core.</param>
/// <param name="Keys">The keys. A faulty core can send any.</param>
/// <param name="Error">Why they are unknown; null if it has responded.</param>
public sealed record CoreTenantKeys(string Core, IReadOnlyList<TenantKey> Keys, string? Error);

/// <summary>Reads the keys of tenants from cores, and gives them keys.</summary>
/// <param name="client">The connections to the cores, as an administrator or a core.</param>
public sealed class TenantKeyClient(VotingClient client)
{
    private readonly BackupClient _cores = new(client.In(DomainTenant.DefaultName));

    /// <summary>Returns the keys of some cores.</summary>
    public async Task<IReadOnlyList<CoreTenantKeys>> GetAsync(IEnumerable<DomainNode> cores, CancellationToken cancel) =>
        await Task.WhenAll(cores.Select(core => GetAsync(core.Id, cancel)));

    /// <summary>Has a core store keys.</summary>
    public Task<BackupResponse> GiveAsync(string core, IReadOnlyList<TenantKey> keys, CancellationToken cancel) =>
        _cores.PostAsync(core, TenantKeyApi.Add.Path, Encoding.UTF8.GetBytes(ApiJson.Write(new TenantKeyList(keys))), cancel);

    private async Task<CoreTenantKeys> GetAsync(string core, CancellationToken cancel)
    {
        var response = await _cores.GetAsync(core, TenantKeyApi.Get.Path, cancel);
        return response.As<TenantKeyList>()?.Parse() is { } keys
            ? new(core, keys, null)
            : new(core, [], response.Error ?? "its response is malformed");
    }
}
