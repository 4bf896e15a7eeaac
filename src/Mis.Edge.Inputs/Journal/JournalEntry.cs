using System.Buffers.Text;
using System.Text;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>An entry of the journal.</summary>
/// <param name="fields">Its fields; see systemd.journal-fields(7).</param>
internal sealed class JournalEntry(IReadOnlyDictionary<string, byte[]> fields)
{
    private const int NanosecondsPerMicrosecond = 1000;

    /// <summary>The fields that are used. The cursor and the time are always there.</summary>
    public const string Fields =
        "MESSAGE,PRIORITY,SYSLOG_FACILITY,SYSLOG_IDENTIFIER,SYSLOG_PID,_COMM,_HOSTNAME,_PID,_SOURCE_REALTIME_TIMESTAMP,_SYSTEMD_UNIT,_UID,"
        + "_AUDIT_ID";

    /// <summary>Gets its place in the journal.</summary>
    public string Cursor => Encoding.ASCII.GetString(Of("__CURSOR"));

    /// <summary>Gets the message, as the program wrote it. An audit record gets back the stamp that links it to its event.</summary>
    public byte[] Message
    {
        get
        {
            var message = Of("MESSAGE");
            if (Number("_AUDIT_ID", uint.MaxValue) is not { } serial) return message;
            if (Number("_SOURCE_REALTIME_TIMESTAMP", long.MaxValue) is not { } time) return message;
            var type = message.AsSpan().IndexOf((byte)' ') is >= 0 and var space ? space : message.Length;
            var stamp = FormattableString.Invariant($" msg=audit({time / 1_000_000}.{time / 1_000 % 1_000:000}:{serial}):");
            return [.. "type="u8, .. message[..type], .. Encoding.ASCII.GetBytes(stamp), .. message[type..]];
        }
    }

    /// <summary>
    /// Gets what the journal knows of the message. The host, the process, the unit and the user come from the system. The program names
    /// itself, as with syslog.
    /// </summary>
    public MessageFacts Facts => new()
    {
        Host = Of("_HOSTNAME"),
        App = Of("SYSLOG_IDENTIFIER", "_COMM"),
        ProcId = Of("_PID", "SYSLOG_PID"),
        Time = Number("_SOURCE_REALTIME_TIMESTAMP", long.MaxValue / NanosecondsPerMicrosecond) is { } source
            ? source * NanosecondsPerMicrosecond
            : Number("__REALTIME_TIMESTAMP", long.MaxValue / NanosecondsPerMicrosecond) * NanosecondsPerMicrosecond,
        Facility = (int?)Number("SYSLOG_FACILITY", 23),
        Severity = (int?)Number("PRIORITY", 7),
        Origin = Of("_SYSTEMD_UNIT") is var unit && unit.AsSpan().EndsWith(".service"u8) ? unit : [], // A scope is one session.
        Labels = [.. Label("unit", "_SYSTEMD_UNIT"), .. Label("uid", "_UID")],
    };

    private byte[] Of(string name, string other = "") => fields.GetValueOrDefault(name) ?? fields.GetValueOrDefault(other) ?? [];

    private long? Number(string name, long max)
    {
        var text = Of(name);
        return Utf8Parser.TryParse(text, out long value, out var read) && read == text.Length && value >= 0 && value <= max ? value : null;
    }

    private MessageLabel[] Label(string name, string field) =>
        Of(field) is { Length: > 0 } value ? [new(Encoding.ASCII.GetBytes(name), value)] : [];
}
