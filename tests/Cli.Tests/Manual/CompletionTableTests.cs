namespace Massif.Cli.Tests;

/// <summary>What the completion scripts offer.</summary>
public sealed class CompletionTableTests
{
    private static readonly CommandPage Root = new(CommandLine.Create());
    private static readonly CompletionTable Table = new(Root);

    [Theory]
    [InlineData("massif search --parquet", "file", "")]
    [InlineData("massif status --domain", "dir", "")]
    [InlineData("massif search --since", "text", "")]
    [InlineData("massif core -c", "file", "")]
    public void The_value_of_an_option_is_completed_by_its_kind(string option, string first, string further) =>
        Assert.Equal((option, first, further), Table.Values.Single(value => value.Key == option));

    [Fact]
    public void A_flag_takes_no_value() => Assert.DoesNotContain(Table.Values, value => value.Key == "massif search --count");

    [Theory]
    [InlineData("massif completion", "words bash fish zsh", "text")]
    [InlineData("massif check-config", "file")]
    [InlineData("massif help", "command")]
    [InlineData("massif status", "text")]
    public void Only_a_list_is_completed_beyond_the_last_argument(string path, params string[] kinds) =>
        Assert.Equal(kinds, Table.Commands.Single(command => command.Path == path).Kinds);

    [Fact]
    public void An_alias_is_completed_like_its_command() => Assert.Equal(
        Table.Commands.Single(command => command.Path == "massif scan ls").Options,
        Table.Commands.Single(command => command.Path == "massif scan list").Options);

    [Fact]
    public void Every_command_offers_help_once() =>
        Assert.All(Table.Commands, command => Assert.Single(command.Options, option => option.Word == "--help"));

    [Theory]
    [InlineData("bash", "complete -")]
    [InlineData("zsh", "#compdef massif")]
    [InlineData("fish", "complete -c massif")]
    public async Task The_script_of_each_shell_registers_itself_and_knows_every_command(string shell, string registration)
    {
        var (code, script, _) = await InProcess.RunAsync("completion", shell);
        Assert.Equal(0, code);
        Assert.Contains(registration, script, StringComparison.Ordinal);
        Assert.All(Root.Tree, page => Assert.Contains($"'{page.Path}'", script, StringComparison.Ordinal));
    }
}
