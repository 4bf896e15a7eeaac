using System.Buffers;
using System.Globalization;
using System.Text.Unicode;

namespace Massif.Get.Framing.Relp;

/// <summary>Writes what the sender of a RELP session says (specification of librelp, doc/relp.md).</summary>
public static class RelpCommand
{
    /// <summary>The transaction that opens a session. Messages follow from the next number on.</summary>
    public const int OpenTransaction = 1;

    /// <summary>The last number of a transaction; the next one is 1.</summary>
    public const int LastTransaction = RelpReader.LastTransaction;

    /// <summary>The name with which an agent opens a session.</summary>
    internal static ReadOnlySpan<byte> AgentSoftware => "massif-agent"u8;

    /// <summary>The command of a heartbeat.</summary>
    internal static ReadOnlySpan<byte> Heartbeat => "heartbeat"u8;

    /// <summary>The command with which an agent polls for signed commands.</summary>
    internal static ReadOnlySpan<byte> Poll => "commands"u8;

    /// <summary>The command of the hint that marks the next message.</summary>
    internal static ReadOnlySpan<byte> Mark => "mark"u8;

    /// <summary>Opens a session as an agent.</summary>
    public static void WriteOpen(IBufferWriter<byte> to) =>
        Write(to, OpenTransaction, "open"u8, "relp_version=0\nrelp_software=massif-agent\ncommands=syslog"u8);

    /// <summary>Sends one message.</summary>
    public static void WriteSyslog(IBufferWriter<byte> to, int transaction, ReadOnlySpan<byte> message) =>
        Write(to, transaction, "syslog"u8, message);

    /// <summary>
    /// Sends a heartbeat with the agent's name. It is a hint (transaction 0), which gets no response. Every version of Massif accepts
    /// hints, but other receivers may end the session.
    /// </summary>
    public static void WriteHeartbeat(IBufferWriter<byte> to, ReadOnlySpan<byte> agent) => Write(to, 0, Heartbeat, agent);

    /// <summary>Sends <c>VERSION BACKLOG</c> as a hint, which edges before release 0.3.0 ignore.</summary>
    public static void WriteStatus(IBufferWriter<byte> to, ReadOnlySpan<byte> status) => Write(to, 0, "status"u8, status);

    /// <summary>Writes the hint with which an agent states that its queue has no message older than some seconds.</summary>
    public static void WritePurged(IBufferWriter<byte> to, ReadOnlySpan<byte> seconds) => Write(to, 0, "purged"u8, seconds);

    /// <summary>Marks the next message with a hint. Only an edge that has granted the claim knows it.</summary>
    public static void WriteMark(IBufferWriter<byte> to, RelpMark mark)
    {
        Span<byte> hint = stackalloc byte[RelpMark.BytesMax];
        Utf8.TryWrite(hint, CultureInfo.InvariantCulture, $"{mark.Slot} {mark.Number}", out var length);
        Write(to, 0, Mark, hint[..length]);
    }

    /// <summary>Polls for signed commands. An edge of release 0.1.0 responds that it does not know this command.</summary>
    public static void WritePoll(IBufferWriter<byte> to, int transaction, ReadOnlySpan<byte> request) =>
        Write(to, transaction, Poll, request);

    /// <summary>Closes the session.</summary>
    public static void WriteClose(IBufferWriter<byte> to, int transaction) => Write(to, transaction, "close"u8, []);

    private static void Write(IBufferWriter<byte> to, int transaction, ReadOnlySpan<byte> command, ReadOnlySpan<byte> data)
    {
        Number(to, transaction);
        to.Write(" "u8);
        to.Write(command);
        to.Write(" "u8);
        Number(to, data.Length);
        if (!data.IsEmpty) to.Write(" "u8);
        to.Write(data);
        to.Write("\n"u8);
    }

    private static void Number(IBufferWriter<byte> to, int number)
    {
        Utf8.TryWrite(to.GetSpan(16), CultureInfo.InvariantCulture, $"{number}", out var length);
        to.Advance(length);
    }
}
