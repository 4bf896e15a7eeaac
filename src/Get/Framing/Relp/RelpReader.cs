using System.Globalization;
using Massif.Events;

namespace Massif.Get.Framing.Relp;

/// <summary>Why a RELP session had to end.</summary>
public enum RelpFault : byte
{
    /// <summary>It need not end.</summary>
    None,

    /// <summary>The bytes are no RELP frame, or one without its trailer.</summary>
    Framing,

    /// <summary>A frame is announced that is longer than allowed.</summary>
    Oversize,

    /// <summary>A command came before the session was open.</summary>
    NotOpen,

    /// <summary>The session was opened twice.</summary>
    OpenAgain,

    /// <summary>The number of a transaction is not above that of the one before.</summary>
    Transaction,

    /// <summary>The sender did not offer a version of the protocol.</summary>
    NoVersion,

    /// <summary>The sender did not offer the command "syslog".</summary>
    NoSyslog,
}

/// <summary>What a <see cref="RelpReader"/> has found.</summary>
internal enum RelpStep : byte
{
    /// <summary>All bytes are read; more are needed.</summary>
    NeedMore,

    /// <summary>Bytes of a syslog message.</summary>
    Data,

    /// <summary>A syslog message is complete.</summary>
    Message,

    /// <summary>The session is open.</summary>
    Opened,

    /// <summary>The sender has closed the session; later bytes are ignored.</summary>
    Closed,

    /// <summary>An agent polls for commands; see <see cref="RelpReader.Poll"/>.</summary>
    Poll,

    /// <summary>A command that is not supported. The session goes on.</summary>
    Unknown,

    /// <summary>The session must end; see <see cref="RelpReader.Fault"/>. Later bytes are ignored.</summary>
    Failed,
}

/// <summary>
/// Reads what a sender says in a RELP session (specification of librelp, doc/relp.md):
/// <c>TXNR SP COMMAND SP DATALEN [SP DATA] LF</c>. It keeps no data of messages.
/// </summary>
/// <param name="limit">Most bytes of data in a frame. A longer one is refused when it is announced.</param>
internal sealed class RelpReader(int limit)
{
    /// <summary>The last number of a transaction; the next one is 1.</summary>
    public const int LastTransaction = 999_999_999;

    private const int DigitsMax = 9;
    private const int CommandMax = 32;
    private const int OffersMax = 4096;
    private const int PollMax = 4096;
    private const int StatusMax = 64;
    private const int AgentNameMax = 255; // As for host names in RFC 5424.

    private readonly byte[] _command = new byte[CommandMax];
    private readonly byte[] _markHint = new byte[RelpMark.BytesMax];
    private RelpMark _nextMark;
    private byte[]? _offers;
    private byte[]? _agentName; // While the first heartbeat is being read.
    private byte[]? _status;
    private Part _part;
    private int _count; // Characters of the present part.
    private int _commandLength;
    private int _transaction;
    private int _length;
    private bool _isOpen;
    private bool _isOver;

    private enum Part : byte
    {
        Transaction,
        Command,
        Length,
        Data,
        Trailer,
    }

    /// <summary>Gets the number of the last complete transaction.</summary>
    public int Transaction { get; private set; }

    /// <summary>Gets why the session must end.</summary>
    public RelpFault Fault { get; private set; }

    /// <summary>Gets the version of the protocol that both sides know, 0 or 1.</summary>
    public int Version { get; private set; }

    /// <summary>Gets whether the sender is an agent of Massif.</summary>
    public bool IsAgent { get; private set; }

    /// <summary>Gets the name in the first heartbeat of an agent, with control characters escaped; null before that.</summary>
    public string? AgentName { get; private set; }

    /// <summary>Gets the data of the last status hint of an agent; null before that.</summary>
    public string? AgentStatus { get; private set; }

    /// <summary>Gets the seconds in the last <c>purged</c> hint of an agent; null before that.</summary>
    public int? PurgedSeconds { get; private set; }

    /// <summary>Gets the number of heartbeats so far.</summary>
    public long Heartbeats { get; private set; }

    /// <summary>Gets the data of the poll that was just read; null if it had none, or too much.</summary>
    public byte[]? Poll { get; private set; }

    /// <summary>Gets the mark of the message that was just completed.</summary>
    public RelpMark Mark { get; private set; }

    private bool IsMark => _transaction == 0 && IsAgent && _length <= RelpMark.BytesMax && Command.SequenceEqual(RelpCommand.Mark);

    private bool IsPoll => IsAgent && Command.SequenceEqual(RelpCommand.Poll);

    private bool IsHeartbeat => IsAgent && _transaction == 0 && Command.SequenceEqual(RelpCommand.Heartbeat);

    private ReadOnlySpan<byte> Command => _command.AsSpan(0, _commandLength);

    /// <summary>Reads up to the next step and removes the bytes that were read.</summary>
    /// <param name="bytes">The bytes that follow those of the last call.</param>
    /// <param name="data">For <see cref="RelpStep.Data"/>, the bytes of the message.</param>
    public RelpStep Read(ref ReadOnlySpan<byte> bytes, out ReadOnlySpan<byte> data)
    {
        data = default;
        while (!bytes.IsEmpty && !_isOver)
        {
            if (_part == Part.Data)
            {
                data = bytes[..Math.Min(_length - _count, bytes.Length)];
                bytes = bytes[data.Length..];
                TakeData(data);
                if (IsSyslog) return RelpStep.Data;
                continue;
            }

            var next = bytes[0];
            bytes = bytes[1..];
            var hasNoData = _part == Part.Length && _length == 0 && _count > 0 && !char.IsAsciiDigit((char)next);
            var step = hasNoData || _part == Part.Trailer ? EndFrame(next) : TakeHeader(next);
            if (step != RelpStep.NeedMore) return step;
        }

        bytes = default;
        return RelpStep.NeedMore;
    }

    private bool IsSyslog => Command.SequenceEqual("syslog"u8);

    private void TakeData(ReadOnlySpan<byte> data)
    {
        if (_offers is not null && Command.SequenceEqual("open"u8)) data.CopyTo(_offers.AsSpan(_count));
        if (_agentName is not null) data.CopyTo(_agentName.AsSpan(_count));
        if (_status is not null) data.CopyTo(_status.AsSpan(_count));
        if (Poll is not null) data.CopyTo(Poll.AsSpan(_count));
        if (IsMark) data.CopyTo(_markHint.AsSpan(_count));
        _count += data.Length;
        if (_count == _length) _part = Part.Trailer;
    }

    private RelpStep TakeHeader(byte next)
    {
        var isDigit = char.IsAsciiDigit((char)next);
        switch (_part)
        {
            case Part.Transaction when isDigit && _count < DigitsMax:
                _transaction = (10 * _transaction) + next - '0';
                _count++;
                return RelpStep.NeedMore;
            case Part.Transaction when next == ' ' && _count > 0:
                (_part, _commandLength, Poll) = (Part.Command, 0, null);
                return RelpStep.NeedMore;
            case Part.Command when char.IsAsciiLetter((char)next) && _commandLength < CommandMax:
                _command[_commandLength++] = next;
                return RelpStep.NeedMore;
            case Part.Command when next == ' ' && _commandLength > 0:
                (_part, _count, _length) = (Part.Length, 0, 0);
                return RelpStep.NeedMore;
            case Part.Length when isDigit && _count < DigitsMax:
                _length = (10 * _length) + next - '0';
                _count++;
                return RelpStep.NeedMore;
            case Part.Length when next == ' ' && _count > 0:
                return BeginData();
            default:
                return Fail(RelpFault.Framing);
        }
    }

    /// <summary>Decides before the data comes, so that no memory is needed for what will be refused.</summary>
    private RelpStep BeginData()
    {
        if (Refusal() is not RelpFault.None and var fault) return Fail(fault);
        var isOpen = Command.SequenceEqual("open"u8);
        if (_length > (isOpen ? OffersMax : limit)) return Fail(RelpFault.Oversize);
        if (isOpen) _offers = new byte[_length];
        if (IsHeartbeat && AgentName is null && _length <= AgentNameMax) _agentName = new byte[_length];
        if (IsAgent && _length <= StatusMax && (Command.SequenceEqual("status"u8) || IsPurged)) _status = new byte[_length];
        if (IsPoll && _length <= PollMax) Poll = new byte[_length];
        (_part, _count) = (Part.Data, 0);
        return RelpStep.NeedMore;
    }

    private RelpFault Refusal()
    {
        if (_transaction == 0) return RelpFault.None; // A hint, which gets no answer.
        if (_transaction <= Transaction && Transaction != LastTransaction) return RelpFault.Transaction;
        var opens = Command.SequenceEqual("open"u8);
        return opens == _isOpen ? (opens ? RelpFault.OpenAgain : RelpFault.NotOpen) : RelpFault.None;
    }

    private RelpStep EndFrame(byte trailer)
    {
        if (trailer != '\n') return Fail(RelpFault.Framing);
        if (Refusal() is not RelpFault.None and var fault) return Fail(fault);
        if (IsHeartbeat) EndHeartbeat();
        if (IsMark) _nextMark = RelpMark.Parse(_markHint.AsSpan(0, _length));
        if (_status is not null) EndStatus(_status);
        var isHint = _transaction == 0;
        if (!isHint) Transaction = _transaction;
        (_part, _count, _transaction) = (Part.Transaction, 0, 0);
        if (isHint) return RelpStep.NeedMore;
        (Mark, _nextMark) = (_nextMark, default);
        if (IsSyslog) return RelpStep.Message;
        if (Command.SequenceEqual("open"u8)) return Open();
        if (IsPoll) return RelpStep.Poll;
        if (!Command.SequenceEqual("close"u8)) return RelpStep.Unknown;
        _isOver = true;
        return RelpStep.Closed;
    }

    private bool IsPurged => Command.SequenceEqual("purged"u8);

    private void EndStatus(byte[] status)
    {
        if (!IsPurged) AgentStatus = EventText.Printable(status);
        else PurgedSeconds = int.TryParse(status, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) ? seconds : null;
        _status = null;
    }

    private void EndHeartbeat()
    {
        Heartbeats++;
        if (_agentName is not null) AgentName = EventText.Printable(_agentName);
        _agentName = null;
    }

    private RelpStep Open()
    {
        var offers = RelpOffers.Read(_offers);
        _offers = null;
        if (offers.Version is not { } version) return Fail(RelpFault.NoVersion);
        if (!offers.HasSyslog) return Fail(RelpFault.NoSyslog);
        (_isOpen, Version, IsAgent) = (true, Math.Min(version, 1), offers.IsAgent);
        return RelpStep.Opened;
    }

    private RelpStep Fail(RelpFault fault)
    {
        if (_part != Part.Transaction) Transaction = _transaction; // For the answer.
        (_isOver, Fault) = (true, fault);
        return RelpStep.Failed;
    }
}
