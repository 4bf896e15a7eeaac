using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>Who makes many files cannot hide other logs of the same input.</summary>
public sealed class FilePlacesTests : IDisposable
{
    private const int Places = 4 * FilePlaces.Kept;

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-places-").FullName;
    private readonly MessageSink _sink = new();
    private readonly InputGaps _gaps = new();
    private readonly ForwardTime _time = new();

    [Theory]
    [InlineData("")]
    [InlineData("noise\n")]
    public async Task A_log_is_read_after_its_rotation_although_a_wider_pattern_has_filled_the_input(string text)
    {
        File.WriteAllText(At("auth.log"), "one\n");
        Make("a", 2 * Places, text);
        var before = text.Length == 0 ? 1 : Places;
        await using var input = new RunningInput(Options("*.log", "auth.log"), _sink, At("state"));
        Assert.Contains("one", await _sink.WaitAsync(before));
        File.Move(At("auth.log"), At("auth.log.1"));
        File.WriteAllText(At("auth.log"), "two\n");
        Assert.Equal("two", (await _sink.WaitAsync(before + 1))[^1]);
    }

    [Fact]
    public void An_empty_file_gives_its_place_to_one_with_lines_and_is_no_loss()
    {
        Make("a", 2 * Places, "");
        using var files = Look("*.log");
        File.WriteAllText(At("new.log"), "one\n");
        files.Look(isFirst: false);
        Assert.Equal((1, Places), (Count(files, "new"), files.Files.Count));
        Assert.Empty(_gaps.Texts());
    }

    [Fact]
    public void A_missing_file_gives_up_its_place_also_after_a_restart()
    {
        Make("a", Places, "old\n");
        using var before = Look("*.log");
        File.WriteAllText(At("next"), "one\n"); // Now, so that it does not get the number of a deleted file.
        foreach (var file in before.Files) File.Delete(file.Path);
        before.Look(isFirst: false);
        _gaps.Texts();

        File.Move(At("next"), At("new.log"));
        using var files = List("*.log");
        files.Restore(before.Save());
        files.Look(isFirst: false);
        Assert.Equal((1, Places), (Count(files, "new"), files.Files.Count));
        Assert.Empty(_gaps.Texts());
    }

    [Fact]
    public void Full_patterns_share_the_places_and_then_keep_them()
    {
        File.WriteAllText(At("empty.log"), "");
        Make("a", Places, "a\n");
        Make("b", Places, "b\n");
        using var files = Look("a*.log", "b*.log", "empty.log");
        Assert.Equal((1, Places), (Count(files, "empty"), files.Files.Count));
        Assert.InRange(Count(files, "a") - Count(files, "b"), -1, 1);
        Assert.Equal(2, _gaps.Texts().Count);

        var followed = files.Files.ToArray();
        files.Look(isFirst: false);
        Assert.Equal(followed, files.Files);
    }

    [Fact]
    public void A_file_without_a_place_is_a_gap_that_is_repeated_after_a_while()
    {
        Make("a", Places, "a\n");
        using var files = Look("*.log");
        File.WriteAllText(At("new.log"), "one\n");
        files.Look(isFirst: false);
        files.Look(isFirst: false);
        var gap = Assert.Single(_gaps.Texts());
        Assert.Contains($"{At("new.log")} may be lost: the input reached its limit of {Places} files", gap, StringComparison.Ordinal);
        Assert.Equal(1, files.Refused.Counters.Single(one => one.Reason == "too_many_files").Value);

        _time.Forward(TimeSpan.FromMinutes(10));
        files.Look(isFirst: false);
        Assert.Equal([gap], _gaps.Texts());
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    private int Count(FileList files, string start) => files.Files.Count(file => file.Path.StartsWith(At(start), StringComparison.Ordinal));

    private void Make(string start, int count, string text)
    {
        for (var i = 0; i < count; i++) File.WriteAllText(At($"{start}{i}.log"), text);
    }

    private FileList Look(params string[] patterns)
    {
        var files = List(patterns);
        files.Look(isFirst: true);
        return files;
    }

    private FileList List(params string[] patterns) => new(Options(patterns), new(0, _sink, _time) { Gaps = _gaps });

    private FilesOptions Options(params string[] patterns) =>
        new("logs") { Paths = [.. patterns.Select(pattern => new FilePattern(At(pattern)))], FilesMax = Places };

    private string At(string name) => Path.Combine(_directory, name);
}
