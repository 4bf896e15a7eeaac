using System.Buffers;
using System.Net.Security;
using System.Text;
using System.Threading.Channels;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Relp;

/// <summary>The answers of one RELP session, in the order of the commands. A message is acknowledged when its event is durable.</summary>
internal sealed class RelpReplies : IReplies
{
    /// <summary>Most memory of one session in bytes: the answers that wait, and the last bytes while they wait to be answered.</summary>
    public const int MemoryBytes = TcpConnection.ChunkBytes + (WaitingMax * 160) + SendBytes;

    private const int WaitingMax = 256;
    private const int SendBytes = 4096;
    private const int PollBytesMax = WaitingMax * 64; // An agent waits for each response.

    private static readonly byte[] NoRelay = [.. "500 this listener does not relay commands; set commands: true on it"u8];

    private readonly RelpAnswers _session = new(RelpOptions.FrameBytesMax);
    private readonly List<RelpAnswer> _answers = new(RelpAnswers.AnswersMax);
    private readonly Channel<(RelpAnswer Answer, Task Durable)> _waiting =
        Channel.CreateBounded<(RelpAnswer, Task)>(new BoundedChannelOptions(WaitingMax) { SingleReader = true, SingleWriter = true });

    private readonly IInputSink _sink;
    private readonly long _connection;
    private readonly Stream _stream;
    private readonly Action<int> _acknowledged;
    private readonly Task _sending;
    private int _pollBytes;

    /// <summary>Begins a session.</summary>
    /// <param name="sink">Knows what is durable.</param>
    /// <param name="connection">The number of the connection.</param>
    /// <param name="stream">Where the answers go.</param>
    /// <param name="acknowledged">Called with the number of messages whose sender has been told that they are durable.</param>
    /// <param name="closed">Cancelled when the connection is closed from this side.</param>
    public RelpReplies(IInputSink sink, long connection, Stream stream, Action<int> acknowledged, CancellationToken closed)
    {
        (_sink, _connection, _stream, _acknowledged) = (sink, connection, stream, acknowledged);
        _sending = SendAsync(closed);
    }

    /// <summary>Gets what returns the response to an agent's poll; null if the listener does not relay commands.</summary>
    public Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? Relay { get; init; }

    /// <summary>Gets what returns the response when the session claims an origin; null on an agent.</summary>
    public Func<long, string, CancellationToken, Task<RelpClaim?>>? Claim { get; init; }

    public string Detail => RelpAnswer.Describe(_session.Fault);

    /// <summary>Writes a response. It goes in parts, so that no session buffers all of a long one.</summary>
    public static async Task WriteAsync(Stream stream, int transaction, ReadOnlyMemory<byte> response, CancellationToken cancel)
    {
        var header = Encoding.ASCII.GetBytes(FormattableString.Invariant($"{transaction} rsp {response.Length} "));
        for (; response.Length > SendBytes; response = response[SendBytes..], header = [])
            await stream.WriteAsync((byte[])[.. header, .. response.Span[..SendBytes]], cancel);
        await stream.WriteAsync((byte[])[.. header, .. response.Span, (byte)'\n'], cancel);
    }

    public async ValueTask<CloseReason?> TookAsync(ReadOnlyMemory<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            bytes = bytes[_session.Read(bytes.Span, _answers)..];
            var hasMessages = _answers.Exists(Acknowledges);
            var durable = hasMessages ? _sink.Durable(_connection) : Task.CompletedTask;

            // The agent stops until its claim is answered, which follows the acknowledgments. So they must not wait for a round.
            if (Claim is not null && _answers.Exists(IsClaim)) _ = _sink.Durable(_connection);
            foreach (var answer in _answers)
            {
                if (Interlocked.Add(ref _pollBytes, answer.Request.Length) > PollBytesMax) return CloseReason.ProtocolError;
                var waiting = (answer, Acknowledges(answer) ? durable : Task.CompletedTask);
                if (_waiting.Writer.TryWrite(waiting)) continue;
                if (!await _waiting.Writer.WaitToWriteAsync()) return CloseReason.Broken;
                _waiting.Writer.TryWrite(waiting); // There is room, because nobody else writes.
            }

            _answers.Clear();
        }

        if (!_session.IsOver) return null;
        return _session.Fault == RelpFault.None ? CloseReason.ByPeer : CloseReason.ProtocolError;
    }

    public async Task EndAsync()
    {
        _waiting.Writer.TryComplete();
        await _sending;
    }

    private static bool Acknowledges(RelpAnswer answer) =>
        answer.Kind == RelpAnswerKind.Accepted || (answer.Kind == RelpAnswerKind.Poll && answer.Request.Span.SequenceEqual(RelpClaim.Sync));

    private static bool IsClaim(RelpAnswer answer) =>
        answer.Kind == RelpAnswerKind.Poll && RelpClaim.OriginIn(answer.Request.Span) is not null;

    private async Task SendAsync(CancellationToken closed)
    {
        try
        {
            await foreach (var (answer, durable) in _waiting.Reader.ReadAllAsync(closed))
            {
                await durable.WaitAsync(closed);
                await (answer.Kind == RelpAnswerKind.Poll ? RelayAsync(answer, closed) : SendAsync(answer, closed));
            }

            if (!_session.IsOver) await _stream.WriteAsync(RelpAnswer.ServerClose.ToArray(), closed);
            if (_stream is SslStream tls) await tls.ShutdownAsync();
        }
        catch (Exception end) when (end is IOException or ObjectDisposedException or OperationCanceledException)
        {
            _waiting.Writer.TryComplete(); // The sender is gone. It sends again what was not acknowledged.
        }
    }

    private async Task RelayAsync(RelpAnswer poll, CancellationToken closed)
    {
        Interlocked.Add(ref _pollBytes, -poll.Request.Length);
        await WriteAsync(_stream, poll.First, await RespondAsync(poll.Request, closed), closed);
    }

    private async ValueTask<ReadOnlyMemory<byte>> RespondAsync(ReadOnlyMemory<byte> poll, CancellationToken closed)
    {
        if (poll.Span.SequenceEqual(RelpClaim.Sync)) return "200 OK"u8.ToArray();
        if (Claim is null || RelpClaim.OriginIn(poll.Span) is not { } origin) return Relay is null ? NoRelay : Relay(poll);
        return (await Claim(_connection, origin, closed))?.ToBytes() ?? RelpClaim.Refused.ToArray();
    }

    private async Task SendAsync(RelpAnswer answer, CancellationToken closed)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(SendBytes);
        try
        {
            for (RelpAnswer? rest = answer; rest is { } next;)
                await _stream.WriteAsync(buffer.AsMemory(0, next.Write(buffer, out rest)), closed);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }

        if (answer.Kind == RelpAnswerKind.Accepted) _acknowledged(answer.Last - answer.First + 1);
    }
}
