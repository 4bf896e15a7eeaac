using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Stands in for the sink of the TCP listener, and starts each session with its sender.</summary>
/// <remarks>
/// Sessions receive the bytes as the connection's replies, and pass whole messages to the real sink. Backpressure applies there, so that a
/// session can read the start of a batch and send keep-alives while the spool is full.
/// </remarks>
internal sealed class SessionStarter(IInputSink sink) : IInputSink
{
    private readonly ConcurrentDictionary<long, ISenderSession> _starting = [];

    public bool ReadsToTheEnd => sink.ReadsToTheEnd;

    /// <summary>Keeps a session until its sender is known, and returns it.</summary>
    public ISenderSession Add(long connection, ISenderSession session) => _starting[connection] = session;

    public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null)
    {
        if (_starting.TryRemove(connectionId, out var session))
            session.Start(new(peer, subject is null ? default : Encoding.UTF8.GetBytes(subject)));
        return ValueTask.CompletedTask;
    }

    public ValueTask Enter(long connectionId) => ValueTask.CompletedTask;

    public void Leave(long connectionId)
    {
    }

    public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) => ValueTask.CompletedTask;

    public ValueTask Closed(long connectionId, CloseReason reason) => ValueTask.CompletedTask;

    public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams) => throw Unexpected();

    public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null) => throw Unexpected();

    public Task Durable(long connectionId) => throw Unexpected();

    public Task MessagesDurable(int input) => throw Unexpected();

    private static InvalidOperationException Unexpected() => new("A TCP listener only accepts connections.");
}
