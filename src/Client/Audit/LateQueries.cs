using System.Text;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Removes the queries from audit records that have missed an erasure of their tenant while they were waiting.</summary>
/// <remarks>The cores do the same for the ledger. But their journals keep a claim as it was submitted, and are purged only once.</remarks>
internal static class LateQueries
{
    private const int Attempts = 8;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Returns the lines of a claim to submit. It asks the cores only if a query is late.</summary>
    public static async Task<string> RemoveAsync(string lines, VotingClient client, CancellationToken cancel)
    {
        var (result, now) = (lines.Split('\n'), TimeProvider.System.GetUtcNow());
        var late = from line in result.Index()
                   let record = AuditRecord.Read(Encoding.ASCII.GetBytes(line.Item))
                   where record is not null && record.HasQuery() && now - record.Time > ErasedQuotes.AuditDelay
                   group (line.Index, record) by record.FindTenant();
        foreach (var records in late.ToList())
        {
            var cores = client.In(records.Key);
            if (await AskAsync(cores, ErasureApi.List, cancel) is not { Erasures: [_, ..] erasures }) continue;
            var before = erasures.Max(one => one.Time) - ErasedQuotes.AuditDelay;
            var missed = records.Where(one => one.record.Time < before).ToList();
            if (missed.Count == 0 || await AskAsync(cores, HoldApi.List, cancel) is not { Holds: var holds }) continue;
            foreach (var (index, record) in missed)
            {
                var isHeld = holds.Any(new ErasedRecord(0, Math.Max(0, record.Time.ToUnixTimeSeconds())).IsHeldBy);
                if (!isHeld) result[index] = Encoding.ASCII.GetString(record.WithoutQuery().ToJson());
            }
        }

        return string.Join('\n', result);
    }

    // Cores differ while an erasure advances. It gives up in the end, because a removed tenant must not block all later records.
    private static async Task<T?> AskAsync<T>(VotingClient cores, ApiEndpoint<Empty, T> endpoint, CancellationToken cancel)
        where T : class
    {
        for (var attempt = 1; ; attempt++)
        {
            var response = await cores.QueryAsync(endpoint, Empty.Value, cancel);
            if (response is not null || attempt == Attempts) return response;
            await Task.Delay(Pause, cancel);
        }
    }
}
