namespace Massif.Cli.Tests;

/// <summary>A command that is created without the others behaves as it does among them.</summary>
public sealed class SingleCommandTests
{
    [Fact]
    public void Every_command_is_listed_under_its_name() => Assert.All(
        TopLevelCommands.Groups.SelectMany(group => group.Commands), command => Assert.Equal(command.Name, command.Create().Name));

    [Theory]
    [InlineData("block ls", "massif blocks")] // Not a block of the address "ls".
    [InlineData("source ls --address 127.0.0.1:9100", "massif sources")]
    [InlineData("user add ann viewer", "massif user set")]
    [InlineData("unblock 192.0.2.1 --dry-run --yes", "massif unblock")]
    public void Synonyms_and_shared_options_work(string line, string path)
    {
        var parsed = CommandLine.ParseAlone(line.Split(' '));
        Assert.NotNull(parsed);
        Assert.Equal(path, CommandPage.PathOf(parsed.CommandResult.Command));
    }
}
