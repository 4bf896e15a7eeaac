using System.Text.Json;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Cli.Tests;

/// <summary><c>massif get parsers</c> for OSSIM plugins and for a running edge.</summary>
public sealed class ParserListTests : IDisposable
{
    private const string Head = "[DEFAULT]\nplugin_id=9001\n[config]\nsource=log\n";
    private const string Valid = "[good]\nevent_type=event\nregexp=gate (\\d)\nplugin_sid={$1}\n";
    private const string Broken = "[bad]\nevent_type=event\nregexp=gate (\nplugin_sid=1\n";

    private static readonly ParserEntry[] Running = [new("json", 1, "generic", ""), new("door", 2, "doors", "/etc/door.yaml")];

    private readonly TemporaryDirectory _directory = new();
    private readonly Printout _printout = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Plugins_are_listed_with_the_sections_that_are_unused()
    {
        _directory.Write("whole.cfg", Head + Valid);
        var file = _directory.Write("part.cfg", Head + Valid + Broken);
        var (_, output, _) = await InProcess.RunAsync("get", "parsers", "--parsers", _directory.Path);
        Assert.Matches(@"(?m)^ossim.whole +\d+ +9001 +1 +1$", output);
        Assert.Matches(@"(?m)^ossim.part +\d+ +9001 +2 +1$", output);
        Assert.Matches($@"(?m)^{file}:\d+: \[bad\] ", output);
        Assert.EndsWith("1 in part, 0 not at all. Of 3 sections, 2 are used.\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Json_names_the_unused_section_too()
    {
        _directory.Write("part.cfg", Head + Valid + Broken);
        var (_, output, _) = await InProcess.RunAsync("get", "parsers", "--parsers", _directory.Path, "--json");
        var line = Assert.Single(output.Split('\n'), one => one.Contains("\"ossim.part\"", StringComparison.Ordinal));
        Assert.Contains("\"section\":\"bad\"", line, StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_of_an_edge_says_where_each_parser_comes_from()
    {
        Assert.Equal(0, ParserTable.Print(_printout.Parse, new ParserPage(Running, []), json: false));
        Assert.Equal(["PARSER|VERSION|DATASET|FILE", "json|1|generic|(code)", "door|2|doors|/etc/door.yaml"], _printout.Rows);
    }

    [Fact]
    public void Files_that_an_edge_rejected_fail_the_command_and_stay_out_of_the_JSON()
    {
        Assert.Equal(1, ParserTable.Print(_printout.Parse, new ParserPage(Running, ["gate.yaml:3: \e[2J"]), json: true));
        Assert.Equal(["json", "door"], _printout.Rows.Select(line => JsonElement.Parse(line).GetProperty("parser").GetString()));
        Assert.EndsWith("gate.yaml:3: \\u001b[2J\n", _printout.Error, StringComparison.Ordinal);
    }
}
