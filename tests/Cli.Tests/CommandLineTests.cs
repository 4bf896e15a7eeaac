using System.CommandLine;
using System.Text.RegularExpressions;

namespace Massif.Cli.Tests;

public sealed partial class CommandLineTests
{
    [Fact]
    public async Task Version_is_one_line()
    {
        var (code, output, _) = await InProcess.RunAsync("--version");
        Assert.Equal(0, code);
        Assert.Matches(@"^massif \d+\.\d+\.\d+\n$", output);
    }

    [Fact]
    public void Every_command_has_a_description_and_examples_that_it_understands()
    {
        var root = CommandLine.Create();
        Assert.All(Walk(root), command =>
        {
            Assert.False(string.IsNullOrWhiteSpace(command.Description), $"{command.Name} has no description");
            if (command.Subcommands.Count > 0 && command is not RootCommand) return; // Its subcommands have examples.
            Assert.NotEmpty(Help.ExamplesOf(command));
        });
        foreach (var example in Walk(root).Where(command => command is not RootCommand).SelectMany(Help.ExamplesOf))
        {
            // Only the part for the shell is left out.
            var value = example.Contains("age-keygen", StringComparison.Ordinal)
                ? "age15y6aarr0naktkh4kvzcsyemgev3pe9c8gujl8tq4wg48gutfhv4qxqncp2"
                : "1db601c05fddf3397da4a6b9d3dacdb2";
            var line = Regex.Match(Substitution().Replace(example, value), "^(\"[^\"]*\"|[^#|><])*").Value.Trim();
            Assert.StartsWith("massif ", line, StringComparison.Ordinal);
            Assert.True(root.Parse(line["massif ".Length..]).Errors.Count == 0, $"not understood: {line}");
        }
    }

    [Fact]
    public async Task Help_lists_the_commands_and_shows_examples()
    {
        var (code, output, _) = await InProcess.RunAsync("--help");
        Assert.Equal(0, code);
        Assert.Contains("  demo ", output, StringComparison.Ordinal);
        Assert.Contains("Examples:", output, StringComparison.Ordinal);
        Assert.Contains("--input", (await InProcess.RunAsync("demo", "--help")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_overview_fits_into_80_columns_and_remarks_stand_above_what_they_are_about()
    {
        var (_, output, _) = await InProcess.RunAsync("--help");
        Assert.All(output.Split('\n'), line => Assert.InRange(line.Length, 0, 80));
        Assert.Contains(
            "\n  # run a demonstration domain with injected faults\n  massif demo\n", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dmo", "Unrecognized command or argument 'dmo'. Did you mean demo?\nTry: massif --help\n")]
    [InlineData("people ls", "'people'. Did you mean massif user?")]
    [InlineData("domain history", "'history'. Did you mean massif history?")]
    [InlineData("command deny 192.0.2.7", "'deny'. Did you mean massif block?")]
    [InlineData("get sources", "'sources'. Did you mean massif sources?")]
    [InlineData("archive set --days 30", "'--days'. Did you mean massif retention set?")]
    [InlineData("alarm ls x", "Unrecognized command or argument 'x'.\nTry: massif alarm ls --help\n")]
    [InlineData("demo --rate 0", "1 to 10000000")]
    [InlineData("demo --rate many", "--rate is 'many', not a whole number")]
    [InlineData("tail --count x", "--count is 'x', not a whole number")]
    [InlineData("tail --count 0", "--count is 0; allowed: 1 or more")]
    [InlineData("init d --bus-port 70000", "--bus-port is 70000; allowed: 1 to 65535")]
    [InlineData("demo --seconds 0", "allowed")]
    [InlineData("status --timeout 0", "--timeout is 0; allowed: 1 to 3600")]
    [InlineData("console --listen 0.0.0.0:7700", "--listen is 0.0.0.0:7700; the console can only listen on loopback")]
    [InlineData("console --listen 7700", "--listen is 7700; expected an address and a port, such as 127.0.0.1:7700")]
    [InlineData("console -c console.yaml --listen 127.0.0.1:0", "With -c, the address comes from the file")]
    [InlineData("block 192.0.2.7 --for 5s", "--for is 5s; allowed: 10s to 366d.")]
    [InlineData("retention set", "Specify either DAYS, or --default with --channel.")]
    [InlineData("retention set 7 --channel debug --default", "Specify either DAYS, or --default with --channel.")]
    [InlineData("retention set week", "DAYS is \"week\"; expected a number of days")]
    [InlineData("sources -c node.yaml --since 1h", "--since is for the stored events")]
    [InlineData("sources -c node.yaml --address 127.0.0.1:1", "Specify the edge with -c or --address.")]
    [InlineData("demo --imput x", "--imput")]
    [InlineData("init", "DIR")]
    [InlineData("demo --input /does/not/exist", "/does/not/exist")]
    public async Task An_error_is_named_on_standard_error_with_code_2(string line, string named)
    {
        var console = Console.Error;
        var (code, output, error) = await InProcess.RunAsync(line.Split(' '));
        Assert.Equal(2, code);
        Assert.Equal("", output);
        if (!line.Contains("exist", StringComparison.Ordinal)) Assert.Contains(named, error, StringComparison.Ordinal);
        Assert.Same(console, Console.Error);
    }

    internal static IEnumerable<Command> Walk(Command command) => command.Subcommands.SelectMany(Walk).Prepend(command);

    [GeneratedRegex(@"\$\([^)]*\)")]
    private static partial Regex Substitution();
}
