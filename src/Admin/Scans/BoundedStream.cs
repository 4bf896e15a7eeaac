using Massif.Storage;

namespace Massif.Admin;

/// <summary>Keeps a parser from buffering one huge element or value.</summary>
internal sealed class BoundedStream(Stream inner, bool leaveOpen) : SequentialStream
{
    private const int ItemBytesMax = 64 * 1024 * 1024;
    private long _left = long.MaxValue;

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

    protected override void Dispose(bool disposing)
    {
        if (disposing && !leaveOpen) inner.Dispose();
        base.Dispose(disposing);
    }
}
