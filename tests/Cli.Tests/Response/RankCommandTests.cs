using System.Text.Json;

namespace Massif.Cli.Tests;

public sealed class RankCommandTests : IDisposable
{
    private const string Model = "ale: 80000, aiv: 60000, countermeasures: [{name: limit, effectiveness: 0.5, coverage: 0.9, cost: 1500}, "
        + "{name: block, effectiveness: 0.8, coverage: 0.6, cost: 800}]";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task It_shows_how_it_read_the_amounts()
    {
        await File.WriteAllTextAsync(_file, $"{{{Model.Replace("80000", "80.000", StringComparison.Ordinal)}}}");
        var (_, output, _) = await InProcess.RunAsync(["response", "rank", _file]);
        Assert.StartsWith("With ale 80 and aiv 60,000:", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Model, "--json", 0, "block 61.84, limit 56.10")]
    [InlineData(Model, "--json --combinations", 0, "limit + block 80.42, block 61.84, limit 56.10")]
    [InlineData("threats: [{alarm: a}, {alarm: b, " + Model + "}]", "--json --threat b", 0, "block 61.84, limit 56.10")]
    [InlineData("threats: [{alarm: a}, {alarm: b, " + Model + "}]", "--json", 2, "")]
    [InlineData(Model + ", alee: 1", "--json", 2, "")]
    public async Task It_prints_one_line_per_countermeasure_without_a_domain(string keys, string options, int exitCode, string expected)
    {
        await File.WriteAllTextAsync(_file, $"{{{keys}}}");
        var (code, output, _) = await InProcess.RunAsync(["response", "rank", _file, .. options.Split(' ')]);
        var rows = output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))
            .Select(row => $"{row.GetProperty("name")} {row.GetProperty("rori").GetRawText()}");
        Assert.Equal((exitCode, expected), (code, string.Join(", ", rows)));
    }
}
