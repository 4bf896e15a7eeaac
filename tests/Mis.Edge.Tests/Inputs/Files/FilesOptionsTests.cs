using Massif.Domain;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

/// <summary>An entry of <c>edge.files</c>, and which files it means.</summary>
public sealed class FilesOptionsTests : IDisposable
{
    private readonly MadeDomain _made = new();

    [Fact]
    public void An_entry_is_read()
    {
        var options = Assert.Single(Read("""
            {name: logs, paths: [/var/log/*.log, more/app.log], exclude: ["*.old"], app: shop, host: web-1, from: end, mode: replay,
                 multiline: {starts: "[0-9]{4}-"}, max_message_bytes: 1000, default_timezone: "+02:00"}
            """));
        Assert.Equal(["/var/log/*.log", _made.At("nodes", "edge1", "more/app.log")], options.Paths.Select(pattern => pattern.Text));
        Assert.Equal(["*.old"], options.Excluded.Select(pattern => pattern.Text));
        Assert.Equal(("shop", "web-1", FirstRead.End), (options.App, options.Host, options.From));
        Assert.Equal(
            new MessageOptions { Mode = InputMode.Replay, BytesMax = 1000, DefaultTimezoneMinutes = 120 }, options.Messages);
        Assert.True(options.Lines!.Begins("2026-12-23 a\n"u8, FileEnd.Open));
        Assert.False(options.Lines.Begins(" 2026-12-23 a\n"u8, FileEnd.Open));
    }

    [Theory]
    [InlineData("{name: logs}", "edge.files[0].paths: is missing")]
    [InlineData("{name: logs, paths: [/var/log/]}", "edge.files[0].paths[0]: is not a file name (allowed: ")]
    [InlineData("{name: logs, paths: [a], from: start}", "edge.files[0].from: is \"start\" (allowed: beginning, end)")]
    [InlineData("{name: logs, paths: [a], multiline: {}}", "edge.files[0].multiline: requires exactly one of starts and continued_by")]
    [InlineData("{name: logs, paths: [a], multiline: {starts: (}}", "edge.files[0].multiline.starts: is \"(\" (allowed: ")]
    [InlineData("{name: logs, paths: [a], multiline: {continued_by: tab}}", "edge.files[0].multiline.continued_by: is \"tab\"")]
    public void An_error_is_told_with_its_line(string entry, string error)
    {
        Write(entry);
        var line = MadeDomain.LineOf(_made.Node("edge1"), entry);
        var found = Assert.Single(NodeConfig.Check(_made.Node("edge1"), EdgeOptions.Read));
        Assert.StartsWith($"{_made.Node("edge1")}:{line}: {error}", found.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("*.log", "a.log b.log")]
    [InlineData("?.log", "a.log b.log")]
    [InlineData("a.log", "a.log")]
    [InlineData("none.log", "")]
    [InlineData("none/*.log", "")]
    [InlineData("*/*.log", "deep/c.log")]
    [InlineData("deep/*/*", "deep/er/d.log")]
    [InlineData("**/*.log", "a.log b.log deep/c.log deep/er/d.log")]
    [InlineData(".*", ".hidden.log")]
    public void A_pattern_finds_files(string pattern, string files)
    {
        var root = _made.At("logs");
        foreach (var file in new[] { "a.log", "b.log", "notes", ".hidden.log", "deep/c.log", "deep/er/d.log", ".git/e.log" })
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(root, file))!);
            File.WriteAllText(Path.Combine(root, file), "");
        }

        File.CreateSymbolicLink(Path.Combine(root, "deep", "circle"), root);
        var found = new FilePattern(Path.Combine(root, pattern)).Find().Select(path => Path.GetRelativePath(root, path));
        Assert.Equal(files.Split(' ', StringSplitOptions.RemoveEmptyEntries), found.Where(path => !path.Contains("circle")).Order());
    }

    [Theory]
    [InlineData("*.gz", true)]
    [InlineData("/var/log/*", true)]
    [InlineData("*.log", false)]
    [InlineData("/var/*.log", false)]
    public void An_excluded_pattern_is_a_name_or_a_path(string pattern, bool matches) =>
        Assert.Equal(matches, new FilePattern(pattern).Matches("/var/log/app/a.log.gz"));

    public void Dispose() => _made.Dispose();

    private List<FilesOptions> Read(string entry)
    {
        Write(entry);
        var (options, errors) = NodeOptions.Load(_made.Node("edge1"), EdgeOptions.Read);
        Assert.Empty(errors);
        return [.. EdgeOptions.Of(options!).Inputs.OfType<FilesOptions>()];
    }

    private void Write(string entry) => MadeDomain.Edit(_made.Node("edge1"), "  syslog:\n", $"  files:\n    - {entry}\n  syslog:\n");
}
