using System.CommandLine;

namespace Massif.Cli.Tests;

/// <summary>Misspelled commands and options, and values that only look like them.</summary>
public sealed class UnknownArgumentTests
{
    [Fact]
    public void The_option_of_a_parent_command_counts_too()
    {
        var parse = CommandLine.Create().Parse("rules add --domain chosen sigma rules");
        var option = parse.CommandResult.Command.Options.OfType<System.CommandLine.Option<string>>().Single(one => one.Name == "--domain");
        Assert.Equal("chosen", parse.GetValue(option));
    }

    [Fact]
    public void Every_command_rejects_an_unknown_option_in_every_position()
    {
        var root = CommandLine.Create();
        foreach (var command in CommandLineTests.Walk(root))
        {
            var lists = command.Options.Where(option => option.Arity.MaximumNumberOfValues > 1);
            string[][] tails =
            [
                ["--bogus"], ["--bogus=1"], ["--bogus", "--help"],
                [.. command.Arguments.Select(_ => "x"), "--bogus"],
                .. command.Options.Select(option => (string[])
                    [option.Name, .. option.Arity.MinimumNumberOfValues > 0 ? ["1"] : Array.Empty<string>(), "--bogus"]),
                .. lists.Select(option => (string[])[option.Name, "--bogus"]),
            ];
            foreach (var tail in tails)
            {
                // Only parsed: if the check were broken, some of these command lines would run for minutes.
                string[] line = [.. CommandPage.PathOf(command).Split(' ')[1..], .. tail];
                var error = UnknownArguments.Find(root.Parse(line), line);
                Assert.True(error == "Unrecognized option '--bogus'.", $"{string.Join(' ', line)}: {error}");
            }
        }
    }

    [Theory]
    [InlineData("serach x", "Unrecognized command or argument 'serach'. Did you mean search?", "massif")]
    [InlineData("alarm shwo 1db601", "Unrecognized command or argument 'shwo'. Did you mean show?", "massif alarm")]
    [InlineData("suspend x", "Unrecognized command or argument 'suspend'. Did you mean command suspend?", "massif")]
    [InlineData("scan add x", "Unrecognized command or argument 'add'. Did you mean import?", "massif scan")]
    [InlineData("version", "Unrecognized command or argument 'version'. Did you mean --version?", "massif")]
    [InlineData("edge prevew -c x", "Unrecognized command or argument 'prevew'. Did you mean preview?", "massif edge")]
    [InlineData("help domain ad", "Unrecognized command or argument 'ad'. Did you mean add?", "massif domain")]
    [InlineData("frobnicate --help", "Unrecognized command or argument 'frobnicate'.", "massif")]
    [InlineData("tail alrms", "Argument 'alrms' not recognized. Must be one of: events, alarms. Did you mean alarms?", "massif tail")]
    [InlineData("search --cuont", "Unrecognized option '--cuont'. Did you mean --count?", "massif search")]
    [InlineData("search x --dom=y", "Unrecognized option '--dom'. Did you mean --domain?", "massif search")]
    [InlineData("status -json", "Unrecognized option '-json'. Did you mean --json?", "massif status")]
    [InlineData("users ls --jsn", "Unrecognized option '--jsn'. Did you mean --json?", "massif user ls")]
    [InlineData("check-config --hlep", "Unrecognized option '--hlep'. Did you mean --help?", "massif check-config")]
    [InlineData("output add a --to file path=x --bogus", "Unrecognized option '--bogus'.", "massif output add")]
    public async Task A_misspelling_is_an_error_with_a_suggestion(string line, string message, string command) =>
        Assert.Equal((2, "", $"{message}\nTry: {command} --help\n"), await InProcess.RunAsync(line.Split(' ')));

    [Theory]
    [InlineData("search -x", "CONDITION", "-x")]
    [InlineData("search -- --foo", "CONDITION", "--foo")]
    [InlineData("search @timestamp", "CONDITION", "@timestamp")]
    [InlineData("command undo 5f0c --reason --x", "--reason", "--x")]
    [InlineData("command undo 5f0c --reason=--x", "--reason", "--x")]
    [InlineData("alarm comment 1db601c0 --text @all", "--text", "@all")]
    [InlineData("demo --input=--x", "--input", "--x")]
    public void A_value_may_look_like_an_option(string line, string name, string value)
    {
        var parse = Parse(line.Split(' '));
        Assert.Null(UnknownArguments.Find(parse, line.Split(' ')));
        Assert.Empty(parse.Errors);
        Assert.Equal(value, Assert.Single(parse.GetResult(name)!.Tokens).Value);
    }

    [Fact]
    public async Task Response_files_are_expanded_and_checked()
    {
        using var directory = new TemporaryDirectory();
        Assert.True(Parse(["search", "@" + directory.Write("good", "--count\n")]).GetValue<bool>("--count"));
        var (code, _, error) = await InProcess.RunAsync("search", "@" + directory.Write("bad", "--cuont\n"));
        Assert.Equal((2, "Unrecognized option '--cuont'. Did you mean --count?"), (code, error.Split('\n')[0]));
        Assert.NotEmpty(Parse(["search", "@" + directory["missing"]]).Errors);
    }

    private static ParseResult Parse(string[] line) => CommandLine.Create().Parse(line, ResponseFiles.CreateConfiguration(line));
}
