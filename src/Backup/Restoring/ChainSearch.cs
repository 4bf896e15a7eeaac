using System.Collections.Concurrent;
using System.Text;
using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Finds the epochs after a backup in the cold store, through the empty cores or directly.</summary>
/// <param name="session">The domain.</param>
/// <param name="options">May name the store.</param>
/// <param name="keys">Keys of the store.</param>
internal sealed class ChainSearch(DomainSession session, RestoreOptions options, IReadOnlyList<byte[]> keys)
{
    // How long the last f cores may take after the others. One that is slower is not asked again, so it costs this once.
    private static readonly TimeSpan LongestAlone = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, string> _dropped = new();

    /// <summary>Follows the descriptions.</summary>
    /// <exception cref="IOException">The store cannot be read.</exception>
    public async Task<LaterEpochs> RunAsync(IReadOnlyList<DomainDescription> trusted, CancellationToken cancel)
    {
        if (options.Store is { } given) return await FollowDirectlyAsync(given, trusted, cancel);
        try
        {
            using var client = session.Connect();
            return await StoredChain.FollowAsync(trusted, present => AskCoresAsync(new(client), present, cancel));
        }
        catch (IOException) when (keys.Count > 0 && ColdReferences.FindStore(session.Domain, url: null, options.Access) is { } store)
        {
            return await FollowDirectlyAsync(store, trusted, cancel);
        }
    }

    private async Task<LaterEpochs> FollowDirectlyAsync(
        ColdSettings settings, IReadOnlyList<DomainDescription> trusted, CancellationToken cancel)
    {
        using var store = ColdStores.Existing(ColdStores.Open(settings));
        var opened = new ColdOptions(store, () => keys);
        return await StoredChain.FollowAsync(trusted, present => StoredChain.ReadFollowersAsync(opened, present, cancel));
    }

    // A core cannot forge a description, but it can hide one. So f + 1 must respond.
    private async Task<IReadOnlyList<ChainStep>> AskCoresAsync(BackupClient cores, DomainDescription present, CancellationToken cancel)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var body = Encoding.UTF8.GetBytes(DomainText.Of(present));
        var responses = new ConcurrentQueue<ChainResponse>();
        var faults = session.Domain.Quorums.Faults;
        await Task.WhenAll(session.Domain.Replicas.Select(core => core.Id).Except(_dropped.Keys).Select(AskAsync));
        if (responses.Count <= faults) throw new IOException(string.Join("; ", _dropped.Select(one => $"{one.Key}: {one.Value}").Order()));
        var texts = responses.SelectMany(response => response.Descriptions.Take(StoredChain.MaxFollowers)).OfType<string>().Distinct();
        return [.. texts.Select(text => StoredChain.Verify(present, Encoding.UTF8.GetBytes(text))).OfType<ChainStep>()];

        async Task AskAsync(string core)
        {
            try
            {
                var response = await cores.PostAsync(core, ColdAdoptionApi.Descriptions.Path, body, late.Token);
                if (response.As<ChainResponse>() is { } chain) responses.Enqueue(chain);
                else _dropped[core] = response.Error ?? "its response is malformed";
                if (responses.Count > 2 * faults) late.CancelAfter(LongestAlone);
            }
            catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
            {
                _dropped[core] = "it is too slow";
            }
        }
    }
}
