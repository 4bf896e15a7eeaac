using System.Buffers.Binary;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Asks single cores about a restart of their domain, and gives it to them. Nobody votes here: the cores cannot agree.</summary>
public sealed class RestartClient : IDisposable
{
    private const int HashBytes = 32;
    private readonly ClientOptions _options;
    private readonly ReplicaConnection[] _replicas;

    /// <summary>Creates a client. It connects at the first query.</summary>
    public RestartClient(ClientOptions options)
    {
        _options = options;
        _replicas = [.. options.Replicas.Select(address => new ReplicaConnection(address, options))];
    }

    /// <summary>Returns per core the state with which the domain could be restarted; null for those that do not answer.</summary>
    public async Task<IReadOnlyList<(string Replica, RestartPoint? Point, string? Error)>> GetPointsAsync(CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(_options);
        return await Task.WhenAll(_replicas.Select(async replica =>
        {
            var answer = await replica.GetAsync(RestartApi.Point.Path, timeout, cancel);
            using (answer.Document)
            {
                var point = ApiJson.TryRead<RestartPoint>(answer.Document?.RootElement);
                return (replica.Address.Id, point is { State: null or { Length: 2 * HashBytes } } ? point : null, answer.Error);
            }
        }));
    }

    /// <summary>Returns the state of a core; null if it does not answer.</summary>
    public async Task<ReadOnlyMemory<byte>?> GetStateAsync(string replica, CancellationToken cancel)
    {
        try
        {
            using var answer = await Find(replica).OpenStreamAsync(RestartApi.State.Path, cancel);
            return await answer.Content.ReadAsByteArrayAsync(cancel);
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException
            || (exception is OperationCanceledException && !cancel.IsCancellationRequested))
        {
            return null;
        }
    }

    /// <summary>Gives a restart to a core.</summary>
    /// <param name="replica">Its id.</param>
    /// <param name="decision">The signed description of the next epoch.</param>
    /// <param name="state">The state that it names.</param>
    /// <param name="seen">The hash of the state that the core has, in hex; null for none. It refuses if it has another one by now.</param>
    /// <param name="cancel">Ends the attempt; the core may still have taken it.</param>
    public Task<PostAnswer> RestartAsync(
        string replica, ReadOnlyMemory<byte> decision, ReadOnlyMemory<byte> state, string? seen, CancellationToken cancel)
    {
        var body = new byte[HashBytes + sizeof(int) + decision.Length + state.Length];
        if (seen is not null) Convert.FromHexString(seen).CopyTo(body, 0);
        BinaryPrimitives.WriteInt32LittleEndian(body.AsSpan(HashBytes), decision.Length);
        decision.CopyTo(body.AsMemory(HashBytes + sizeof(int)));
        state.CopyTo(body.AsMemory(HashBytes + sizeof(int) + decision.Length));
        return Find(replica).PostAsync(RestartApi.Restart.Path, body, cancel);
    }

    /// <summary>Returns whether a core has gone on from an epoch with this signed description; null if it does not say.</summary>
    public async Task<bool?> HasBegunAsync(string replica, uint epoch, string description, CancellationToken cancel)
    {
        var path = DecisionApi.NextDescription.PathFor(new(epoch));
        var answer = await Find(replica).GetAsync(path, new QuorumTimeout(_options), cancel);
        using (answer.Document)
        {
            if (answer.Document is null) return answer.Absent ? false : null;
            return ApiJson.TryRead<DescriptionResponse>(answer.Document.RootElement)?.Description == description;
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var replica in _replicas) replica.Dispose();
    }

    private ReplicaConnection Find(string id) => _replicas.First(replica => replica.Address.Id == id);
}
