using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Outputs.Tests;

/// <summary>Events, alarms and changes for the tests of formats and destinations.</summary>
internal static class Samples
{
    public const long Received = 1_795_177_800_000_000_000; // 2026-11-20T12:30:00Z

    /// <summary>Gets a failed login as a real Debian host writes it.</summary>
    public const string FailedLogin = "<38>Nov 20 12:00:01 host1 sshd[42]: Failed password for root from 203.0.113.7 port 51022 ssh2";

    /// <summary>Gets a decision of an operator.</summary>
    public static PastDecision Change { get; } = new(
        3, DateTimeOffset.FromUnixTimeSeconds(1_795_177_800), DateTimeOffset.FromUnixTimeSeconds(1_795_177_799), "alice", "rules", 1,
        ["rules: ssh-bruteforce"]);

    /// <summary>Gets a fault of a node that is not proved yet.</summary>
    public static NodeFault Fault { get; } = new(Received, 1, "core4", "echo_equivocation", ["core2"], IsProved: false);

    /// <summary>Gets a part of an output that is missing.</summary>
    public static OutputGap Gap { get; } = new(17, 42, Received);

    /// <summary>Returns the batch that an edge makes of lines.</summary>
    public static byte[] Batch(params string[] lines) => Batch([.. lines.Select(Encoding.UTF8.GetBytes)]);

    /// <summary>Returns the batch that an edge makes of lines, which need not be UTF-8.</summary>
    public static byte[] Batch(IEnumerable<byte[]> lines)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        var context = new ReceiveContext
        {
            Trusted = new(Received, 100, TimeQuality.Sync, ClockStep: false),
            ReceivedWallNanoseconds = Received,
            PeerAddress = IpAddress.FromIPv4(0x7F000001),
            PeerPort = 4711,
            Transport = EventTransport.Tcp,
        };
        foreach (var line in lines)
        {
            EventTranslator.Standard.Translate(line, context, draft);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    /// <summary>Returns an alarm as a core raises it: five failed logins. With more of them, it is a later revision.</summary>
    public static Alarm Alarm(int logins = 5, IReadOnlyList<string>? key = null)
    {
        var rule = new RuleDefinition
        {
            Id = "ssh-bruteforce",
            Version = 1,
            Title = "Many failed logins | from one address",
            Description = "Look for a login that succeeded.\nRunbook: https://wiki.example.org/ssh",
            Severity = AlarmSeverity.High,
            Where = "event.outcome == failure",
            Key = key ?? ["source.ip"],
            Threshold = 5,
            WindowSeconds = 60,
            CloseSeconds = 60,
        };
        return Alarm(rule, [.. Enumerable.Repeat(FailedLogin, logins)]);
    }

    /// <summary>Returns the last alarm that a rule raises for lines.</summary>
    public static Alarm Alarm(RuleDefinition rule, params string[] lines)
    {
        var alarms = new Alarms();
        var engine = new CorrelationEngine(RuleSet.Of(rule)) { LatestTime = long.MaxValue };
        engine.OnBatch(new("edge1", 0, 7), 1, Batch(lines), alarms);
        return alarms.All[^1];
    }

    /// <summary>Returns what a format makes of lines.</summary>
    public static ImmutableArray<string> Format(IOutputFormat format, params string[] lines) =>
        [.. Records(format, lines).Select(record => Encoding.UTF8.GetString(record.Bytes.Span))];

    /// <summary>Returns lines as the records of a block, with the ids <c>edge1/7/1/0</c> and so on.</summary>
    public static IReadOnlyList<OutputRecord> Records(IOutputFormat format, params string[] lines) =>
        Records(format, [.. lines.Select(Encoding.UTF8.GetBytes)]);

    /// <summary>Returns lines as the records of a block; they need not be UTF-8.</summary>
    public static IReadOnlyList<OutputRecord> Records(IOutputFormat format, IEnumerable<byte[]> lines)
    {
        Assert.True(BatchReader.TryOpen(Batch(lines), out var batch, out var reason), reason);
        var records = new List<OutputRecord>();
        foreach (var view in batch)
        {
            var bytes = new ArrayBufferWriter<byte>();
            var id = new EventId("edge1", 7, 1, records.Count);
            format.Write(bytes, view, id);
            records.Add(new(new(id), view.EventTime, bytes.WrittenMemory) { Arrival = view.TimeObserved });
        }

        return records;
    }

    /// <summary>Returns the text of one record.</summary>
    public static string Text(Action<IBufferWriter<byte>> write)
    {
        var bytes = new ArrayBufferWriter<byte>();
        write(bytes);
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    private sealed class Alarms : ICorrelationOutput
    {
        public List<Alarm> All { get; } = [];

        public void OnAlarm(Alarm alarm) => All.Add(alarm);
    }
}
