using System.Buffers;
using System.Text.Json;

namespace Massif.Query.Results;

/// <summary>Collects the partial rows of a SQL statement, oldest slice first. Cores merge them, because that takes a database.</summary>
public sealed class SqlParts : PartialResult
{
    /// <summary>The size of the rows in one part above which the statement runs in one piece.</summary>
    public const int MaxRowBytes = 4 * 1024 * 1024;

    /// <summary>The size of the rows in a merge: those of a full part, and one more.</summary>
    public const int MaxMergeBytes = 2 * MaxRowBytes;

    private const int MaxBytesOfDomains = 16 * MaxRowBytes;

    private ArrayBufferWriter<byte> _rows = new();
    private int _count, _enough;

    /// <inheritdoc />
    public override bool IsComplete => _enough > 0 && _count >= _enough;

    /// <summary>Gets the rows so far.</summary>
    public ReadOnlyMemory<byte> Rows => _rows.WrittenMemory;

    /// <summary>Gets whether the rows must be combined before another part is added.</summary>
    public bool IsFull => _rows.WrittenCount > MaxRowBytes;

    /// <summary>Returns the part for <see cref="Merge"/>.</summary>
    /// <param name="rows">The encoded rows.</param>
    /// <param name="count">Their number.</param>
    /// <param name="enough">The number of rows after which further slices cannot change the result; 0 if there is none.</param>
    public static byte[] ToPart(ReadOnlySpan<byte> rows, int count, int enough)
    {
        var part = new ArrayBufferWriter<byte>();
        part.WriteInt32(count);
        part.WriteInt32(enough);
        part.WriteBytes(rows);
        return part.WrittenSpan.ToArray();
    }

    /// <inheritdoc />
    public override void Merge(ReadOnlySpan<byte> part)
    {
        var reader = new BinaryFormReader(part);
        _count += reader.ReadInt32();
        _enough = reader.ReadInt32();
        _rows.Write(reader.ReadBytes());
    }

    /// <inheritdoc />
    public override PartialResult ShareOf(DomainMark domain) => new SqlParts();

    /// <inheritdoc />
    /// <exception cref="InsufficientMemoryException">The rows of all domains are too many to keep.</exception>
    public override void Add(PartialResult share, DomainMark domain)
    {
        _rows.Write(((SqlParts)share).Rows.Span);
        if (_rows.WrittenCount > MaxBytesOfDomains) throw new InsufficientMemoryException();
    }

    /// <summary>Replaces the rows by the part into which the cores have combined them.</summary>
    public void Replace(ReadOnlySpan<byte> combined)
    {
        (_rows, _count) = (new(), 0); // A canceled request may still be reading the old buffer.
        Merge(combined);
    }

    /// <inheritdoc />
    public override void Write(Utf8JsonWriter json, Func<bool> isFull) =>
        throw new InvalidOperationException("Only a core has the result.");
}
