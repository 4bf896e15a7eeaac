using Massif.Get.Framing;
using Massif.Get.Framing.Relp;
using Massif.Get.Parsers;
using Massif.Reb.Kernel;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Inputs;

/// <summary>One connection of a sender: its framing, and the values that all its messages have in common.</summary>
internal sealed class SenderConnection(long number, InputState input, IMessageFraming framing, ReceiveContext context)
{
    private const int PatientMessages = 256; // A quarter of an agent's window.

    private (ulong Batch, long Before) _awaited;
    private long _askedFrames;

    public long Number => number;

    public InputState Input => input;

    public IMessageFraming Framing => framing;

    public ReceiveContext Context => context;

    /// <summary>Gets the tenant of its events; null for the owner of the edge.</summary>
    public required string? Tenant { get; init; }

    /// <summary>Gets what an agent knows of its messages; null at an edge.</summary>
    public MessageFacts? Facts { get; init; }

    /// <summary>
    /// Gets or sets the origins that an agent has claimed, by their slots, with the highest marks that it was told.
    /// </summary>
    public List<(UInt128 Origin, long Highest)>? Claims { get; set; }

    /// <summary>Gets or sets its place in the list of connections with an incomplete frame; null if it has none.</summary>
    public LinkedListNode<SenderConnection>? Partial { get; set; }

    /// <summary>Gets or sets the memory that was counted for it, in bytes.</summary>
    public int CountedBytes { get; set; }

    /// <summary>Notes a question. Returns whether it is an agent's, which goes on sending while it waits for the answer.</summary>
    /// <remarks>A question without new messages shows that the agent has stopped for a response.</remarks>
    /// <param name="batch">The number of the next batch.</param>
    public bool CanWaitFor(ulong batch)
    {
        if (framing is not RelpFraming { AgentName: not null } session || session.Frames == _askedFrames) return false;
        if (_awaited.Batch != batch) _awaited = (batch, _askedFrames);
        _askedFrames = session.Frames;
        return _askedFrames - _awaited.Before < PatientMessages;
    }
}

/// <summary>Reads all messages that the last bytes of a connection have completed.</summary>
internal delegate void MessageReader(SenderConnection connection, in ClockReading now);

/// <summary>The open connections, and the memory for their incomplete frames.</summary>
/// <remarks>
/// A connection that has read nearly all of its bytes gives its buffer to the next one, so that a thousand connections need no thousand
/// buffers. Above the limit, every connection keeps only the memory that it needs.
/// If incomplete frames alone exceed the limit, the address with the most bytes loses the connection with its oldest one. A normal
/// sender completes a message within milliseconds, so the oldest one will probably never be completed.
/// </remarks>
/// <param name="bytesMax">Most memory for all connections, in bytes.</param>
/// <param name="counters">Count the open connections.</param>
/// <param name="read">Reads the messages.</param>
internal sealed class SenderConnections(long bytesMax, Counters counters, MessageReader read)
{
    private const int SmallBytes = 1024; // A connection keeps such a buffer.

    private readonly Dictionary<long, SenderConnection> _byNumber = [];
    private readonly LinkedList<SenderConnection> _partial = []; // Oldest incomplete frame first.
    private readonly Queue<long> _dropped = [];
    private readonly Counters.Counter _open = counters.Of("massif_syslog_connections");

    /// <summary>Gets the memory that they use, in bytes.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets the callback after the last message of a connection.</summary>
    public MessageReader? Ended { get; init; }

    /// <summary>Returns an open connection; null if there is none with this number.</summary>
    public SenderConnection? Find(long number) => _byNumber.GetValueOrDefault(number);

    /// <summary>Returns the input of an open connection; null if there is no such connection.</summary>
    public InputState? InputOf(long number) => _byNumber.GetValueOrDefault(number)?.Input;

    /// <summary>
    /// Returns the tenant of an open connection; null for the owner of the edge, or if there is no such connection.
    /// </summary>
    public string? TenantOf(long number) => _byNumber.GetValueOrDefault(number)?.Tenant;

    /// <summary>Returns the framing of an open connection; null if there is no such connection.</summary>
    public IMessageFraming? FramingOf(long number) => _byNumber.GetValueOrDefault(number)?.Framing;

    /// <summary>Adds a connection that a sender has opened.</summary>
    public void Open(SenderConnection connection)
    {
        _byNumber.Add(connection.Number, connection);
        _open.Value = _byNumber.Count;
    }

    /// <summary>Takes bytes of a connection. Does nothing if it is closed.</summary>
    public void Take(long number, ReadOnlySpan<byte> bytes, in ClockReading now)
    {
        if (!_byNumber.TryGetValue(number, out var connection)) return;
        var frames = connection.Framing.Frames;
        connection.Framing.Push(bytes);
        Read(connection, now);
        Note(connection, frames);
        while (Overflowing() is { } oldest) Drop(oldest.Number, now);
    }

    /// <summary>Ends a connection, and lets the node close it. Its later bytes are neither read nor acknowledged.</summary>
    public void Drop(long number, in ClockReading now)
    {
        Close(number, now);
        _dropped.Enqueue(number);
    }

    /// <summary>Ends a connection with what is left of its last message. Does nothing if it is closed.</summary>
    public void Close(long number, in ClockReading now)
    {
        if (!_byNumber.Remove(number, out var connection)) return;
        _open.Value = _byNumber.Count;
        Bytes -= connection.CountedBytes;
        if (connection.Partial is { } place) _partial.Remove(place);
        connection.Partial = null;
        connection.Framing.End();
        Read(connection, now);
        Ended?.Invoke(connection, now);
    }

    /// <summary>Ends all connections.</summary>
    public void CloseAll(in ClockReading now)
    {
        foreach (var number in _byNumber.Keys.ToArray()) Close(number, now);
    }

    /// <summary>Returns a connection that the node must close, such as one whose incomplete frame used too much memory.</summary>
    public bool TryTakeDropped(out long number) => _dropped.TryDequeue(out number);

    private void Read(SenderConnection connection, in ClockReading now)
    {
        var discarded = connection.Framing.DiscardedBytes;
        read(connection, now);
        connection.Input.Discarded.Add(connection.Framing.DiscardedBytes - discarded);
    }

    /// <summary>Updates the memory of a connection after the frames in its last bytes were read.</summary>
    private void Note(SenderConnection connection, long framesBefore)
    {
        var isSame = connection.Partial is not null && connection.Framing.Frames == framesBefore && connection.Framing.BufferedBytes > 0;
        if (!isSame)
        {
            if (connection.Partial is { } place) _partial.Remove(place);
            connection.Partial = connection.Framing.BufferedBytes > 0 ? _partial.AddLast(connection) : null;
        }

        Recount(connection);
        var isNearlyEmpty = connection.CountedBytes > SmallBytes && connection.CountedBytes / 4 > connection.Framing.BufferedBytes;
        if (isNearlyEmpty || Bytes > bytesMax) Compact(connection);
    }

    /// <summary>Returns the connection to close because incomplete frames exceed the limit; null if there is none.</summary>
    private SenderConnection? Overflowing()
    {
        if (Bytes <= bytesMax) return null;
        foreach (var connection in _byNumber.Values) Compact(connection);
        if (Bytes <= bytesMax) return null;
        var byAddress = _partial.GroupBy(connection => connection.Context.PeerAddress);
        return byAddress.MaxBy(own => own.Sum(connection => (long)connection.CountedBytes))?.First();
    }

    private void Compact(SenderConnection connection)
    {
        connection.Framing.Compact();
        Recount(connection);
    }

    private void Recount(SenderConnection connection)
    {
        Bytes += connection.Framing.CapacityBytes - connection.CountedBytes;
        connection.CountedBytes = connection.Framing.CapacityBytes;
    }
}
