using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Packers;

/// <summary>A closed batch, and its compressed form once a worker has made it.</summary>
/// <remarks>
/// After the host has offered it, the batch is only read, so the host can compress it too. The job is filled again only after the
/// worker has released it.
/// </remarks>
public sealed class PackJob
{
    /// <summary>Most memory in bytes: the batch and the result.</summary>
    internal const int MemoryBytes = 2 * BatchBuilder.BytesMax;

    private readonly byte[] _batch = new byte[BatchBuilder.BytesMax];
    private bool _allowsColumns, _allowsShapes, _wasHeld;
    private volatile byte[]? _result;
    private volatile bool _isOffered, _isAtHost;

    /// <summary>Gets the length of the batch before compression.</summary>
    internal int Length { get; private set; }

    /// <summary>Gets the compressed batch; null until a worker has made it.</summary>
    internal byte[]? Result => _result;

    /// <summary>Gets whether a worker has it.</summary>
    internal bool IsOffered => _isOffered;

    /// <summary>Gets whether neither the host nor a worker uses it.</summary>
    internal bool IsFree => !_isAtHost && !_isOffered;

    /// <summary>Does the work of a worker, unless the host no longer needs it, and releases the job.</summary>
    /// <param name="packer">The worker's own packer.</param>
    public void Run(BatchPacker packer)
    {
        if (_isAtHost) _result = Pack(packer).ToArray();
        _isOffered = false;
    }

    /// <summary>Copies a batch into a free job.</summary>
    internal void Fill(BatchBuilder batch, int featureLevel, bool wasHeld)
    {
        batch.Write(_batch);
        Length = batch.Bytes;
        _allowsColumns = Feature.ColumnarBatches.IsAt(featureLevel);
        _allowsShapes = Feature.Segments.IsAt(featureLevel);
        _wasHeld = wasHeld;
        _result = null;
    }

    /// <summary>Returns the compressed batch, valid until the packer is used again.</summary>
    internal ReadOnlySpan<byte> Pack(BatchPacker packer) =>
        packer.Pack(_batch.AsSpan(0, Length), _allowsColumns, _wasHeld, _allowsShapes);

    internal void OnOffered() => (_isAtHost, _isOffered) = (true, true);

    internal void OnPublished() => _isAtHost = false;
}
