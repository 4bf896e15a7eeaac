using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>ArcSight Common Event Format, version 0: seven fields between <c>|</c>, then <c>key=value</c> between spaces.</summary>
/// <remarks>
/// The id is in <c>cs1</c>, because <c>externalId</c> has at most 40 characters. Fields without a key in CEF's dictionary are left out.
/// </remarks>
internal sealed class CefFormat : IOutputFormat
{
    /// <summary>The escaping of header fields, where a line break has no escape sequence and = has no meaning.</summary>
    internal static readonly Escaping InHeader = new(('|', @"\|"), ('\\', @"\\"), ('\n', " "), ('\r', " "), ('\t', " "));

    /// <summary>The escaping of extension values.</summary>
    internal static readonly Escaping InPairs = new(('=', @"\="), ('\\', @"\\"), ('\n', @"\n"), ('\r', @"\r"), ('\t', "\t"));

    private static readonly byte[] Begin = Encoding.ASCII.GetBytes($"CEF:0|{Scales.Product}|{Scales.Product}|{Scales.Version}|");

    /// <inheritdoc />
    public string MediaType => "text/plain";

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        destination.Write(Begin);
        Scales.WriteClass(destination, view);
        destination.Write("|"u8);
        Scales.WriteClass(destination, view);
        var idText = Descriptions.IdOf(id, stackalloc byte[Descriptions.EventIdBytesMax]);
        var pairs = BeginPairs(destination, view.Severity, idText, view.EventTime);
        pairs.Add("deviceCustomDate1"u8, Scales.Milliseconds(view.TimeObserved));
        pairs.Add("deviceCustomDate1Label"u8, "massifArrival"u8);
        if (view.Count > 1) pairs.Add("cnt"u8, view.Count);
        if (view.TimeFirst is { } first) pairs.Add("start"u8, Scales.Milliseconds(first));
        if ((view.TimeLast ?? view.Time) is not null) pairs.Add("end"u8, Scales.Milliseconds(view.TimeLast ?? view.EventTime));
        pairs.Add("cat"u8, view, EventField.Category);
        pairs.Add("outcome"u8, view, EventField.Outcome);
        pairs.Add("dvchost"u8, view, EventField.Host);
        var isFinding = ProbeFinding.Is(view);
        if (isFinding) pairs.Add("deviceProcessName"u8, ProbeFinding.ProgramUtf8);
        pairs.Add(isFinding ? "dproc"u8 : "deviceProcessName"u8, view, EventField.App);
        pairs.Add("app"u8, view, EventField.Protocol);
        AddAddress(ref pairs, view, EventField.SourceAddress);
        pairs.Add("spt"u8, view, EventField.SourcePort);
        pairs.Add("shost"u8, view, EventField.SourceHost);
        pairs.Add("suser"u8, view, EventField.SourceUser);
        pairs.Add("smac"u8, view, EventField.SourceMac);
        AddAddress(ref pairs, view, EventField.DestinationAddress);
        pairs.Add("dpt"u8, view, EventField.DestinationPort);
        pairs.Add("dhost"u8, view, EventField.DestinationHost);
        pairs.Add("duser"u8, view, view.Has(EventField.DestinationUser) ? EventField.DestinationUser : EventField.UserName);
        pairs.Add("dmac"u8, view, EventField.DestinationMac);
        if (view.HasTags)
        {
            pairs.Add("cs2"u8, view.Tags);
            pairs.Add("cs2Label"u8, "tags"u8);
        }

        if (view.Has(EventField.Late))
        {
            pairs.Add("cn1"u8, view, EventField.Late);
            pairs.Add("cn1Label"u8, "massifLateMs"u8);
        }

        if (OrderMark.Of(view) is { IsEmpty: false } mark)
        {
            pairs.Add("cs3"u8, mark);
            pairs.Add("cs3Label"u8, OrderMark.ShortName);
        }

        pairs.Add("msg"u8, view, EventField.Message);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm)
    {
        BeginRecord(destination, alarm.RuleId, alarm.Title);
        var pairs = BeginPairs(destination, Scales.SyslogOf(alarm.Severity), Descriptions.IdOf(alarm), alarm.Last);
        pairs.Add("cnt"u8, alarm.Count);
        pairs.Add("start"u8, Scales.Milliseconds(alarm.First));
        pairs.Add("end"u8, Scales.Milliseconds(alarm.Last));
        pairs.Add("cat"u8, "alarm"u8);
        if (Descriptions.IsWithdrawn(alarm)) pairs.Add("act"u8, Descriptions.WithdrawalOf(alarm));
        foreach (var (field, value) in alarm.Key)
        {
            if (field == "source.ip" && IpAddress.TryParse(value, out var source)) AddAddress(ref pairs, EventField.SourceAddress, source);
            if (field == "user.name") pairs.Add("duser"u8, value);
            if (field == "host.name") pairs.Add("dvchost"u8, value);
        }

        pairs.Add("msg"u8, Descriptions.TextOf(alarm));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        BeginRecord(destination, "change", $"{decision.Kind} changed");
        var pairs = BeginPairs(destination, Scales.ChangeSeverity, Descriptions.IdOf(decision), Descriptions.TimeOf(decision));
        pairs.Add("cat"u8, "configuration"u8);
        pairs.Add("suser"u8, decision.Operator);
        pairs.Add("msg"u8, Descriptions.TextOf(decision));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault)
    {
        BeginRecord(destination, "fault", "a node is faulty");
        BeginPairs(destination, Scales.FaultSeverity, fault.Id, fault.Time).Add("msg"u8, Descriptions.TextOf(fault));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap)
    {
        BeginRecord(destination, "gap", "entries are missing");
        BeginPairs(destination, Scales.GapSeverity, gap.Id, gap.Time).Add("msg"u8, Descriptions.TextOf(gap));
    }

    private static void BeginRecord(IBufferWriter<byte> destination, string kind, string name)
    {
        destination.Write(Begin);
        InHeader.Write(destination, kind);
        destination.Write("|"u8);
        InHeader.Write(destination, name);
    }

    private static Pairs BeginPairs(IBufferWriter<byte> destination, int syslogSeverity, string id, long received) =>
        BeginPairs(destination, syslogSeverity, Encoding.UTF8.GetBytes(id), received);

    private static Pairs BeginPairs(IBufferWriter<byte> destination, int syslogSeverity, scoped ReadOnlySpan<byte> id, long received)
    {
        destination.Write("|"u8);
        destination.Write(Digits(Scales.TenOf(syslogSeverity)));
        destination.Write("|"u8);
        var pairs = new Pairs(destination, (byte)' ', InPairs);
        pairs.Add("cs1"u8, id);
        pairs.Add("cs1Label"u8, "massifId"u8);
        pairs.Add("rt"u8, Scales.Milliseconds(received));
        return pairs;
    }

    private static ReadOnlySpan<byte> Digits(int ten) => ten == 10 ? "10"u8 : "0123456789"u8.Slice(ten, 1);

    private static void AddAddress(ref Pairs pairs, in EventView view, EventField field)
    {
        if (view.TryGetAddress(field, out var address)) AddAddress(ref pairs, field, address);
    }

    // In CEF version 0 only IPv4 fits into src and dst. The dictionary has c6a2 and c6a3 for IPv6, with these labels.
    private static void AddAddress(ref Pairs pairs, EventField field, IpAddress address)
    {
        Span<byte> text = stackalloc byte[IpAddress.TextLengthMax];
        address.TryFormat(text, out var length);
        var isSource = field == EventField.SourceAddress;
        if (address.IsIPv4)
        {
            pairs.Add(isSource ? "src"u8 : "dst"u8, text[..length]);
            return;
        }

        pairs.Add(isSource ? "c6a2"u8 : "c6a3"u8, text[..length]);
        pairs.Add(isSource ? "c6a2Label"u8 : "c6a3Label"u8, isSource ? "Source IPv6 Address"u8 : "Destination IPv6 Address"u8);
    }
}
