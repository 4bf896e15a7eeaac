using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>Makes messages of what connections send, and passes them on. A zero byte ends a message (Graylog, "GELF via TCP").</summary>
internal sealed class GelfStreams(InputContext context, int messageBytesMax) : IInputSink
{
    private const int FieldBytesMax = 32 * 1024; // The other fields of a message, and the escapes in its text.

    private readonly ConcurrentDictionary<long, Sender> _senders = [];

    public bool ReadsToTheEnd => context.Sink.ReadsToTheEnd;

    /// <summary>Returns the most memory for the incomplete message of a connection, in bytes. The buffer doubles when it grows.</summary>
    public static int BytesPerConnection(int messageBytesMax) => 2 * (messageBytesMax + FieldBytesMax);

    public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null)
    {
        _senders[connectionId] = new(peer, subject is null ? default : Encoding.UTF8.GetBytes(subject));
        return ValueTask.CompletedTask;
    }

    public ValueTask Enter(long connectionId) => context.Sink.Enter(connectionId);

    public void Leave(long connectionId) => context.Sink.Leave(connectionId);

    public async ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes)
    {
        var sender = _senders[connectionId];
        while (!bytes.IsEmpty)
        {
            // A sender that ends its messages with line feeds sends no zero byte, so everything after the first cut would be left out.
            var end = sender.Skips ? bytes.Span.IndexOfAny((byte)0, (byte)'\n') : bytes.Span.IndexOf((byte)0);
            var part = end < 0 ? bytes : bytes[..end];
            bytes = end < 0 ? default : bytes[(end + 1)..];
            if (end >= 0 && sender.Begun.WrittenCount == 0 && !sender.Skips)
            {
                await PassAsync(sender, part);
                continue;
            }

            if (!sender.Skips) sender.Begun.Write(part.Span);
            if (end < 0 && sender.Begun.WrittenCount <= messageBytesMax + FieldBytesMax) return;
            await PassBegunAsync(sender);
            sender.Skips = end < 0 && part.Span[^1] != '\n'; // What was passed on is longer than any message may be.
        }
    }

    public ValueTask Closed(long connectionId, CloseReason reason) =>
        _senders.TryRemove(connectionId, out var sender) ? PassBegunAsync(sender) : ValueTask.CompletedTask;

    public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams) => throw Unexpected();

    public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null) => throw Unexpected();

    public Task Durable(long connectionId) => throw Unexpected();

    public Task MessagesDurable(int input) => throw Unexpected();

    private static InvalidOperationException Unexpected() => new("A TCP listener only accepts connections.");

    private ValueTask PassBegunAsync(Sender sender)
    {
        var begun = sender.Begun.WrittenMemory;
        sender.Begun = new(); // The host keeps the bytes.
        return PassAsync(sender, begun);
    }

    private async ValueTask PassAsync(Sender sender, ReadOnlyMemory<byte> payload)
    {
        if (payload.Span.Trim(" \r\n"u8).IsEmpty) return;
        foreach (var record in RecordEnvelope.Split([GelfMessage.Read(payload)]))
        {
            var (message, facts) = record.CutTo(messageBytesMax);
            if (!sender.Subject.IsEmpty) facts = (facts ?? new MessageFacts { MayHaveHeader = true }) with { PeerSubject = sender.Subject };
            // A copy, because the message may be a small part of a large buffer, which must not wait for the host.
            await context.Sink.Message(context.Number, message.ToArray(), sender.Peer, facts);
        }
    }

    /// <summary>A connection with the beginning of its next message.</summary>
    private sealed class Sender(IPEndPoint peer, ReadOnlyMemory<byte> subject)
    {
        public IPEndPoint Peer => peer;

        public ReadOnlyMemory<byte> Subject => subject;

        public ArrayBufferWriter<byte> Begun { get; set; } = new();

        /// <summary>Gets or sets whether the rest of a message that was too long is left out.</summary>
        public bool Skips { get; set; }
    }
}
