using System.Text;
using System.Text.Json;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Parsers;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary><c>multiline</c> applies to the text inside container wrappers, for each stream.</summary>
public sealed class ContainerMultilineTests : IDisposable
{
    private const string Time = "2026-12-01T10:00:00.000000000Z";

    private static readonly LineRule Indent = new(Starts: null);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-multiline-").FullName;
    private readonly MessageSink _sink = new();
    private readonly ForwardTime _time = new();

    private string Log => Path.Combine(_directory, "0.log");

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, null)]
    [InlineData(false, "[0-9]{4}-")] // It also matches the time in the wrapper.
    [InlineData(true, "[0-9]{4}-<")]
    [InlineData(false, @"\S+ \S+ [FP] 20")]
    [InlineData(true, """\{"log":"20""")]
    public void Interleaved_streams_are_joined_wherever_reading_resumes(bool isDocker, string? starts)
    {
        var bytes = Wrap(
            isDocker, "stdout F 2026-<a", "stderr F \torphan", "stderr F \ttoo", "stdout P \tb", "stderr P 20", "stdout F c", "stdout F ",
            "stderr F 26-<x", "stdout F \td", "stdout F ", "stdout F 2026-<e", "stderr F  y");
        var rule = starts is null ? Indent : LineRule.Of(starts)!;
        for (var stop = 0; stop <= bytes.Length; stop++)
            Assert.Equal(["2026-<a\n\tbc\n\n\td", "\torphan\n\ttoo", "2026-<x\n y", "2026-<e"], Split(bytes, rule, stop).Select(TextOf));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stream_without_first_lines_is_split_at_the_limit_and_loses_nothing(bool isDocker)
    {
        var lines = Enumerable.Range(0, 1_000).Select(number => $"line {number}").ToList();
        var messages = Split(Wrap(isDocker, [.. lines.Select(line => $"stdout F {line}")]), LineRule.Of("never")!);
        Assert.All(messages.SkipLast(1), message => Assert.InRange(message.Length, 480, 500));
        Assert.Equal(lines, messages.SelectMany(message => TextOf(message).Split('\n')));
    }

    [Fact]
    public void A_plain_line_does_not_swallow_container_lines() => Assert.Equal(
        ["broken", "A\nb"], Split([.. "broken\n"u8, .. Wrap(false, "stdout F A", "stdout F b")], LineRule.Of("A")!).Select(TextOf));

    [Fact]
    public async Task A_restart_and_a_rotation_neither_lose_nor_repeat_a_line()
    {
        Append("stdout F a", "stderr F x", "stdout F  b", "stderr P  y", "stdout F c");
        await using (Start()) await _sink.WaitAsync(1);
        Append("stderr F z", "stdout F  d");
        File.Move(Log, Log + ".1");
        Append("stdout F e", "stdout F  f");
        await using var input = Start();
        await AdvanceUntilAsync(4);
        Assert.Equal(["a\n b", "c\n d", "e\n f", "x\n yz"], _sink.Texts.Select(TextOf).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("stderr F x", true)]
    [InlineData("stderr P x", false)]
    public void A_quiet_stream_holds_back_a_busy_one_only_inside_a_line(string line, bool isComplete)
    {
        var (splitter, bytes) = (new LogSplitter(500, Indent, 4_096), Wrap(false, line, "stdout F a", "stdout F b"));
        Assert.False(splitter.TryTake(bytes, default, FileEnd.Open, out _));
        Assert.Equal(isComplete, splitter.TryTake(bytes, default, FileEnd.StreamQuiet, out _));
    }

    [Fact]
    public async Task A_partial_continuation_without_a_rest_is_not_held_back_forever()
    {
        Append("stdout F a", "stdout P  b", "stderr F x");
        await using var input = Start();
        await AdvanceUntilAsync(3);
        Assert.Equal([$"{Time} stdout F a", $"{Time} stdout P  b", $"{Time} stderr F x"], _sink.Texts);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private static string TextOf(string message) => new ParsedLine(message, "shop")["message"];

    private static byte[] Wrap(bool isDocker, params string[] lines) => Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => isDocker
        ? JsonSerializer.Serialize(new { log = line[9..] + (line[7] == 'F' ? "\n" : ""), stream = line[..6], time = Time }) + "\n"
        : $"{Time} {line}\n")));

    // Each part has a new splitter, as after a crash: only the place is kept.
    private static List<string> Split(byte[] bytes, LineRule rule, int stop = 0)
    {
        var (messages, place) = (new List<string>(), default(LogPlace));
        foreach (var (length, end) in new[] { (stop, FileEnd.Open), (bytes.Length, FileEnd.Quiet) })
        {
            while (new LogSplitter(500, rule, 4_096).TryTake(bytes.AsMemory(0, length), place, end, out var part))
            {
                if (!part.Message.IsEmpty) messages.Add(Encoding.UTF8.GetString(part.Message.Span));
                place = part.Next;
            }
        }

        return messages;
    }

    private Task AdvanceUntilAsync(int messages) => Wait.UntilAsync(() =>
    {
        _time.Forward(TimeSpan.FromSeconds(10));
        return _sink.Messages.Count >= messages;
    });

    private void Append(params string[] lines) => File.AppendAllBytes(Log, Wrap(false, lines));

    private RunningInput Start() =>
        new(new FilesOptions("logs") { Paths = [new(Log)], Lines = Indent }, _sink, Path.Combine(_directory, "state"), _time);
}
