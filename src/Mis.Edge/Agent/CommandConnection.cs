using System.Buffers;
using System.Globalization;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Massif.Events;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Commands;
using Massif.Reb.Wire;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Agent;

/// <summary>Polls the edge for signed commands. It has a RELP session of its own, so that commands do not wait behind a backlog.</summary>
/// <param name="options">The settings of the agent.</param>
/// <param name="domain">Follows the epochs.</param>
/// <param name="ask">Lets the host do something in one of its turns.</param>
/// <param name="logger">The log of the agent.</param>
internal sealed partial class CommandConnection(
    AgentOptions options, AgentDomain domain, Func<Action<AgentHost>, ValueTask> ask, ILogger logger)
{
    private const int HeaderMax = 64;
    private const int ErrorMax = 200;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ResponseMax = TimeSpan.FromSeconds(30);

    private volatile bool _isOpen;

    /// <summary>Gets whether the last poll succeeded.</summary>
    public bool IsOpen => _isOpen;

    /// <summary>Polls until cancelled.</summary>
    /// <exception cref="IOException">The edge cannot be reached, does not relay commands, or has sent something invalid.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            await using var stream = await EdgeConnection.OpenAsync(options, cancel);
            await PollAsync(stream, cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested
            && failure is IOException or SocketException or AuthenticationException or TimeoutException)
        {
            throw new IOException($"cannot get commands from {options.SendTo}: {failure.Message.TrimEnd('.')}", failure);
        }
        catch (Exception) when (cancel.IsCancellationRequested)
        {
            // The agent stops.
        }
        finally
        {
            _isOpen = false;
        }
    }

    /// <summary>Reads one frame, <c>TXNR SP COMMAND SP DATALEN [SP DATA] LF</c>, and returns its data.</summary>
    /// <exception cref="IOException">It is malformed or too long, or the session has ended.</exception>
    internal static async Task<byte[]> ReadAsync(Stream stream, CancellationToken cancel)
    {
        var (header, next, spaces) = (new StringBuilder(), new byte[1], 0);
        while (header.Length < HeaderMax)
        {
            if (await stream.ReadAsync(next, cancel) == 0) throw new IOException("the edge closed the connection");
            if (next[0] == '\n' || (next[0] == ' ' && ++spaces == 3)) break;
            header.Append((char)next[0]);
        }

        var words = header.ToString().Split(' ');
        if (words is [_, "serverclose", _]) throw new IOException("the edge closed the session");
        if (spaces < 3 || words is not [_, "rsp", var digits]
            || !int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var length))
            throw new IOException("invalid RELP response");
        if (length > CommandPoll.ResponseBytesMax) throw new IOException("the response is longer than any command state");
        var data = new byte[length];
        await stream.ReadExactlyAsync(data, cancel);
        await stream.ReadExactlyAsync(next, cancel);
        return next[0] == '\n' ? data : throw new IOException("invalid RELP response");
    }

    private static async Task<byte[]> RequestAsync(Stream stream, ArrayBufferWriter<byte> frame, CancellationToken cancel)
    {
        await stream.WriteAsync(frame.WrittenMemory, cancel).AsTask().WaitAsync(ResponseMax, cancel);
        frame.ResetWrittenCount();
        var response = await ReadAsync(stream, cancel).WaitAsync(ResponseMax, cancel);
        if (response.AsSpan().StartsWith("200"u8)) return response;
        throw new IOException(response.AsSpan().SequenceEqual("500 unknown command"u8)
            ? "this version of the edge does not relay commands; upgrade it"
            : EventText.Printable(response.AsSpan(0, Math.Min(response.Length, ErrorMax))));
    }

    private async Task PollAsync(Stream stream, CancellationToken cancel)
    {
        var frame = new ArrayBufferWriter<byte>();
        RelpCommand.WriteOpen(frame);
        await RequestAsync(stream, frame, cancel);
        var hasPolled = false;
        for (var transaction = RelpCommand.OpenTransaction + 1; ; transaction = (transaction % RelpCommand.LastTransaction) + 1)
        {
            var next = new TaskCompletionSource<(CommandPoll, ulong, bool)>(TaskCreationOptions.RunContinuationsAsynchronously);
            await ask(host => next.SetResult(host.Commands!.NextPoll()));
            var (poll, question, hasRejected) = await next.Task.WaitAsync(cancel);
            if (hasRejected)
                throw new IOException("rejected a state that f + 1 cores have not signed for this edge; check the commands section");
            var before = domain.Current;
            if (hasPolled && !_isOpen) LogOpen(logger, before.Epoch);
            _isOpen = hasPolled;
            RelpCommand.WritePoll(frame, transaction, (poll with { DomainEpoch = before.Epoch }).ToBytes());
            var state = Take(await RequestAsync(stream, frame, cancel));
            var current = domain.Current;
            await ask(host => host.Commands!.OnResponse(question, state, current));
            hasPolled = true;
            if (current == before) await Task.Delay(Interval, cancel);
            else LogEpoch(logger, current.Epoch);
        }
    }

    private CommandCertificate? Take(ReadOnlySpan<byte> response)
    {
        if (response.StartsWith(CommandPoll.State))
            return CommandCertificate.Read(response[CommandPoll.State.Length..]) ?? throw new IOException("the command state is malformed");
        if (response.StartsWith(CommandPoll.Description)) domain.Advance(response[CommandPoll.Description.Length..]);
        return null;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "receiving commands through the edge, in epoch {Epoch}")]
    private static partial void LogOpen(ILogger logger, uint epoch);

    [LoggerMessage(Level = LogLevel.Information, EventName = "epoch", Message = "epoch {Epoch} started")]
    private static partial void LogEpoch(ILogger logger, uint epoch);
}
