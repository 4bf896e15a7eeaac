using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Containers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>Logs and life cycle of containers, with an engine that stops, forgets and answers only half.</summary>
public sealed class ContainersInputTests : IAsyncDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("massif-engine-").FullName;
    private readonly MessageSink _sink = new();
    private readonly FakeEngine _engine;

    public ContainersInputTests() => _engine = new(Path.Combine(_directory, "engine.sock"));

    private ContainersOptions Options => new("containers") { Socket = Path.Combine(_directory, "engine.sock") };

    public async ValueTask DisposeAsync()
    {
        await _engine.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }

    [Theory]
    [InlineData("no such container", true)]
    [InlineData("container has already been removed", true)]
    [InlineData("disk is full", false)]
    public async Task Podman_says_with_an_error_that_a_container_is_just_being_removed(string cause, bool isGone)
    {
        _engine.Missing = (500, $$"""{"cause":"{{cause}}","message":"container 2848: {{cause}}","response":500}""");
        await _engine.StartAsync();
        using var engine = new Engine(Options.Socket);
        if (isGone) Assert.Null(await engine.InspectAsync("2848", default));
        else await Assert.ThrowsAsync<IOException>(() => engine.InspectAsync("2848", default));
    }

    [Fact]
    public async Task A_line_has_its_container_and_what_happens_to_the_container_is_a_message()
    {
        await _engine.StartAsync();
        _engine.Run("old", "shop:1", hasTerminal: true);
        _engine.Write("old", "before the first start");
        await using var input = Start(Options);
        await SeeAsync("before the first start");
        _engine.Run("web");
        _engine.Write("web", "one");
        _engine.Write("web", "two", source: 2);
        await SeeAsync("one", "two", "container web: create", "container web: start");
        _engine.End("web", 137);
        _engine.Remove("web");
        await SeeAsync("container web: die, exit code 137", "container web: destroy");
        _engine.Run("job");
        _engine.Write("job", "work");
        await SeeAsync("work");
        _engine.EndAndRemove("job");
        _engine.Run("last");
        await SeeAsync("container last: start"); // So everything before was taken.
        Assert.Equal("nginx", Text(Known("one").App));
        Assert.Equal("shop", Text(Known("before the first start").App));
        Assert.Equal(
            ["container=web", "image=docker.io/library/nginx:1.27", $"id={"776562".PadRight(64, '0')}"],
            Labels("two"));
        Assert.Equal(["action=die", "exit_code=137"], Labels("container web: die, exit code 137").Skip(3));
        Assert.True(input.Gaps.IsEmpty);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_a_gap_logs_go_on_and_what_the_engine_has_forgotten_is_found(bool hasWholeSeconds)
    {
        _engine.HasWholeSeconds = hasWholeSeconds;
        _engine.Run("web");
        _engine.Run("job");
        _engine.Run("gone");
        await _engine.StartAsync(); // Only now, so that they have no events: one that is taken late would explain the changes below.
        await using (Start(Options))
        {
            await WriteAsync(0);
            await _engine.StopAsync();
            _engine.End("job", 1);
            _engine.Remove("gone");
            _engine.Run("new");
            for (var i = 0; i < 20; i++) _engine.Write("web", $"line {i + 100}");
            await _engine.StartAsync();
            await WriteAsync(1);
            await SeeAsync([.. Enumerable.Range(100, 20).Select(i => $"line {i}")]);
            await SeeAsync(
                "container job: exited, exit code 1, found without an event of the engine",
                "container gone: removed, found without an event of the engine",
                "container new: running, found without an event of the engine");
        }

        _engine.End("new", 0);
        await using var again = Start(Options);
        await WriteAsync(2);
        await SeeAsync("container new: die, exit code 0");
        Assert.Equal(_sink.Texts.Distinct().Order(StringComparer.Ordinal), _sink.Texts.Order(StringComparer.Ordinal));

        async Task WriteAsync(int part)
        {
            for (var i = 0; i < 10; i++) _engine.Write("web", $"part {part} line {i}", source: 1 + (i % 2));
            await SeeAsync([.. Enumerable.Range(0, 10).Select(i => $"part {part} line {i}")]);
        }
    }

    [Fact]
    public async Task Half_an_answer_is_asked_for_again_and_a_log_that_is_gone_is_a_loss()
    {
        await _engine.StartAsync();
        _engine.HalfAnswers = 3;
        _engine.Run("web");
        _engine.Write("web", "one");
        await using var input = Start(Options with { Excluded = ["x*"] });
        await SeeAsync("one");
        Assert.Equal(0, _engine.HalfAnswers);
        _engine.Run("xy");
        _engine.Write("xy", "left out");
        _engine.RunShort("short");
        await Wait.UntilAsync(() => !input.Gaps.IsEmpty);
        Assert.Equal(
            ["an unknown number of lines of the container short may be lost: it was removed before its log was read to the end"],
            input.Gaps.Texts());
        Assert.DoesNotContain(_sink.Texts, text => text.Contains("xy", StringComparison.Ordinal) || text == "left out");
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task A_last_line_without_a_line_break_comes_once_and_the_next_run_begins_a_new_one(bool hasTerminal, bool hasWholeSeconds)
    {
        _engine.HasWholeSeconds = hasWholeSeconds;
        await _engine.StartAsync();
        _engine.Run("job", hasTerminal: hasTerminal);
        for (var run = 0; run < 3; run++)
        {
            await using var input = Start(Options with { Events = false });
            if (run > 0) _engine.Restart("job");
            _engine.Write("job", $"begins {run}");
            _engine.Write("job", $"fatal {run}", hasBreak: false);
            await SeeAsync($"begins {run}");
            await _engine.StopAsync(); // The container runs on, so its line can still grow.
            await _engine.StartAsync();
            _engine.End("job", 1);
            await SeeAsync($"fatal {run}");
        }

        Assert.Equal(["begins 0", "fatal 0", "begins 1", "fatal 1", "begins 2", "fatal 2"], _sink.Texts);
    }

    [Fact]
    public async Task An_error_of_the_engine_is_reported_after_the_lines_before_it()
    {
        await _engine.StartAsync();
        _engine.Run("web");
        _engine.Write("web", "one");
        _engine.Write("web", "unexpected EOF", source: 3);
        using var engine = new Engine(Options.Socket);
        var container = new Container("776562".PadRight(64, '0'), "web", "nginx", "running", "", 0);
        var context = new InputContext(0, _sink, TimeProvider.System);
        var log = new ContainerLog(engine, Options, context, new(Options.Name, context));
        var error = await Assert.ThrowsAsync<IOException>(() => log.ReadAsync(new(container, false), default).WaitAsync(Wait.Hang));
        Assert.EndsWith("unexpected EOF", error.Message, StringComparison.Ordinal);
        Assert.Equal(["one"], _sink.Texts);
    }

    [Fact]
    public async Task No_line_comes_twice_when_the_edge_stops_just_after_the_engine()
    {
        var options = Options with { Events = false };
        _engine.Run("web");
        _engine.Write("web", "one");
        await _engine.StartAsync();
        // The time stands still, so no position is saved on the way.
        using (var input = options.Create(new(0, _sink, new FakeTimeProvider()) { StateDirectory = Path.Combine(_directory, "state") }))
        {
            input.Open();
            var run = input.RunAsync(default);
            await SeeAsync("one");
            await _engine.StopAsync();
            await Assert.ThrowsAnyAsync<IOException>(() => run.WaitAsync(Wait.Hang));
        }

        _engine.Write("web", "two");
        await _engine.StartAsync();
        await using var next = Start(options);
        await SeeAsync("two");
        Assert.Equal(["one", "two"], _sink.Texts);
    }

    [Fact]
    public async Task Multiline_joins_the_lines_of_each_source_across_a_restart()
    {
        await _engine.StartAsync();
        _engine.Run("web");
        foreach (var (line, source) in new[] { ("a", 1), ("x", 2), (" b", 1), (" y", 2), ("c", 1) }) _engine.Write("web", line, source);
        var options = Options with { Events = false, Lines = new(Starts: null) };
        var neverQuiet = new ForwardTime { ExtendsFrom = TimeSpan.FromSeconds(1) };
        await using (new RunningInput(options, _sink, Path.Combine(_directory, "state"), neverQuiet)) await SeeAsync("a\n b");
        _engine.Write("web", " z", source: 2);
        await using var input = Start(options);
        await SeeAsync("c", "x\n y\n z");
        Assert.Equal(3, _sink.Messages.Count);
    }

    [Fact]
    public async Task The_parsers_understand_the_life_cycle()
    {
        await _engine.StartAsync();
        await using var input = Start(Options);
        await Wait.UntilAsync(() => File.Exists(Path.Combine(_directory, "state", "position")));
        _engine.Run("web");
        _engine.End("web", 137);
        _engine.Remove("web");
        await SeeAsync("container web: destroy");
        var draft = new EventDraft();
        Assert.Equal(["docker ", "docker container_started", "docker container_stopped", "docker container_removed"], Read());

        IEnumerable<string> Read()
        {
            foreach (var (bytes, _, known) in _sink.Messages)
            {
                ParserSet.Standard.Translator.Translate(bytes, new() { Known = known }, draft);
                yield return $"{draft.Dataset?.Text} {draft.Action?.Text}";
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_crash_before_the_position_is_saved_repeats_no_line_and_no_event(bool hasWholeSeconds)
    {
        _engine.HasWholeSeconds = hasWholeSeconds;
        await _engine.StartAsync();
        _engine.Run("old");
        await using (Start(Options)) await Wait.UntilAsync(() => File.Exists(Path.Combine(_directory, "state", "position")));
        _sink.KeepPositionsUnsaved();
        _engine.Run("web");
        foreach (var (line, source) in new[] { ("same", 1), ("same", 1), ("error", 2) }) _engine.Write("web", line, source);
        await using (Start(Options)) await SeeAsync("container web: start", "error");

        _engine.Write("web", "last");
        _engine.Run("next");
        await using (Start(Options)) await SeeAsync("container next: start", "last");

        Assert.Equal(["same", "same", "error", "last"], _sink.Texts.Where(text => !text.Contains(':', StringComparison.Ordinal)));
        Assert.Single(_sink.Texts, "container web: start");
    }

    [Fact]
    public async Task A_line_whose_time_goes_back_is_no_repeat()
    {
        var context = new InputContext(0, _sink, TimeProvider.System);
        var followed = new FollowedContainer(new("id", "web", "nginx", "running", "", 0), hasTerminal: false);
        var messages = new ContainerMessages(followed, Options, context, new(Options.Name, context));

        foreach (var time in new[] { 900, 100, 200 }) await messages.AddAsync(new(0, time, Encoding.UTF8.GetBytes($"at {time}")));

        Assert.Equal(["at 900", "at 100", "at 200"], _sink.Texts);
    }

    [Fact]
    public async Task Envelopes_are_split_before_the_size_limit()
    {
        await _engine.StartAsync();
        _engine.Run("web");
        var records = EnvelopeTests.Records[..1_500];
        for (var i = 0; i < 10; i++) _engine.Write("web", EnvelopeTests.EnvelopeOf(records)); // More than there is room for at once.
        _engine.Write("web", "last");
        await using (Start(Options)) await SeeAsync("last");
        Assert.Equal(Enumerable.Repeat(records, 10).SelectMany(all => all), _sink.Texts.Where(text => text.StartsWith('{')));
    }

    private static string Text(ReadOnlyMemory<byte> text) => Encoding.UTF8.GetString(text.Span);

    private MessageFacts Known(string text) => _sink.Messages.First(message => Text(message.Bytes) == text).Known!;

    private IEnumerable<string> Labels(string text) => Known(text).Labels.Select(label => $"{Text(label.Name)}={Text(label.Value)}");

    private Task SeeAsync(params string[] texts) => Wait.UntilAsync(
        () => Task.FromResult(texts.All(_sink.Texts.Contains)),
        () => $"{string.Join(" | ", texts.Except(_sink.Texts))} is missing in {string.Join(" | ", _sink.Texts)}");

    private RunningInput Start(ContainersOptions options) => new(options, _sink, Path.Combine(_directory, "state"), restarts: true);
}
