namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Answers the sender of one connection, for protocols with acknowledgements.</summary>
internal interface IReplies
{
    /// <summary>Gets more about a <see cref="CloseReason.ProtocolError"/>, for the log.</summary>
    string Detail { get; }

    /// <summary>
    /// Bytes of the connection were passed to the sink. Returns why the connection has to end; null if it goes on. While too many
    /// answers wait for the sender to read them, the call waits too.
    /// </summary>
    ValueTask<CloseReason?> TookAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>Nothing more will be read: sends the answers that are left, and says goodbye.</summary>
    Task EndAsync();
}
