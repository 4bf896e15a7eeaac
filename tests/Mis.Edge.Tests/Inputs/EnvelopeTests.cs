using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Kubernetes;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Agent;
using Massif.Mis.Edge.Tests.Inputs.Kubernetes;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>Inputs that read a stream split envelopes before they apply the size limit, and keep all other text.</summary>
public sealed class EnvelopeTests
{
    private const int Limit = 1024;
    private const string Audit = """{"eventSource":"s3","eventName":"a}\"{","eventTime":"t"}""";

    internal static readonly string[] Records = [.. Enumerable.Range(0, 5_000).Select(number => $"{Audit[..^1]},\"n\":{number}}}")];

    [Theory]
    [InlineData("""{"Records":[@,@]}""", "@", "@")]
    [InlineData("""{"records":[{"a":1},{"a":2}]}{"Records":[@]}""" + "\nline", """{"a":1}""", """{"a":2}""", "@", "line")]
    [InlineData("""{"kind":"EventList","metadata":{"a":"}"},"items":[@,@]}""", "@", "@")]
    [InlineData("""{"@odata.count":2,"value":[@,@],"@odata.nextLink":"x"}""", "@", "@")]
    [InlineData("[\r\n  @,\r\n  @\r\n]\r\nline", "@", "@", "line")]
    [InlineData("{\"Records\": [{\n  \"a\": 1\n}, @]}", "{\n  \"a\": 1\n}", "@")]
    [InlineData("""{"Records":[@],"user":"bob"}""", "@", "\"user\":\"bob\"}")]
    [InlineData("{\"Records\":[@,{\"a\":\"b\nline\n{\"c\":1}", "@", "{\"a\":\"b", "line", "{\"c\":1}")]
    [InlineData("{\"Records\":[@,{\"a\":1\n{\"Records\":[@]}", "@", "{\"a\":1", "@")]
    [InlineData("""{"records":[{"a":1}],"total":1}""", """{"records":[{"a":1}],"total":1}""")]
    [InlineData("{\"items\":[{\"a\":1}]}\n[{\"a\":1}]\n{\n[x]", """{"items":[{"a":1}]}""", """[{"a":1}]""", "{", "[x]")]
    public void A_log_is_split_alike_however_it_arrives(string log, params string[] messages)
    {
        var bytes = Encoding.UTF8.GetBytes(Expand(log));
        foreach (var step in new[] { 1, bytes.Length })
        {
            var (splitter, place, found) = (new LogSplitter(Limit, null, LineReader.WindowBytes), default(LogPlace), new List<string>());
            for (var length = step; length <= bytes.Length; length += step)
            {
                var end = length == bytes.Length ? FileEnd.Final : FileEnd.Open;
                for (; splitter.TryTake(bytes.AsMemory(0, length), place, end, out var part); place = part.Next)
                    if (!part.Message.IsEmpty) found.Add(Encoding.UTF8.GetString(part.Message.Span));
            }

            Assert.Equal(messages.Select(Expand), found);
        }

        static string Expand(string text) => text.Replace("@", Audit, StringComparison.Ordinal)
            .Replace($"{Audit}odata", "@odata", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("line", "", 5_000)]
    [InlineData("line", "<14>1 - web-1 trail - - - ", 5)]
    [InlineData("counted", "<14>Nov 14 22:13:20 web-1 trail[7]: ", 5_000)]
    [InlineData("relp", "<14>1 - web-1 trail - - - ", 5_000)]
    [InlineData("relp", "", 5)]
    public void Each_record_of_a_syslog_message_gets_its_header_and_its_own_limit(string protocol, string header, int count)
    {
        string[] records = [.. Records[..count], $"{{\"long\":\"{new string('x', 2 * Limit)}\"}}", Audit];
        var expected = records.Select(record => header + record).Append("<14>next")
            .Select(message => (message[..Math.Min(message.Length, Limit)], message.Length > Limit));
        Assert.Equal(expected, Frames(protocol, header + EnvelopeOf(records), "<14>next"));
        Assert.Equal([(header + Audit, false), (header + Audit, false)], Frames(protocol, header + EnvelopeOf([Audit, Audit])));
    }

    [Fact]
    public void An_envelope_at_the_end_of_a_line_does_not_multiply_the_line()
    {
        var line = $"<14>Nov 14 22:13:20 web-1 sshd[7]: Invalid user x: {EnvelopeOf([Audit, Audit])}";
        Assert.Equal([(line, false)], Frames("line", line));
    }

    [Fact]
    public void A_datagram_is_split_at_an_agent_as_at_an_edge()
    {
        using var both = new AgentAndEdge();
        var datagram = new EdgeInput(EdgeInputKind.Datagram, Bytes: Encoding.UTF8.GetBytes(EnvelopeOf(Records[..2])));
        both.TakeAtEdge(datagram);
        both.Take(datagram);
        var lines = both.Deliver().Select(one => one.GetProperty("event.original").GetString()!).Where(line => line.StartsWith('{'));
        Assert.Equal([.. Records[..2], .. Records[..2]], lines);
    }

    [Fact]
    public async Task A_file_is_continued_inside_its_envelope_after_a_restart_and_after_a_crash()
    {
        using var home = new TemporaryDirectory();
        var (sink, text) = (new MessageSink(), EnvelopeOf(Records));
        var options = new FilesOptions("logs") { Paths = [new(home["trail.json"])] };
        var saved = "";
        foreach (var count in new[] { 1_000, 3_000, Records.Length })
        {
            var length = count < Records.Length ? text.IndexOf(Records[count], StringComparison.Ordinal) + 30 : text.Length;
            File.AppendAllText(home["trail.json"], text[(count == 1_000 ? 0 : (int)new FileInfo(home["trail.json"]).Length)..length]);
            await using (new RunningInput(options, sink, home["state"])) await sink.WaitAsync(count);
            if (saved.Length == 0) saved = File.ReadAllText(home["state/position"]);
            File.WriteAllText(home["state/position"], saved); // A crash has cost every later position.
        }

        Assert.Equal(Records, sink.Texts);
        Assert.Equal(2_000, sink.Repeats);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_short_envelope_of_a_pod_gives_an_event_for_each_record(bool isDocker)
    {
        await using var pods = new PodFixture();
        using var both = new AgentAndEdge();
        var facts = pods.Options().FactsOf(new("shop", "web", "u", "app"), pod: null);
        both.Read(PodLines(EnvelopeOf(Records[..2]), isDocker).TrimEnd(), facts);
        var events = both.Deliver().Where(one => one.TryGetProperty("container.name", out _));
        Assert.Equal(Records[..2], events.Select(one => one.GetProperty("message").GetString()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_long_envelope_of_a_pod_is_split_and_no_crash_repeats_a_record(bool isDocker)
    {
        await using var pods = new PodFixture();
        pods.Append("0.log", PodLines("first", isDocker));
        await using (pods.Start()) await pods.Sink.WaitAsync(1);
        pods.Sink.KeepPositionsUnsaved();
        pods.Append("0.log", PodLines(EnvelopeOf(Records), isDocker));
        await using (pods.Start()) await pods.Sink.WaitAsync(1 + Records.Length);
        pods.Append("0.log", PodFixture.Cri("last"));
        await using (pods.Start()) await pods.Sink.SeeAsync(PodFixture.Cri("last").TrimEnd());
        Assert.Equal(Records.Append("last"), (await pods.LinesAsync(0)).Skip(1));
        Assert.Equal(Records.Length, pods.Sink.Repeats);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_envelope_of_a_pod_above_its_own_limit_ends_with_a_cut_record(bool isDocker)
    {
        await using var pods = new PodFixture();
        pods.Append("0.log", PodLines(EnvelopeOf([.. Enumerable.Repeat(Audit, 60_000)]), isDocker) + PodFixture.Cri("last"));
        await using (pods.Start()) await pods.Sink.SeeAsync(PodFixture.Cri("last").TrimEnd());
        var lines = await pods.LinesAsync(0);
        Assert.InRange(lines.Length, 8_000, 20_000);
        Assert.Equal([Audit], lines[..^2].Distinct());
        Assert.Equal(new MessageOptions().BytesMax + 1, pods.Sink.Messages[^2].Bytes.Length);
    }

    internal static string EnvelopeOf(string[] records) => $"{{\"Records\":[{string.Join(',', records)}]}}";

    /// <summary>Returns a line as a container runtime writes it, in parts of 16 KiB.</summary>
    private static string PodLines(string text, bool isDocker) => string.Concat($"{text}\n".Chunk(16 * 1024).Select(part => isDocker
        ? $"{{\"log\":{JsonSerializer.Serialize(new string(part))},\"stream\":\"stdout\",\"time\":\"{PodFixture.Time}\"}}\n"
        : $"{PodFixture.Time} stdout {(part[^1] == '\n' ? 'F' : 'P')} {new string(part).TrimEnd('\n')}\n"));

    private static List<(string Text, bool IsCut)> Frames(string protocol, params string[] messages)
    {
        var stream = new ArrayBufferWriter<byte>();
        if (protocol == "relp") stream.Write("1 open 30 relp_version=0\ncommands=syslog\n"u8);
        foreach (var (index, message) in messages.Index())
        {
            if (protocol == "relp") RelpCommand.WriteSyslog(stream, index + 2, Encoding.UTF8.GetBytes(message));
            else stream.Write(Encoding.UTF8.GetBytes(protocol == "line" ? $"{message}\n" : $"{message.Length} {message}"));
        }

        IMessageFraming framing = protocol == "relp" ? new RelpFraming(SyslogFraming.CountMax, Limit) : new SyslogFraming(Limit, false);
        var frames = new List<(string, bool)>();
        foreach (var chunk in stream.WrittenSpan.ToArray().Chunk(333))
        {
            framing.Push(chunk);
            while (framing.TryRead(out var frame))
                frames.Add((Encoding.UTF8.GetString(frame.Bytes), frame.Flags.HasFlag(EventFlags.Truncated)));
            Assert.InRange(framing.BufferedBytes, 0, 2 * Limit);
        }

        return frames;
    }
}
