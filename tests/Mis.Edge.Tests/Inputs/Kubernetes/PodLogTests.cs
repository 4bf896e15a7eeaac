using System.IO.Compression;
using System.Text.Json;
using static Massif.Mis.Edge.Tests.Inputs.Kubernetes.PodFixture;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

public sealed class PodLogTests
{
    private const string Plain = "multiline: false";

    [Fact]
    public async Task Files_that_are_rotated_and_compressed_before_between_and_during_runs_are_read_once_in_order()
    {
        await using var it = new PodFixture();
        Compress(it.Append("0.log.20261201-100000", Cri("a")));
        var log = it.Append("0.log", Cri("b"));
        await using (it.Start(Plain)) await it.LinesAsync(2);

        File.Move(it.Append("0.log", Cri("c")), log + ".20261201-100001");
        Compress(log + ".20261201-100001");
        Compress(it.Append("0.log.20261201-100002", Cri("d")));
        it.Append("0.log.20261201-100002", Cri("d")); // The kubelet has yet to delete it.
        it.Append("0.log.20261201-100003.tmp", Cri("never"));
        it.Append("0.log", Cri("e"));
        await using var input = it.Start(Plain);
        await it.LinesAsync(5);
        File.Move(log, log + ".20261201-090000"); // Summer time has ended.
        it.Append("0.log.20261201-090000", Cri("f"));
        it.Append("0.log", Cri("g"));

        Assert.Equal("abcdefg", string.Concat(await it.LinesAsync(7)));
        Assert.Empty(input.Gaps.Texts());
    }

    [Fact]
    public async Task A_deleted_pod_is_read_to_its_end_and_is_a_gap_only_if_the_input_was_stopped()
    {
        await using var it = new PodFixture();
        it.Append("0.log", Cri("a"));
        it.Append("0.log", Cri("b"), "zoo_u");
        await using (var first = it.Start(Plain))
        {
            await it.LinesAsync(2);
            it.Append("0.log", $"{Time} stdout P c\n");
            Directory.Delete(it.Home["pods/shop_web_u-web"], recursive: true);
            Assert.Equal("abc", string.Concat(await it.LinesAsync(3)));
            await Wait.UntilAsync(() => File.Exists(it.Home["state/position"])
                && !File.ReadAllText(it.Home["state/position"]).Contains("web", StringComparison.Ordinal));
            Assert.Empty(first.Gaps.Texts());
        }

        Directory.Delete(it.Home["pods/shop_zoo_u"], recursive: true);
        await using var second = it.Start(Plain);
        await Wait.UntilAsync(() => !second.Gaps.IsEmpty);
        Assert.Contains("shop_zoo_u/app/0.log", Assert.Single(second.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task From_end_skips_only_what_exists_and_a_damaged_archive_does_not_stop_its_log()
    {
        await using var it = new PodFixture();
        it.Append("0.log.20261201-100000", Cri("older"));
        var log = it.Append("0.log", Cri("old"));
        await using (it.Start("from: end")) await Wait.UntilAsync(() => File.Exists(it.Home["state/position"]));
        it.Append("0.log", Cri("a"));
        await File.WriteAllBytesAsync(log[..^5] + "1.log.20261201-100000.gz", [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 0xff, 0xff]);
        it.Append("1.log", Cri("b"));
        await using var input = it.Start("from: end\n" + Plain);

        Assert.Equal("ab", string.Concat(await it.LinesAsync(2)));
        Assert.Contains("1.log.20261201-100000.gz is", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_log_that_is_deleted_before_its_turn_is_a_gap()
    {
        await using var it = new PodFixture();
        it.Append("0.log", Cri("a"));
        string[] logs = [it.Append("0.log", Cri("b"), "zoo_u"), it.Append("1.log", "", "zoo_u")];
        it.Append("2.log", Cri("c"), "zoo_u");
        var room = it.Sink.Block(Cri("a").TrimEnd());
        await using var input = it.Start(Plain);
        await it.LinesAsync(1);
        Array.ForEach(logs, File.Delete);
        room.SetResult();
        await it.LinesAsync(2);
        Assert.Contains("shop_zoo_u/app/0.log", Assert.Single(input.Gaps.Texts()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("unread", 1)]
    public async Task A_log_that_is_deleted_after_a_rotation_is_a_gap_unless_it_stayed_empty(string text, int gaps)
    {
        await using var it = new PodFixture();
        Compress(it.Append("0.log.20261201-100000", Cri("a")));
        it.Append("0.log", "");
        var room = it.Sink.Block(Cri("b").TrimEnd());
        await using var input = it.Start(Plain);
        await Wait.UntilAsync(() => File.Exists(it.Home["state/position"])
            && File.ReadAllText(it.Home["state/position"]).Contains("[\"", StringComparison.Ordinal));
        it.Append("0.log", Cri("b"), "zoo_u");
        await it.LinesAsync(2);
        it.Append("0.log", text);
        Directory.Delete(it.Home["pods/shop_web_u-web"], recursive: true);
        room.SetResult();
        await Wait.UntilAsync(() => !File.ReadAllText(it.Home["state/position"]).Contains("web", StringComparison.Ordinal));
        Assert.Equal(gaps, input.Gaps.Texts().Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Partial_lines_and_stack_traces_are_joined_for_each_stream(bool isDocker)
    {
        await using var it = new PodFixture();
        string[] traces =
        [
            "java.io.IOException: a\n\tat A.b(A.java:1)\nCaused by: B\n\t... 2 more",
            "Traceback (most recent call last):\n  File \"a.py\", line 1\nValueError: b", "plain",
            "panic: c\n\ngoroutine 1 [running]:\nmain.main()\n\t/a.go:3", "last",
        ];
        var rest = string.Concat(traces.SelectMany(trace => trace.Split('\n')).Select(line => Line(line, "stderr")));
        Compress(it.Home.Write("c-json.log.2", Line("first", "stdout")));
        Compress(it.Home.Write("c-json.log.1", Line("one ", "stdout", isPartial: true) + rest + Line("line", "stdout")));
        File.CreateSymbolicLink(it.Append("0.log.tmp", "")[..^4], it.Home.Write("c-json.log", ""));
        await using var input = it.Start();

        Assert.Equal(["first", "one line", .. traces], (await it.Sink.WaitAsync(7)).Select(
            text => new Parsers.ParsedLine(text, "app", headerOnly: true)["message"]));

        string Line(string text, string stream, bool isPartial = false) => isDocker
            ? JsonSerializer.Serialize(new { log = isPartial ? text : text + "\n", stream, time = Time }) + "\n"
            : $"{Time} {stream} {(isPartial ? 'P' : 'F')} {text}\n";
    }

    private static void Compress(string path)
    {
        using (var archive = new GZipStream(File.Create(path + ".gz"), CompressionLevel.Fastest)) archive.Write(File.ReadAllBytes(path));
        File.Delete(path);
    }
}
