using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>An input says why a pattern leads to no file.</summary>
[SupportedOSPlatform("linux")]
public sealed class UnreadablePathTests : IDisposable
{
    private const UnixFileMode All = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly TemporaryDirectory _directory = new();
    private readonly LogLines _log = [];

    public UnreadablePathTests()
    {
        File.CreateSymbolicLink(_directory["link"], _directory.Write("secret/a.log", "one\n"));
        File.SetUnixFileMode(_directory["secret"], UnixFileMode.None);
    }

    [Theory]
    [InlineData("secret/*.log", "secret")]
    [InlineData("secret/a.log", "secret/a.log")]
    [InlineData("secret/deep/*.log", "secret/deep")]
    [InlineData("s*/a.log", "secret/a.log")]
    [InlineData("**/*.log", "secret")]
    [InlineData("link", "link")]
    public void A_path_in_a_closed_directory_is_named_once_and_each_attempt_is_counted(string pattern, string named)
    {
        using var files = List(pattern);
        Look(files);
        Look(files);
        Assert.Equal([$"Warning: logs: cannot read {_directory[named]}: Permission denied"], _log);
        Assert.Equal(2, files.Refused.Denied);

        File.SetUnixFileMode(_directory["secret"], All);
        _directory.Write("secret/deep/b.log", "two\n");
        Look(files);
        Assert.NotEmpty(files.Files);
        Assert.Equal(2, files.Refused.Denied);
    }

    [Theory]
    [InlineData("secret")]
    [InlineData("*/secret/*")]
    public void An_excluded_directory_is_not_reported(string excluded)
    {
        _directory.Write("b.log", "two\n");
        using var files = List("**/*.log", excluded);
        Look(files);
        Assert.Empty(_log);
    }

    [Theory]
    [InlineData("none.log")]
    [InlineData("none/*.log")]
    [InlineData("*.lgo")]
    public void A_pattern_that_matches_nothing_is_named_once(string pattern)
    {
        using var files = List(pattern);
        Look(files);
        Look(files);
        Assert.Equal([$"Warning: logs: no file matches {_directory[pattern]}. Matching files will be read when they appear"], _log);
        Assert.Equal(0, files.Refused.Denied);
    }

    public void Dispose()
    {
        File.SetUnixFileMode(_directory["secret"], All);
        _directory.Dispose();
    }

    /// <summary>Root may read everything. So a thread of its own looks, which gives up its capabilities first.</summary>
    /// <remarks>No task: its continuation, and with it the following tests, could run on that thread.</remarks>
    private static void Look(FileList files)
    {
        const uint Version3 = 0x20080522;
        Exception? failure = null;
        var thread = new Thread(() => failure = Record.Exception(() =>
        {
            Assert.Equal(0, SetCapabilities([Version3, 0], new uint[6]));
            files.Look(isFirst: false);
        }));
        thread.Start();
        Assert.True(thread.Join(Wait.Hang));
        Assert.Null(failure);
    }

    [DllImport("libc", EntryPoint = "capset")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int SetCapabilities(uint[] header, uint[] sets);

    private FileList List(string pattern, string excluded = "*.gz") => new(
        new FilesOptions("logs") { Paths = [new(_directory[pattern])], Excluded = [new(excluded)] },
        new(0, new MessageSink(), TimeProvider.System) { Logger = _log });
}
