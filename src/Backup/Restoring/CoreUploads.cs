using System.Collections.Concurrent;
using Massif.Admin;
using Massif.Client;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Sends the same requests to all cores at once. A core that keeps failing is dropped, and later copies from the others.</summary>
/// <param name="session">The domain.</param>
/// <param name="client">The connections.</param>
internal sealed class CoreUploads(DomainSession session, VotingClient client)
{
    /// <summary>The end of an error after which the restore can continue.</summary>
    public const string Again = "Run the same command again to continue";

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2), LongestAlone = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<string, string> _dropped = new();
    private readonly BackupClient _cores = new(client);

    /// <summary>Sends one body to every core.</summary>
    public Task SendAsync(string path, ReadOnlyMemory<byte> body, CancellationToken cancel) =>
        EachAsync(async (core, end) => await PostAsync(core, path, body, end) is { Bytes: null } failed ? failed : null, cancel);

    /// <summary>Sends a body to one core.</summary>
    public Task<BackupResponse> PostAsync(string core, string path, ReadOnlyMemory<byte> body, CancellationToken cancel) =>
        _cores.PostAsync(core, path, body, cancel);

    /// <summary>Sends a body to one core, in a tenant.</summary>
    public Task<BackupResponse> PostAsync(string tenant, string core, string path, ReadOnlyMemory<byte> body, CancellationToken cancel) =>
        (tenant == DomainTenant.DefaultName ? _cores : new(client.In(tenant))).PostAsync(core, path, body, cancel);

    /// <summary>Runs a step for every core, and repeats it while its failure is transient.</summary>
    /// <param name="step">Returns null on success, and otherwise the failure.</param>
    /// <param name="cancel">Ends all steps.</param>
    /// <exception cref="BackupException">More than f cores have failed.</exception>
    public async Task EachAsync(Func<string, CancellationToken, Task<BackupResponse?>> step, CancellationToken cancel)
    {
        var (domain, done) = (session.Domain, 0);
        var (began, enough) = (TimeProvider.System.GetTimestamp(), domain.Replicas.Count - domain.Quorums.Faults);
        await Task.WhenAll(domain.Replicas.Select(core => core.Id).Except(_dropped.Keys).Select(async core =>
        {
            while (await step(core, cancel) is { } failure)
            {
                var limit = Volatile.Read(ref done) >= enough ? LongestAlone : Longest;
                if (!failure.IsTransient || TimeProvider.System.GetElapsedTime(began) > limit)
                {
                    _dropped[core] = failure.Error ?? "the response is malformed";
                    return;
                }

                await Task.Delay(Pause, cancel);
            }

            Interlocked.Increment(ref done);
        }));
        if (done < enough) throw new BackupException($"too few cores took the upload ({string.Join("; ", Failures())}). {Again}");
    }

    /// <summary>Returns each dropped core with the reason.</summary>
    public IEnumerable<string> Failures() =>
        _dropped.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => $"{one.Key}: {one.Value}");
}
