using System.Collections.Concurrent;
using System.Threading.RateLimiting;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Exports a kept record as a ZIP file.</summary>
internal static class RecordDownload
{
    // An export is held in memory.
    private static readonly SemaphoreSlim Turn = new(1);

    // Only one export of each user waits for the turn, so users alternate however many each requests.
    private static readonly PartitionedRateLimiter<string> UserTurns = PartitionedRateLimiter.Create<string, string>(
        user => RateLimitPartition.GetConcurrencyLimiter(user, _ => new() { PermitLimit = 1, QueueLimit = int.MaxValue }));

    /// <summary>Puts the read on record, and returns the file and what it lacks.</summary>
    public static Task<(byte[] Zip, List<string> Warnings)> ReadAsync(ConsoleContext context, string id, string? reason) =>
        InTurnAsync(context.UserName ?? "", async () =>
        {
            var (store, warnings) = (new EvidenceClient(context.Cores), new ConcurrentQueue<string>());
            var record = await store.WaitAsync(id, RecordState.Sealed, default);
            var mayDeal = context.MayDecide(DecisionKind.Signing) && context.MissingFor(DecisionKind.Signing) is null;
            var key = await EvidenceOperations.EnsureKeyAsync(context, mayDeal, _ => { }, warnings.Enqueue, default);
            var export = await EvidenceExport.ReadAsync(context, warnings.Enqueue, record, key, reason, default);
            return (ExportWriter.Zip(export), warnings.Concat(EvidenceClient.GapsOf(export.Manifest, export.Shortfall)).ToList());
        });

    /// <summary>Runs one export at a time.</summary>
    public static async Task<T> InTurnAsync<T>(string user, Func<Task<T>> export)
    {
        using var own = await UserTurns.AcquireAsync(user);
        await Turn.WaitAsync();
        try
        {
            return await export();
        }
        finally
        {
            Turn.Release();
        }
    }
}
