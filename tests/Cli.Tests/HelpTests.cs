using System.CommandLine;
using System.Reflection;

namespace Massif.Cli.Tests;

/// <summary>The help, and the references that are generated from it.</summary>
public sealed class HelpTests
{
    private static readonly CommandPage[] Pages = [.. new CommandPage(CommandLine.Create()).Tree];

    [Fact]
    public async Task Both_ways_to_ask_print_the_same_help_within_80_columns()
    {
        var root = CommandLine.Create();
        foreach (var page in Pages)
        {
            var words = page.Path.Split(' ')[1..];
            var (code, output, error) = await InProcess.RunWithAsync(root, ["help", .. words]);
            Assert.Equal((0, ""), (code, error));
            Assert.Contains($"\nUsage:\n  {page.Path}", output, StringComparison.Ordinal);
            Assert.All(output.Split('\n'), line => Assert.True(line.Length <= 80, $"{page.Path}: {line}"));
            Assert.Equal((0, output, ""), await InProcess.RunWithAsync(root, [.. words, "--help"]));
        }
    }

    [Fact]
    public void Every_command_belongs_to_one_task()
    {
        var groups = Pages[0].Groups.Select(group => group.Pages.Select(page => page.Name).ToArray()).ToList();
        Assert.Equal(Pages[0].Children.Select(page => page.Name).Order(), groups.SelectMany(names => names).Order());
        Assert.Equal(["simulate", "bench", "conformance"], groups[^2]);
        Assert.Equal(["help", "completion"], groups[^1]);
    }

    [Fact]
    public void Every_command_class_is_part_of_the_program()
    {
        var known = Pages.Select(page => (page.Name, page.Summary)).ToHashSet();
        var factories = typeof(CommandLine).Assembly.GetTypes().Where(type => type != typeof(CommandLine))
            .Select(type => type.GetMethod("Create", BindingFlags.Public | BindingFlags.Static, []))
            .Where(method => method?.ReturnType == typeof(Command)).ToList();
        Assert.True(factories.Count > 40);
        Assert.All(factories, create =>
        {
            var page = new CommandPage((Command)create!.Invoke(null, null)!);
            Assert.True(known.Contains((page.Name, page.Summary)), $"Add {create.DeclaringType!.Name} to TopLevelCommands.");
        });
    }

    [Fact]
    public async Task An_alias_has_the_help_of_its_command() =>
        Assert.Equal(await InProcess.RunAsync("help", "scan", "ls"), await InProcess.RunAsync("help", "scan", "list"));

    [Fact]
    public void Every_option_and_argument_is_described() =>
        Assert.All(Pages.SelectMany(page => page.Options.Concat(page.Arguments)), one => Assert.Matches(@"^[A-Z].*\.$", one.Text));

    [Fact]
    public void A_wrapped_example_is_still_one_shell_command() => Assert.Equal(
        ["massif search \\", "    \"a b c d e f\" \\", "    --count"], TextWrap.Command("massif search \"a b c d e f\" --count", 22));

    [Fact]
    public async Task The_committed_reference_is_current()
    {
        var (code, output, _) = await InProcess.RunAsync("help", "--markdown");
        Assert.Equal(0, code);
        Assert.True(
            output == await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "reference", "cli.md")),
            "docs/reference/cli.md is stale. Regenerate it with: ./massif help --markdown > docs/reference/cli.md");
    }

    [Fact]
    public async Task Each_top_level_command_has_a_man_page_that_includes_its_subcommands()
    {
        using var directory = new TemporaryDirectory();
        Assert.Equal((0, "", ""), await InProcess.RunAsync("help", "--man", directory["man1"]));
        Assert.Equal(
            Pages[0].Children.Select(page => $"massif-{page.Name}.1").Append("massif.1").Order(),
            Directory.GetFiles(directory["man1"]).Select(Path.GetFileName).Order());
        var page = await File.ReadAllTextAsync(directory["man1/massif-domain.1"]);
        Assert.StartsWith(".TH MASSIF\\-DOMAIN 1 \"\" ", page, StringComparison.Ordinal);
        Assert.Contains(@"\fB\-\-decisions\-port PORT\fR", page, StringComparison.Ordinal);
    }
}
