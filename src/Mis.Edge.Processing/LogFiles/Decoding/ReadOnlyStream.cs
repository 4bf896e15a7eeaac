using Massif.Storage;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Base class of streams that are read once from start to end.</summary>
internal abstract class ReadOnlyStream : SequentialStream
{
    public abstract override int Read(Span<byte> buffer);

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));
}

/// <summary>Base class of streams around decoders that read only into arrays.</summary>
internal abstract class DecoderStream : ReadOnlyStream
{
    public abstract override int Read(byte[] buffer, int offset, int count);

    public override int Read(Span<byte> buffer)
    {
        var bytes = new byte[buffer.Length];
        var read = Read(bytes, 0, bytes.Length);
        bytes.AsSpan(0, read).CopyTo(buffer);
        return read;
    }
}
