using Massif.Configuration;

namespace Massif.Cli.Tests;

public sealed class ImportEncodingTests
{
    private const string Table = "table set t --key k", Intel = "intel add l", Scan = "scan import --from dmz";
    private const string Findings = "Plugin ID|Risk|Host|Protocol|Port|Name\n7|High|192.0.2.1|tcp|22|Prüfung\n";

    [Theory]
    [InlineData(Table, "k;v\na;Malmö €\n", "windows-1252")]
    [InlineData(Table, "k;v\na;Łódź\n", "windows-1250")]
    [InlineData(Table, "k;v\na;1\n", "utf-16")]
    [InlineData(Intel, "bücher.example\n", "windows-1252")]
    [InlineData(Intel, "http://a.example/bücher\n", "windows-1252")]
    [InlineData(Intel, "192.0.2.1\n", "utf-16BE")]
    [InlineData(Scan, Findings, "utf-16")]
    public async Task Another_encoding_is_refused_until_it_is_named(string command, string text, string encoding)
    {
        using var directory = new TemporaryDirectory();
        string[] line = [.. command.Split(' '), directory.Write("file", text), "--dry-run"];
        var clean = await InProcess.RunAsync(line);
        Assert.Equal(0, clean.Code);
        await File.WriteAllBytesAsync(directory["file"], TextEncodings.Find(encoding)!.GetBytes(text));
        var refused = await InProcess.RunAsync(line);
        Assert.NotEqual(0, refused.Code);
        Assert.Contains("--encoding", refused.Error, StringComparison.Ordinal);
        Assert.Equal(clean, await InProcess.RunAsync([.. line, "--encoding", encoding]));
        Assert.Equal(2, (await InProcess.RunAsync([.. line, "--encoding", "ansi?"])).Code);
    }

    [Fact]
    public async Task A_comment_of_a_feed_can_have_any_encoding()
    {
        using var directory = new TemporaryDirectory();
        await File.WriteAllBytesAsync(directory["file"], TextEncodings.Find("latin1")!.GetBytes("# Köln\n192.0.2.1\n"));
        Assert.Equal(0, (await InProcess.RunAsync("intel", "add", "l", directory["file"], "--dry-run")).Code);
    }
}
