namespace Massif.Reb.Links;

/// <summary>The outgoing frames of a <see cref="MultiLink"/>, kept until the peer acknowledges them. Not thread-safe.</summary>
internal sealed class ResendQueue(int bytesMax, int framesMax)
{
    private Queue<ReadOnlyMemory<byte>> _sent = new();
    private Queue<ReadOnlyMemory<byte>> _unsent = new();

    /// <summary>Gets how many frames the peer has acknowledged, which is the number of the oldest one here.</summary>
    public ulong Acknowledged { get; private set; }

    /// <summary>Gets the number of frames.</summary>
    public int Count => _sent.Count + _unsent.Count;

    /// <summary>Gets the bytes of all frames.</summary>
    public long Bytes { get; private set; }

    /// <summary>Adds a frame; false if the queue is full.</summary>
    public bool TryAdd(ReadOnlyMemory<byte> frame)
    {
        if (Bytes + frame.Length > bytesMax || Count >= framesMax) return false;
        _unsent.Enqueue(frame);
        Bytes += frame.Length;
        return true;
    }

    /// <summary>Returns the next frame to send; false if all are sent.</summary>
    public bool TryTake(out ReadOnlyMemory<byte> frame)
    {
        if (!_unsent.TryDequeue(out frame)) return false;
        _sent.Enqueue(frame);
        return true;
    }

    /// <summary>Makes all frames unsent again.</summary>
    public void Rewind()
    {
        while (_unsent.TryDequeue(out var frame)) _sent.Enqueue(frame);
        (_sent, _unsent) = (_unsent, _sent);
    }

    /// <summary>Removes the oldest frame, which the peer has acknowledged, and returns its length.</summary>
    /// <param name="wasUnsent">Whether it has not been sent since the last <see cref="Rewind"/>.</param>
    public int RemoveOldest(out bool wasUnsent)
    {
        wasUnsent = _sent.Count == 0;
        var length = (wasUnsent ? _unsent : _sent).Dequeue().Length;
        Bytes -= length;
        Acknowledged++;
        return length;
    }
}
