using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>The records of an object: the items of its envelopes, or else lines. Both may be compressed. Reads block.</summary>
internal sealed class ObjectRecords : IDisposable
{
    private const int BatchBytes = 1 << 20;
    private const int BatchRecords = 8192; // Short records need more memory than their bytes.

    private readonly Stream _decoded;
    private readonly PeekStream _text;
    private readonly int _recordBytesMax;
    private LineReader? _lines;

    /// <summary>Creates a reader. Nothing is read yet.</summary>
    /// <param name="content">The object. The caller disposes it.</param>
    /// <param name="recordBytesMax">The longest record.</param>
    /// <param name="textBytesMax">The most bytes to read, after decompression.</param>
    public ObjectRecords(Stream content, int recordBytesMax, long textBytesMax)
    {
        _decoded = LineReader.OpenText(content, "");
        _text = new(new LimitedText(_decoded, textBytesMax));
        _recordBytesMax = recordBytesMax;
    }

    /// <summary>Gets whether no record follows those that were returned.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Gets why the rest can never be read, as the end of a sentence about the object; null if there is no such reason.</summary>
    public string? Damage { get; private set; }

    /// <summary>Returns the next records.</summary>
    public List<byte[]> ReadBatch()
    {
        var batch = new List<byte[]>();
        try
        {
            for (var bytes = 0; !HasEnded && bytes < BatchBytes && batch.Count < BatchRecords;)
            {
                HasEnded = !TryRead(out var record);
                if (!HasEnded) batch.Add(record.ToArray());
                bytes += record.Length;
            }
        }
        catch (Exception failure) when (failure is LogFileException or ObjectGoneException)
        {
            Damage = (failure as LogFileException)?.Reason ?? failure.Message;
            HasEnded = true;
        }

        return batch;
    }

    public void Dispose()
    {
        _lines?.Dispose();
        _text.Dispose();
        _decoded.Dispose();
    }

    private bool TryRead(out ReadOnlyMemory<byte> record) => (_lines ??= OpenLines()).TryRead(out record);

    private LineReader OpenLines()
    {
        if (_text.Peek(Compression.MagicBytes).StartsWith("PAR1\x15"u8))
            throw new LogFileException("", "is in the Parquet format; have the logs delivered as text");

        // The reader of lines would decompress it again, beyond the limit.
        if (Compression.Of(_text.Peek(Compression.MagicBytes)) is not null) throw new LogFileException("", "is not text");
        return new(_text, _recordBytesMax);
    }

    private sealed class LimitedText(Stream text, long bytesMax) : ReadOnlyStream
    {
        private long _bytes;

        public override int Read(Span<byte> buffer)
        {
            var read = text.Read(buffer);
            _bytes += read;
            return _bytes <= bytesMax ? read : throw new LogFileException("", $"is longer than max_object_mib, {bytesMax >> 20} MiB");
        }
    }
}
