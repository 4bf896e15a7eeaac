namespace Massif.Admin;

/// <summary>Keeps a parser from buffering one huge element or value.</summary>
internal sealed class BoundedStream(Stream inner, bool leaveOpen) : Stream
{
    private const int ItemBytesMax = 64 * 1024 * 1024;
    private long _left = long.MaxValue;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    /// <summary>Limits what can be read until the next call.</summary>
    public void BeginItem() => _left = ItemBytesMax;

    public override int Read(byte[] buffer, int offset, int count)
    {
        // The JSON parser has no items, but doubles its buffer until a value fits.
        if (_left < 0 || count >= ItemBytesMax) throw new FormatException($"a single entry is larger than {ItemBytesMax >> 20} MiB");
        var read = inner.Read(buffer, offset, count);
        _left -= read;
        return read;
    }

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing && !leaveOpen) inner.Dispose();
        base.Dispose(disposing);
    }
}
