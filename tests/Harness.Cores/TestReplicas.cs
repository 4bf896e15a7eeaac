using Massif.Archive;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Mis.Core.Api;
using Massif.Replicated.Alarms;

namespace Massif.Tests.Support;

/// <summary>Four replicas with their real API on loopback, and the options for a client.</summary>
public sealed class TestReplicas : IAsyncDisposable
{
    private readonly CoreApi?[] _apis = new CoreApi?[4];

    private readonly KeptArchive?[] _archives = new KeptArchive?[4];
    private readonly CoreApiLimits _limits;
    private readonly EventArchive? _archive;
    private bool _isNewest;

    private TestReplicas(CoreApiLimits limits, EventArchive? archive, int alarmsKept, string name)
    {
        (_limits, _archive, Domain) = (limits, archive, new(name));
        Replicas = [.. Enumerable.Range(1, 4).Select(i => new FakeReplica($"core{i}", alarmsKept))];
    }

    public ApiDomain Domain { get; }

    public FakeReplica[] Replicas { get; }

    /// <summary>Gets archives that single replicas have instead of the common one.</summary>
    public EventArchive?[] OwnArchives { get; } = new EventArchive?[4];

    /// <summary>Gets or sets whom the replicas admit after a restart.</summary>
    public Massif.Domain.DomainTrust? Trust { get; set; }

    public ClientOptions Options { get; private set; } = null!;

    /// <summary>Gets how often replicas closed the stream of a client that did not read.</summary>
    public long ClosedSlowReaders => _apis.Sum(api => api!.Refused.GetValueOrDefault("reads_too_slowly"));

    /// <summary>Starts them. All answer searches from the same archive, if there is one.</summary>
    public static async Task<TestReplicas> StartAsync(
        CoreApiLimits? limits = null, EventArchive? archive = null, int alarmsKept = AlarmStore.CapacityDefault, bool isNewest = false,
        string name = "test")
    {
        var all = new TestReplicas(limits ?? PatientLimits.Value, archive, alarmsKept, name) { _isNewest = isNewest };
        for (var i = 0; i < 4; i++) await all.StartAsync(i, port: 0);
        all.Options = new(
            all.Domain.Name,
            1,
            [.. all._apis.Select((api, i) => new ReplicaAddress($"core{i + 1}", OwnAddress.Value.ToString(), api!.Endpoint.Port)
            {
                PublicKey = all.Domain.Domain[new((ushort)i)].PublicKey,
            })],
            all.Domain.Operator(),
            DomainTenant.DefaultName)
        {
            Timeout = Wait.Hang,
            LongestTimeout = Wait.Hang,
            StreamTimeout = Wait.Hang,
            SearchWaitsForAll = true,
            RetryPause = TimeSpan.FromMilliseconds(20),
        };
        return all;
    }

    /// <summary>Delivers one batch at the given replicas, or at all.</summary>
    public void Deliver(ulong seq, byte[] payload, params int[] at)
    {
        foreach (var i in at.Length == 0 ? [0, 1, 2, 3] : at) Replicas[i].Deliver(seq, payload);
    }

    /// <summary>Makes a replica keep its events for search, and waits until it has them.</summary>
    /// <param name="replica">Number of the replica, from 0.</param>
    /// <param name="last">The last position that it has to have.</param>
    public async Task ArchiveAsync(int replica, ulong last) =>
        _archives[replica] = await KeptArchive.OfAsync(Replicas[replica], last, isColumnar: true);

    public async Task StopAsync(int replica)
    {
        await _apis[replica]!.DisposeAsync();
        _apis[replica] = null;
    }

    public Task RestartAsync(int replica) => StartAsync(replica, Options.Replicas[replica].Port);

    public async ValueTask DisposeAsync()
    {
        foreach (var api in _apis)
        {
            if (api is not null) await api.DisposeAsync();
        }

        foreach (var archive in _archives)
        {
            if (archive is not null) await archive.DisposeAsync();
        }

        Domain.Dispose();
    }

    private async Task StartAsync(int replica, int port) => _apis[replica] = await CoreApi.StartAsync(
        new(OwnAddress.Value, port),
        Domain.Identity($"core{replica + 1}"),
        Trust ?? (_isNewest ? new(Domain.With(), Domain.Authority) : Domain.Trust),
        Replicas[replica],
        _limits,
        archive: () => _archives[replica]?.Archive ?? OwnArchives[replica] ?? _archive);
}
