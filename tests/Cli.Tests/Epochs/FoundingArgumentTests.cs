namespace Massif.Cli.Tests;

public sealed class FoundingArgumentTests
{
    [Theory]
    [InlineData("init DIR --tokens --address core1=192.0.2.1", "Add --address ID=HOST for core2")]
    [InlineData("init DIR --tokens --address 192.0.2.1", "--listen must be")]
    [InlineData("init DIR --tokens --path-faults 3", "--path-faults")]
    [InlineData("init DIR --valid 1h", "need --tokens")]
    [InlineData("join massif1_abcd DIR", "mistyped")]
    [InlineData("join massif1_abcd", "either DIR or --install")]
    [InlineData("join massif1_abcd DIR --replace", "needs --install")]
    public async Task Bad_arguments_are_named_before_anything_is_written(string line, string message)
    {
        using var directory = new TemporaryDirectory();
        var (code, _, error) = await InProcess.RunAsync([.. line.Split(' ').Select(word => word == "DIR" ? directory["dom"] : word)]);
        Assert.Contains(message, error, StringComparison.Ordinal);
        Assert.Equal(2, code);
        Assert.Empty(Directory.GetFileSystemEntries(directory.Path));
    }
}
