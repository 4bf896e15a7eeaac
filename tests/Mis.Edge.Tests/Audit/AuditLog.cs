using System.Text;
using Massif.Events;
using Massif.Get.Audit;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Audit;

/// <summary>Writes audit records, and reads them with the joiner, the parsers and the memory of parents.</summary>
internal sealed class AuditLog
{
    public const long Second = 1_000_000_000;

    private readonly EventMemory _earlier = new();
    private readonly EventDraft _draft = new();
    private readonly BatchBuilder _batch = new();

    public AuditJoiner<int> Joiner { get; } = new();

    public List<Event> Events { get; } = [];

    public long Now { get; set; }

    public static string Record(string type, string body, int serial = 7, int second = 0) =>
        $"type={type} msg=audit({1_796_119_200 + second}.250:{serial}): {body}";

    public static string Call(string values = "syscall=59 success=yes exit=0 items=0", int serial = 7, int second = 0) =>
        Record("SYSCALL", $"{values} ppid=900 pid=901 auid=1000 uid=33 exe=\"/usr/bin/cat\" key=(null)", serial, second);

    public static string Hex(string text) => Convert.ToHexString(Encoding.UTF8.GetBytes(text));

    /// <summary>Returns the three records of a command.</summary>
    public static string[] Command(string file, int serial = 7) =>
    [
        Call(serial: serial),
        Record("EXECVE", $"argc=2 a0=\"cat\" a1=\"{file}\"", serial),
        Record("PROCTITLE", $"proctitle={Hex($"cat\0{file}")}", serial),
    ];

    /// <summary>Returns the events of a whole log.</summary>
    public static List<Event> Read(params IEnumerable<string> lines)
    {
        var log = new AuditLog();
        foreach (var line in lines) log.Take(line);
        log.Pass(2 * Second);
        return log.Events;
    }

    public JoinResult Take(string line, bool isCut = false, int input = 0)
    {
        var message = Encoding.UTF8.GetBytes(line);
        var result = Joiner.Take(message, isCut, new(input), receipt: 0, Now);
        if (result == JoinResult.Passed) Parse(message, isCut);
        Pass(0);
        return result;
    }

    public void Pass(long nanoseconds)
    {
        Now += nanoseconds;
        while (Joiner.TryRelease(Now, out var joined)) Parse(joined.Text, joined.IsCut);
    }

    private void Parse(byte[] message, bool isCut)
    {
        const long Received = 1_800_000_000 * Second;
        var context = new ReceiveContext
        {
            Trusted = new(Received, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = Received,
            Earlier = _earlier,
        };
        ParserSet.Standard.Translator.Translate(message, context, _draft, isCut ? EventFlags.Truncated : EventFlags.None);
        _batch.Reset();
        Assert.True(_batch.TryAdd(_draft));
        Events.Add(new(_batch.Build()));
    }

    internal sealed class Event(byte[] batch)
    {
        public bool IsIncomplete => EventTags.NamesOf(View).Contains("incomplete");

        private EventView View => BatchReader.TryOpen(batch, out var events, out var why) ? events[0] : throw new InvalidDataException(why);

        public string this[string field] => ParserExample.ValueOf(View, field);

        public string Of(params string[] fields) => string.Join('|', fields.Select(field => this[field]));
    }
}
