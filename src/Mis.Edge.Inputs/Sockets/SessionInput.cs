using System.Net;
using Massif.Get.Records;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Decodes one connection, and passes whole messages to the sink.</summary>
internal interface ISenderSession : IReplies
{
    /// <summary>Starts reading.</summary>
    void Start(SessionSender sender);
}

/// <summary>The client of a session, with the subject of its TLS certificate if it presented one.</summary>
internal sealed record SessionSender(IPEndPoint Peer, ReadOnlyMemory<byte> Subject)
{
    /// <summary>Passes on a copy, so that a message in the host's queue does not keep a large event in memory.</summary>
    public ValueTask PassAsync(SentRecord record, InputContext context)
    {
        var facts = Subject.IsEmpty ? record.Facts : (record.Facts ?? new() { MayHaveHeader = true }) with { PeerSubject = Subject };
        return context.Sink.Message(context.Number, record.Message.ToArray(), Peer, facts);
    }
}

/// <summary>The connection of a session. The token is canceled when it is closed from this side.</summary>
internal sealed record SessionLink(Stream Stream, Action Close, Action<long> CountAcknowledged, CancellationToken Closed);

/// <summary>A listener whose sessions decode their connections themselves.</summary>
internal sealed class SessionInput(
    StreamOptions options, InputContext context, SessionStarter starter, Func<SessionLink, ISenderSession> create)
    : StreamInput(options, context with { Sink = starter })
{
    private long _acknowledged;

    public override IReadOnlyList<InputCounter> Counters =>
        [.. base.Counters, new("massif_listener_acknowledged_messages_total", Interlocked.Read(ref _acknowledged))];

    protected override Func<long, Stream, CancellationToken, IReplies> Replies => (connection, stream, closed) =>
        starter.Add(connection, create(new(stream, () => Close(connection), count => Interlocked.Add(ref _acknowledged, count), closed)));
}
