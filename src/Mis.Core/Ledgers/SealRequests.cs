using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Ledgers;

namespace Massif.Mis.Core.Ledgers;

/// <summary>States to the total order that a reader waits for the ledger's open block (ES1, ES4).</summary>
/// <remarks>Add it after the order, so that it sees the cuts of the same turn.</remarks>
public sealed class SealRequests(TotalOrder order, AgreedLedger ledger) : IProtocol
{
    private long? _block; // The sealed size at the last request.
    private CoreStatement? _stated;

    /// <inheritdoc />
    public string Name => "seals";

    /// <summary>A reader waits for a checkpoint of at least this size. A request ends with the next seal, whatever its size.</summary>
    public void Request(long size)
    {
        if (size > ledger.SealedSize) _block = ledger.SealedSize;
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        var statement = _block == ledger.SealedSize ? ledger.SealRequest : null;
        if (statement == _stated) return;
        _stated = statement;
        order.SetStatements(statement is { } held ? [held] : [], now.Now, Name);
    }
}
