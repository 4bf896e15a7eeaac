using System.Globalization;
using System.Text.Unicode;

namespace Massif.Get.Framing.Relp;

/// <summary>What an answer says.</summary>
public enum RelpAnswerKind : byte
{
    /// <summary>The messages are accepted. It may be sent only when their events are durable.</summary>
    Accepted,

    /// <summary>The session is open.</summary>
    Opened,

    /// <summary>The command is not supported.</summary>
    Unknown,

    /// <summary>The session is closed, as the sender wished.</summary>
    Closed,

    /// <summary>The session ends because of a mistake of the sender.</summary>
    Failed,

    /// <summary>An agent polls for commands. The receiver writes the response itself.</summary>
    Poll,
}

/// <summary>One answer, or the same answer to consecutive transactions.</summary>
/// <param name="Kind">What it says.</param>
/// <param name="First">Number of the first transaction; 0 for a hint, which answers none.</param>
/// <param name="Last">Number of the last transaction.</param>
/// <param name="Detail">For <see cref="RelpAnswerKind.Opened"/> the version, for <see cref="RelpAnswerKind.Failed"/> the fault.</param>
public readonly record struct RelpAnswer(RelpAnswerKind Kind, int First, int Last, byte Detail = 0)
{
    /// <summary>Most bytes of one answer.</summary>
    public const int BytesMax = 256;

    /// <summary>Gets the request of a <see cref="RelpAnswerKind.Poll"/>.</summary>
    public ReadOnlyMemory<byte> Request { get; init; }

    /// <summary>The hint that the receiver closes the session.</summary>
    public static ReadOnlySpan<byte> ServerClose => "0 serverclose 0\n"u8;

    /// <summary>Writes the answers that fit.</summary>
    /// <param name="destination">At least <see cref="BytesMax"/> bytes.</param>
    /// <param name="rest">The answer to the transactions that are left; null if there is none.</param>
    /// <returns>The number of bytes.</returns>
    public int Write(Span<byte> destination, out RelpAnswer? rest)
    {
        var (length, next) = (0, First);
        for (; next <= Last && destination.Length - length >= BytesMax; next++) length += WriteOne(destination[length..], next);
        rest = next <= Last ? this with { First = next } : null;
        return length;
    }

    /// <summary>Returns what a person should know about a fault.</summary>
    public static string Describe(RelpFault fault) => fault switch
    {
        RelpFault.Framing => "not a RELP frame",
        RelpFault.Oversize => "frame too long",
        RelpFault.NotOpen => "command before open",
        RelpFault.OpenAgain => "session is already open",
        RelpFault.Transaction => "transaction number out of order",
        RelpFault.NoVersion => "relp_version is not offered",
        RelpFault.NoSyslog => "command syslog is not offered",
        _ => "",
    };

    private int WriteOne(Span<byte> destination, int transaction)
    {
        if (Kind == RelpAnswerKind.Accepted) return Write(destination, transaction, "200 OK");
        if (Kind == RelpAnswerKind.Unknown) return Write(destination, transaction, "500 unknown command");
        if (Kind == RelpAnswerKind.Opened)
            return Write(destination, transaction, $"200 OK\nrelp_version={Detail}\nrelp_software=massif\ncommands=syslog");

        var isHint = transaction == 0;
        var reason = Kind == RelpAnswerKind.Closed ? "" : $"500 {Describe((RelpFault)Detail)}";
        var length = isHint ? 0 : Write(destination, transaction, reason);
        ServerClose.CopyTo(destination[length..]);
        return length + ServerClose.Length;
    }

    private static int Write(Span<byte> destination, int transaction, string data)
    {
        var space = data.Length > 0 ? " " : "";
        Utf8.TryWrite(destination, CultureInfo.InvariantCulture, $"{transaction} rsp {data.Length}{space}{data}\n", out var length);
        return length;
    }
}

/// <summary>Makes the answers of a RELP session from the bytes of the sender, in the order of its commands.</summary>
/// <param name="frameMax">Most bytes of data in a frame; the same as for <see cref="RelpFraming"/>.</param>
public sealed class RelpAnswers(int frameMax)
{
    /// <summary>Most answers of one call.</summary>
    public const int AnswersMax = 64;

    private readonly RelpReader _reader = new(frameMax);

    /// <summary>Gets why the session must end.</summary>
    public RelpFault Fault => _reader.Fault;

    /// <summary>Gets whether the session has ended; later bytes are ignored.</summary>
    public bool IsOver { get; private set; }

    /// <summary>Adds the answers to the next bytes, at most <see cref="AnswersMax"/>, and returns how many bytes were read.</summary>
    public int Read(ReadOnlySpan<byte> bytes, IList<RelpAnswer> answers)
    {
        var rest = bytes;
        var before = answers.Count;
        while (answers.Count - before < AnswersMax && _reader.Read(ref rest, out _) is not RelpStep.NeedMore and var step)
        {
            if (step != RelpStep.Data) Add(AnswerTo(step), answers, before);
        }

        return bytes.Length - rest.Length;
    }

    private RelpAnswer AnswerTo(RelpStep step)
    {
        var to = _reader.Transaction;
        IsOver |= step is RelpStep.Closed or RelpStep.Failed;
        return step switch
        {
            RelpStep.Message => new(RelpAnswerKind.Accepted, to, to),
            RelpStep.Opened => new(RelpAnswerKind.Opened, to, to, (byte)_reader.Version),
            RelpStep.Poll => new(RelpAnswerKind.Poll, to, to) { Request = _reader.Poll },
            RelpStep.Closed => new(RelpAnswerKind.Closed, to, to),
            RelpStep.Failed when Fault == RelpFault.Framing => new(RelpAnswerKind.Failed, 0, 0), // Its number cannot be trusted.
            RelpStep.Failed => new(RelpAnswerKind.Failed, to, to, (byte)Fault),
            _ => new(RelpAnswerKind.Unknown, to, to),
        };
    }

    private static void Add(RelpAnswer answer, IList<RelpAnswer> answers, int from)
    {
        var isSame = answer.Kind == RelpAnswerKind.Accepted && answers.Count > from
            && answers[^1].Kind == answer.Kind && answers[^1].Last + 1 == answer.First;
        if (isSame) answers[^1] = answers[^1] with { Last = answer.Last };
        else answers.Add(answer);
    }
}
