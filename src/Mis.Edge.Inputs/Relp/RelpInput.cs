using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Relp;

/// <summary>A listener for RELP.</summary>
internal class RelpInput(RelpOptions options, InputContext context) : StreamInput(options, context)
{
    private readonly IInputSink _sink = context.Sink;
    private readonly Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? _relay = options.RelaysCommands ? context.Commands.Relay : null;
    private readonly Func<long, string, CancellationToken, Task<RelpClaim?>>? _claim = context.Commands.Claim;

    private long _acknowledged;

    public override IReadOnlyList<InputCounter> Counters =>
    [
        .. base.Counters,
        new("massif_listener_acknowledged_messages_total", Interlocked.Read(ref _acknowledged)),
    ];

    protected override Func<long, Stream, CancellationToken, IReplies> Replies => (connection, stream, closed) =>
        new RelpReplies(_sink, connection, stream, count => Interlocked.Add(ref _acknowledged, count), closed)
        {
            Relay = RelayFor(stream),
            Claim = _claim,
        };

    protected virtual Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? RelayFor(Stream stream) => _relay;
}
