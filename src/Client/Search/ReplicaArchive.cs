using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>One batch as delivered by a replica.</summary>
/// <param name="Seq">Its seq in the incarnation.</param>
/// <param name="Batch">Its bytes; valid until the next batch is read.</param>
public readonly record struct ArchivedBatch(ulong Seq, PackedBatch Batch);

/// <summary>
/// Reads the delivered batches of one replica. They are not confirmed by others; an audit can compare several replicas.
/// </summary>
public sealed class ReplicaArchive : IDisposable
{
    // A batch has at most 512 KiB (docs/internals/protocols/broadcast.md, limits); the rest is room for its header.
    private const int BytesMax = 1024 * 1024;
    private const int HeadBytes = 16;
    private readonly ReplicaConnection _replica;

    /// <summary>Creates an archive of one replica. It connects at the first query.</summary>
    public ReplicaArchive(ReplicaAddress address, ClientOptions options) => _replica = new(address, options);

    /// <summary>Reads the batches of one incarnation in order, until the first one that the replica does not have.</summary>
    /// <param name="edge">Id of the edge.</param>
    /// <param name="incarnation">Incarnation of its spool.</param>
    /// <param name="after">The seq after which to begin; 0 for the beginning.</param>
    /// <param name="cancel">Ends reading.</param>
    /// <exception cref="HttpRequestException">The replica cannot be reached or refuses the request.</exception>
    /// <exception cref="IOException">The connection broke, or the data is not a sequence of batches.</exception>
    public async IAsyncEnumerable<ArchivedBatch> ReadAsync(
        string edge, ulong incarnation, ulong after, [EnumeratorCancellation] CancellationToken cancel)
    {
        var path = FeedApi.Batches.PathFor(new(edge, incarnation, after));
        using var response = await _replica.OpenStreamAsync(path, cancel);
        await using var stream = await response.Content.ReadAsStreamAsync(cancel);
        var head = new byte[HeadBytes];
        var bytes = new byte[64 * 1024];
        while (true)
        {
            var read = await stream.ReadAtLeastAsync(head, HeadBytes, throwOnEndOfStream: false, cancel);
            if (read == 0) yield break;
            var length = BinaryPrimitives.ReadInt32LittleEndian(head.AsSpan(8));
            if (read < HeadBytes || length is < 0 or > BytesMax)
                throw new IOException($"{_replica.Address.Id} sent invalid data instead of a batch.");
            if (bytes.Length < length) bytes = new byte[length];
            await stream.ReadExactlyAsync(bytes.AsMemory(0, length), cancel);
            var batch = new PackedBatch(bytes.AsMemory(0, length), BinaryPrimitives.ReadInt32LittleEndian(head.AsSpan(12)));
            yield return new(BinaryPrimitives.ReadUInt64LittleEndian(head), batch);
        }
    }

    /// <inheritdoc />
    public void Dispose() => _replica.Dispose();
}
