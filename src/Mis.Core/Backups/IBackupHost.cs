using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocols.Order;

namespace Massif.Mis.Core.Backups;

/// <summary>What backups and restores need from a running core.</summary>
/// <remarks><see cref="InvalidDataException"/> rejects a request, and <see cref="IOException"/> is a transient failure.</remarks>
public interface IBackupHost
{
    /// <summary>Gets the snapshots.</summary>
    Snapshots Snapshots { get; }

    /// <summary>Gets the requests that wait for the core's warden; null if it has none.</summary>
    ShareMailbox? Mailbox { get; }

    /// <summary>Passes a request to the core's custodian, and returns its response.</summary>
    Task<byte[]> TransferShareAsync(ShareTransfer transfer, CancellationToken cancel);

    /// <summary>Follows later descriptions, if the core has no state.</summary>
    Task AdoptAsync(IReadOnlyList<SignedText> descriptions, CancellationToken cancel);

    /// <summary>Begins the epoch with the state that its description names.</summary>
    Task BeginAsync(ReadOnlyMemory<byte> state, CancellationToken cancel);

    /// <summary>Stores the core's piece of a record.</summary>
    Task AddRecordAsync(string id, ReadOnlyMemory<byte> ciphertext, CancellationToken cancel);
}

/// <summary>Runs a function in a turn of a core that has a state, and returns the number of a cut from it.</summary>
public delegate Task<ulong> OrderQuery(Func<OrderProtocol, ulong> query, CancellationToken cancel);
