using System.Net;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Makes messages of the datagrams of a socket. While the edge has no room, further datagrams wait in the kernel.</summary>
internal sealed class GelfDatagrams(InputContext context, int messageBytesMax) : IInputSink
{
    private readonly GelfChunks _chunks = new();
    private readonly Lock _gate = new();

    /// <summary>Gets how many messages were lost, because chunks were missing.</summary>
    public long Incomplete
    {
        get
        {
            lock (_gate)
            {
                _chunks.GiveUp(Now);
                return _chunks.Incomplete;
            }
        }
    }

    private long Now => (long)context.Time.GetElapsedTime(0).TotalMilliseconds;

    public bool ReadsToTheEnd => context.Sink.ReadsToTheEnd;

    public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams)
    {
        foreach (ref readonly var datagram in datagrams)
        {
            var payload = GelfChunks.IsChunk(datagram.Bytes.Span) ? Join(datagram) : datagram.Bytes;
            if (payload is { } whole) Pass(whole, datagram.Peer);
        }

        return datagrams.Length;
    }

    public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null) => throw Unexpected();

    public Task MessagesDurable(int input) => throw Unexpected();

    public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null) => throw Unexpected();

    public ValueTask Enter(long connectionId) => throw Unexpected();

    public void Leave(long connectionId) => throw Unexpected();

    public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) => throw Unexpected();

    public Task Durable(long connectionId) => throw Unexpected();

    public ValueTask Closed(long connectionId, CloseReason reason) => throw Unexpected();

    private static InvalidOperationException Unexpected() => new("A UDP socket only receives datagrams.");

    private ReadOnlyMemory<byte>? Join(in Datagram datagram)
    {
        lock (_gate) return _chunks.Add(datagram.Peer.Address, datagram.Bytes.Span, Now);
    }

    private void Pass(ReadOnlyMemory<byte> payload, IPEndPoint peer)
    {
        foreach (var record in RecordEnvelope.Split([GelfMessage.Read(GelfPayload.Unpack(payload))]))
        {
            var (message, facts) = record.CutTo(messageBytesMax);
            // A copy, because the message may be a small part of what was unpacked, which must not wait for the host.
            var passing = context.Sink.Message(context.Number, message.ToArray(), peer, facts);
            if (!passing.IsCompletedSuccessfully) passing.AsTask().GetAwaiter().GetResult(); // The thread belongs to this input.
        }
    }
}
