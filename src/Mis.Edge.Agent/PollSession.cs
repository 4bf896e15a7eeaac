using System.Buffers;
using System.Globalization;
using System.Text;
using Massif.Contracts;
using Massif.Events;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Enforcement;

namespace Massif.Mis.Edge.Agent;

/// <summary>A RELP session in which an agent polls its edge and waits for each response.</summary>
internal sealed class PollSession(Stream stream)
{
    private const int HeaderMax = 64, ErrorMax = 200;

    private static readonly TimeSpan ResponseMax = TimeSpan.FromSeconds(30);

    private readonly ArrayBufferWriter<byte> _frame = new();
    private int _transaction = RelpCommand.OpenTransaction;

    public Stream Stream => stream;

    public static async Task<PollSession> OpenAsync(Stream stream, bool isEnrolled, CancellationToken cancel)
    {
        var session = new PollSession(stream);
        RelpCommand.WriteOpen(session._frame);
        await session.SendAsync(mayFail: isEnrolled, cancel); // An unknown key is rejected here, but may still ask to enroll.
        return session;
    }

    public static IOException ErrorOf(ReadOnlySpan<byte> text) => new(EventText.Printable(text[..Math.Min(text.Length, ErrorMax)]));

    public Task<byte[]> RequestAsync(byte[] poll, CancellationToken cancel)
    {
        RelpCommand.WritePoll(_frame, _transaction = (_transaction % RelpCommand.LastTransaction) + 1, poll);
        return SendAsync(mayFail: false, cancel);
    }

    public async Task<AgentResponse> PollAsync(AgentPoll poll, CancellationToken cancel) =>
        AgentResponse.Read(await RequestAsync(Encoding.UTF8.GetBytes(FleetJson.Records.Write(poll)), cancel))
        ?? throw ErrorOf("invalid response"u8);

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

    private async Task<byte[]> SendAsync(bool mayFail, CancellationToken cancel)
    {
        await stream.WriteAsync(_frame.WrittenMemory, cancel).AsTask().WaitAsync(ResponseMax, cancel);
        _frame.ResetWrittenCount();
        var response = await ReadAsync(stream, cancel).WaitAsync(ResponseMax, cancel);
        if (mayFail || response.AsSpan().StartsWith("200"u8)) return response;
        var isOld = response.AsSpan().SequenceEqual("500 unknown command"u8);
        throw ErrorOf(isOld ? "this version of the edge does not relay commands; upgrade it"u8 : response);
    }
}
