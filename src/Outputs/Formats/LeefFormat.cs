using System.Buffers;
using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>Log Event Extended Format of QRadar, version 2.0: a header between <c>|</c>, then <c>key=value</c> between tabs.</summary>
/// <remarks>
/// LEEF has no escapes. So a tab or line end in a value becomes <c>\t</c>, <c>\n</c> or <c>\r</c> as readable text, and a <c>|</c> in the
/// header becomes a space.
/// </remarks>
internal sealed class LeefFormat : IOutputFormat
{
    internal static readonly Escaping InHeader = new(('|', " "), ('\t', " "), ('\n', " "), ('\r', " "));
    internal static readonly Escaping InPairs = new(('\t', @"\t"), ('\n', @"\n"), ('\r', @"\r"));
    private static readonly byte[] Begin = Encoding.ASCII.GetBytes($"LEEF:2.0|{Scales.Product}|{Scales.Product}|{Scales.Version}|");

    /// <inheritdoc />
    public string MediaType => "text/plain";

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        destination.Write(Begin);
        Scales.WriteClass(destination, view);
        var idText = Descriptions.IdOf(id, stackalloc byte[Descriptions.EventIdBytesMax]);
        var pairs = BeginPairs(destination, view.Severity, idText, view.EventTime);
        pairs.Add("cat"u8, view, EventField.Category);
        pairs.Add("src"u8, view, EventField.SourceAddress);
        pairs.Add("srcPort"u8, view, EventField.SourcePort);
        pairs.Add("srcMAC"u8, view, EventField.SourceMac);
        pairs.Add("dst"u8, view, EventField.DestinationAddress);
        pairs.Add("dstPort"u8, view, EventField.DestinationPort);
        pairs.Add("dstMAC"u8, view, EventField.DestinationMac);
        pairs.Add("usrName"u8, view, EventField.UserName);
        // The keys below are our own: LEEF has none for these fields.
        pairs.Add("hostName"u8, view, EventField.Host);
        var isFinding = ProbeFinding.Is(view);
        if (isFinding) pairs.Add("processName"u8, ProbeFinding.ProgramUtf8);
        pairs.Add(isFinding ? "dstProcessName"u8 : "processName"u8, view, EventField.App);
        pairs.Add("applicationProtocol"u8, view, EventField.Protocol);
        pairs.Add("srcHostName"u8, view, EventField.SourceHost);
        pairs.Add("srcUsrName"u8, view, EventField.SourceUser);
        pairs.Add("dstHostName"u8, view, EventField.DestinationHost);
        pairs.Add("dstUsrName"u8, view, EventField.DestinationUser);
        if (view.Count > 1) pairs.Add("eventCount"u8, view.Count);
        if (view.HasTags) pairs.Add("tags"u8, view.Tags);
        pairs.Add("massifArrival"u8, Scales.Milliseconds(view.TimeObserved));
        pairs.Add("massifLateMs"u8, view, EventField.Late);
        if (OrderMark.Of(view) is { IsEmpty: false } mark) pairs.Add(OrderMark.ShortName, mark);
        pairs.Add("msg"u8, view, EventField.Message);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm)
    {
        BeginRecord(destination, alarm.RuleId);
        var pairs = BeginPairs(destination, Scales.SyslogOf(alarm.Severity), Descriptions.IdOf(alarm), alarm.Last);
        pairs.Add("cat"u8, "alarm"u8);
        if (Descriptions.IsWithdrawn(alarm)) pairs.Add("action"u8, Descriptions.WithdrawalOf(alarm));
        foreach (var (field, value) in alarm.Key)
        {
            if (field == "source.ip") pairs.Add("src"u8, value);
            if (field == "user.name") pairs.Add("usrName"u8, value);
            if (field == "host.name") pairs.Add("hostName"u8, value);
        }

        pairs.Add("eventCount"u8, alarm.Count);
        pairs.Add("msg"u8, Descriptions.TextOf(alarm));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        BeginRecord(destination, "change");
        var pairs = BeginPairs(destination, Scales.ChangeSeverity, Descriptions.IdOf(decision), Descriptions.TimeOf(decision));
        pairs.Add("cat"u8, "configuration"u8);
        pairs.Add("usrName"u8, decision.Operator);
        pairs.Add("msg"u8, Descriptions.TextOf(decision));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault)
    {
        BeginRecord(destination, "fault");
        BeginPairs(destination, Scales.FaultSeverity, fault.Id, fault.Time).Add("msg"u8, Descriptions.TextOf(fault));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap)
    {
        BeginRecord(destination, "gap");
        BeginPairs(destination, Scales.GapSeverity, gap.Id, gap.Time).Add("msg"u8, Descriptions.TextOf(gap));
    }

    private static void BeginRecord(IBufferWriter<byte> destination, string kind)
    {
        destination.Write(Begin);
        InHeader.Write(destination, kind);
    }

    private static Pairs BeginPairs(IBufferWriter<byte> destination, int syslogSeverity, string id, long time) =>
        BeginPairs(destination, syslogSeverity, Encoding.UTF8.GetBytes(id), time);

    private static Pairs BeginPairs(IBufferWriter<byte> destination, int syslogSeverity, scoped ReadOnlySpan<byte> id, long time)
    {
        destination.Write("|x09|"u8);
        var pairs = new Pairs(destination, (byte)'\t', InPairs);
        pairs.Add("massifId"u8, id);
        Span<byte> text = stackalloc byte[32];
        DateTime.UnixEpoch.AddTicks(time / 100)
            .TryFormat(text, out var length, "MMM dd yyyy HH:mm:ss.fff 'GMT'", CultureInfo.InvariantCulture);
        pairs.Add("devTime"u8, text[..length]);
        pairs.Add("devTimeFormat"u8, "MMM dd yyyy HH:mm:ss.SSS z"u8); // Java's SimpleDateFormat, as QRadar expects it.
        pairs.Add("sev"u8, Scales.TenOf(syslogSeverity));
        return pairs;
    }
}
