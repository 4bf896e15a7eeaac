using Massif.Contracts;
using Massif.Vault.Custody;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Reads the state of the shared key, and collects the custodians' answers.</summary>
public sealed class CustodyClient(VotingClient cores)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <summary>Unwraps a key from the directories of f + 1 custodians; null if they hold too few shares of the same round.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static byte[]? UnwrapOffline(IEnumerable<string> directories, byte[] wrap) =>
        CustodianSecrets.Unwrap(directories.Select(directory => new ShareFile(directory).Load()).OfType<CustodianSecrets>(), wrap);

    /// <summary>Returns the state; null without agreement.</summary>
    public Task<CustodyState?> GetStateAsync(CancellationToken cancel) => cores.QueryAsync(CustodyApi.State, Empty.Value, cancel);

    /// <summary>Waits until the answers give the key and either suffice or are complete. At the timeout, returns what there is.</summary>
    /// <param name="id">The ID of the request.</param>
    /// <param name="readerKey">Its one-time X25519 key.</param>
    /// <param name="isEnough">Decides whether a result that has the key also has enough signature shares.</param>
    /// <param name="timeout">How long to wait.</param>
    /// <param name="cancel">Cancels the wait.</param>
    public async Task<ReadResult> CollectAsync(
        string id, Key readerKey, Func<ReadResult, bool> isEnough, TimeSpan timeout, CancellationToken cancel)
    {
        var result = new ReadResult(null, new Dictionary<string, byte[]>(), [], [.. cores.Options.Replicas.Select(core => core.Id)]);
        var (start, version) = (TimeProvider.System.GetTimestamp(), 0L);
        while (true)
        {
            if (await cores.QueryAsync(CustodyApi.Answers, new(id), cancel) is { } answers
                && CustodyApi.Answers.VersionOf!(answers) is var current && current > version)
            {
                var latest = ReadResult.Open(id, answers, readerKey);
                version = current;
                result = latest with { Key = latest.Key ?? result.Key, False = [.. result.False.Union(latest.False)] };
                if (result.Key is not null && (isEnough(result) || result.Silent.Count == 0)) return result;
            }

            if (TimeProvider.System.GetElapsedTime(start) >= timeout) return result;
            await Task.Delay(Pause, cancel);
        }
    }
}
