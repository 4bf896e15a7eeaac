using Massif.Events;

namespace Massif.Get.Framing;

/// <summary>One message of a connection, valid until the next call on its framing.</summary>
/// <param name="bytes">The message without length prefix and delimiter.</param>
/// <param name="flags">Flags that the framing has set for this message.</param>
public readonly ref struct MessageFrame(ReadOnlySpan<byte> bytes, EventFlags flags)
{
    /// <summary>Gets the message without length prefix and delimiter.</summary>
    public ReadOnlySpan<byte> Bytes { get; } = bytes;

    /// <summary>Gets the flags that the framing has set for this message.</summary>
    public EventFlags Flags { get; } = flags;

    /// <summary>Gets whether an agent sent it, in the form of <see cref="Records.AgentMessage"/>.</summary>
    public bool IsOfAgent { get; init; }

    /// <summary>Gets the mark that an agent has sent with it.</summary>
    public RelpMark Mark { get; init; }
}

/// <summary>Cuts the byte stream of one connection into messages.</summary>
/// <remarks>
/// Usage: call <see cref="Push"/> with a chunk, then <see cref="TryRead"/> until it returns false, and repeat. When the connection
/// ends, call <see cref="End"/> and read again.
/// </remarks>
public interface IMessageFraming
{
    /// <summary>Gets the number of bytes that are in no message, because they were cut off or invalid. Delimiters do not count.</summary>
    long DiscardedBytes { get; }

    /// <summary>Gets the number of received bytes that are not part of a message yet.</summary>
    int BufferedBytes { get; }

    /// <summary>Gets the allocated memory in bytes. It may be larger than the buffered data.</summary>
    int CapacityBytes { get; }

    /// <summary>Gets the number of messages read so far.</summary>
    long Frames { get; }

    /// <summary>Adds the next bytes of the connection, which are copied. Read all messages before the next call.</summary>
    void Push(ReadOnlySpan<byte> chunk);

    /// <summary>Returns the next complete message; false if more bytes are needed.</summary>
    bool TryRead(out MessageFrame frame);

    /// <summary>Releases memory that the buffered data does not need. Read all messages before.</summary>
    void Compact();

    /// <summary>The connection has ended. The remaining bytes become a message.</summary>
    void End();
}
