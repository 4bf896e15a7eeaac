using Massif.Client;
using Massif.Contracts;
using Massif.Ledger;

namespace Massif.Admin;

/// <summary>Finds the tenant's entries in the ledger. Each call continues where the previous one has ended.</summary>
/// <param name="context">The operator.</param>
/// <param name="values">The values that the entries must have; null for all audit records.</param>
internal sealed class LedgerRecordSearch(OperationContext context, IReadOnlyList<string>? values)
{
    /// <summary>The longest value.</summary>
    public const int MaxValueLength = 255;

    private long _examined;

    /// <summary>Returns an entry as an erasure names it.</summary>
    public static ErasedRecord ToErased(LedgerRecord record) => new(record.Index, record.Time.ToUnixTimeSeconds());

    /// <summary>Returns the line for entries that an erasure leaves; none without entries.</summary>
    public static string[] Describe(string what, IEnumerable<LedgerRecord> records) =>
        records.Select(one => FormattableString.Invariant($"{one.Index}")).ToList() is [_, ..] indexes
            ? [$"{what} in the ledger (massif ledger erase --entry INDEX): {string.Join(' ', indexes)}"]
            : [];

    /// <summary>Returns those that have been ordered by now, oldest first.</summary>
    public async Task<List<LedgerRecord>> ReadAsync(CancellationToken cancel)
    {
        if (values is []) return [];
        var size = await FindSizeAsync(cancel);
        var records = new List<LedgerRecord>();
        var perRequest = LedgerRecordApi.MaxValuesLength / (1 + (values?.Max(value => value.Length) ?? 0));
        foreach (var lines in values?.Chunk(perRequest).Select(some => (string?)string.Join('\n', some)) ?? [null])
        {
            for (long? next = _examined; next < size;)
            {
                var page = await context.Cores.QueryAsync(LedgerRecordApi.List, new(size, next.Value, lines), cancel)
                    ?? throw context.Unknown("the entries of the ledger, which only an administrator may search");
                records.AddRange(page.Records);
                next = page.Next;
            }
        }

        _examined = size;
        return [.. records.DistinctBy(one => one.Index).OrderBy(one => one.Index)];
    }

    private async Task<long> FindSizeAsync(CancellationToken cancel)
    {
        try
        {
            return (await new LedgerClient(context.Cores, context.Domain!).GetCheckpointAsync(cancel)).Head.Size;
        }
        catch (LedgerGapException missing)
        {
            throw Failure.NotDone($"The ledger cannot be read: {missing.Message}");
        }
    }
}
