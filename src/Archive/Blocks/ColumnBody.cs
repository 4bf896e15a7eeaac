using System.Buffers;
using System.Buffers.Binary;
using Massif.Events;
using Massif.Events.Columns;

namespace Massif.Archive.Blocks;

/// <summary>The body of a packed block at feature level 2: columnar chunks of batches, and the place of each batch.</summary>
/// <remarks>
/// <code>
/// a <see cref="BlockSummary"/>, if the first i32 is negative
/// i32 number of chunks
/// for each chunk: i32 number of batches, i32 their unpacked length, i32 length of the encoding, the encoding
/// one zstd frame with each <see cref="PlacedBatch"/>. A batch that is in no chunk has its bytes here.
/// </code>
/// </remarks>
internal sealed class ColumnBody
{
    private const int ChunkHeadBytes = 3 * sizeof(int);

    /// <summary>Reads a body whose check value was right.</summary>
    /// <param name="body">The body, which must stay unchanged while this object is used.</param>
    /// <param name="placesLength">The unpacked length of its places.</param>
    public ColumnBody(ReadOnlyMemory<byte> body, int placesLength)
    {
        body = body[BlockSummary.LengthIn(body.Span)..];
        var inChunks = new Queue<(ColumnChunk Chunk, int Number)>();
        var at = sizeof(int);
        for (var i = 0; i < Int(body, 0); i++)
        {
            var chunk = new ColumnChunk(body.Slice(at + ChunkHeadBytes, Int(body, at + 8)), Int(body, at + 4), i);
            if (Int(body, at) > (placesLength / PlacedBatch.HeadBytes) - inChunks.Count)
                throw new IOException("A block of the archive has more batches than places.");
            for (var number = 0; number < Int(body, at); number++) inChunks.Enqueue((chunk, number));
            at += ChunkHeadBytes + chunk.Encoded.Length;
        }

        var places = new byte[placesLength];
        Zstd.Unpack(body.Span[at..], places);
        foreach (var placed in PlacedBatch.ReadAll(places, arranged: null))
        {
            var (chunk, number) = placed.LacksBytes ? inChunks.Dequeue() : default;
            Batches.Add((placed, chunk, number));
        }
    }

    /// <summary>Gets the batches in order, each with its chunk and its number there. A batch in no chunk has its bytes.</summary>
    public List<(PlacedBatch Placed, ColumnChunk? Chunk, int Number)> Batches { get; } = [];

    /// <summary>Appends a chunk to a body.</summary>
    public static void WriteChunk(IBufferWriter<byte> body, ColumnChunk chunk, int batches)
    {
        var head = body.GetSpan(ChunkHeadBytes);
        BinaryPrimitives.WriteInt32LittleEndian(head, batches);
        BinaryPrimitives.WriteInt32LittleEndian(head[4..], chunk.BatchBytes);
        BinaryPrimitives.WriteInt32LittleEndian(head[8..], chunk.Encoded.Length);
        body.Advance(ChunkHeadBytes);
        body.Write(chunk.Encoded.Span);
    }

    /// <summary>Returns all batches with their bytes.</summary>
    /// <param name="keepsColumns">Whether a batch that is a chunk of its own stays in that encoding.</param>
    public List<PlacedBatch> Restore(bool keepsColumns = false)
    {
        var reader = new ColumnReader();
        return Batches.ConvertAll(one =>
        {
            if (one.Chunk is null) return one.Placed;
            var (encoded, length, _) = one.Chunk;
            if (keepsColumns && length == one.Placed.Batch.UnpackedLength && PackedBatch.IsColumnar(encoded.Span, length))
                return one.Placed with { Batch = new(encoded, length), LacksBytes = false };
            if (one.Number == 0)
            {
                one.Chunk.Open(reader);
                one.Chunk.Load(reader);
            }

            return one.Placed with { Batch = one.Placed.Batch with { Bytes = reader.ReadBatch(one.Number).ToArray() }, LacksBytes = false };
        });
    }

    private static int Int(ReadOnlyMemory<byte> bytes, int at) => BinaryPrimitives.ReadInt32LittleEndian(bytes.Span[at..]);
}

/// <summary>Batches in the columnar encoding. All their events were found valid when the block was packed.</summary>
/// <param name="Encoded">The encoding.</param>
/// <param name="BatchBytes">The unpacked length of the batches.</param>
/// <param name="Number">Its number in the block.</param>
internal sealed record ColumnChunk(ReadOnlyMemory<byte> Encoded, int BatchBytes, int Number)
{
    /// <summary>Reads the shapes.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public void Open(ColumnReader reader) => Check(reader.TryOpen(Encoded.Span, BatchBytes));

    /// <summary>Reads the variables and values, after <see cref="Open"/>.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public void LoadTexts(ColumnReader reader) => Check(reader.TryLoadTexts(Encoded.Span));

    /// <summary>Reads the rest, after <see cref="Open"/>.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public void Load(ColumnReader reader) => Check(reader.TryLoad(Encoded.Span));

    private static void Check(bool isRead)
    {
        if (!isRead) throw new IOException("A block of the archive has columns that this program cannot decode.");
    }
}
