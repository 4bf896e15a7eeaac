using System.Text.Json.Nodes;

namespace Massif.Integration.Tests.Diversity;

/// <summary>Runs the commands of docs/operate/resilience.md, each recipe with the loss that it survives.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class ResilienceRecipeTests
{
    [Theory]
    [InlineData("Hardened single node")]
    [InlineData("Loosely coupled group")]
    [InlineData("Closely coupled group")]
    [InlineData("Guests on one host")]
    [InlineData("Twin quad")]
    public async Task A_level_survives_its_loss(string section) =>
        Assert.Matches("during|after", $"{(await RunAsync(section))[^1]["user.name"]}");

    [Fact]
    public async Task A_hierarchy_keeps_the_first_id_and_the_fields_through_an_outage()
    {
        var events = (await RunAsync("Hierarchy of domains")).FindAll(one => $"{one["user.name"]}" == "during");
        var (lower, upper) = (events[0], events[^1]);
        Assert.Equal($"branch {lower["event.id"]}", $"{upper["labels.origin_domain"]} {upper["labels.origin_id"]}");
        Assert.All(
            lower.Where(field => !JsonNode.DeepEquals(field.Value, upper[field.Key])),
            field => Assert.Matches(@"^(event\.(id|created)|tags|log\.source\..*|massif\.time\.(error_us|late_ms))$", field.Key));
    }

    [Fact]
    public async Task A_search_of_both_levels_counts_a_forwarded_event_once_and_fails_without_one_level()
    {
        const string Count = "massif search 'user.name == during | stats count() as n by massif.domain' --json --domain hq --domain branch";
        var lines = await RunAsync("Hierarchy of domains", $"{Count}\ncrash branch/nodes/core1\nif {Count}; then exit 1; fi");
        Assert.Equal("""{"massif.domain":"branch","n":1}""", lines[^3].ToJsonString());
        Assert.Equal("hq", $"{lines[^2]["massif.domain"]}");
        Assert.Equal("branch", $"{lines[^1]["incomplete"]!["domain"]}");
    }

    private static string CodeOf(string section) => File.ReadAllText(Path.Combine(Checkout.Root, "docs", "operate", "resilience.md"))
        .Split($"\n## {section}\n")[1].Split("```bash\n")[1].Split("```")[0];

    private static async Task<List<JsonObject>> RunAsync(string section, string then = "")
    {
        using var directory = new TemporaryDirectory();
        var net = $"127.{1 + ((Environment.ProcessId >> 7) % 60)}";
        var subnet = Environment.ProcessId % 128;
        // Listeners on 127.0.0.1 move to an address of this test, so that they cannot collide with another domain.
        Scripts.Write(directory["bin/massif"], $"""
            #!/bin/sh
            [ "$1" = init ] || exec dotnet '{PublishedProgram.Assembly}' "$@"
            dotnet '{PublishedProgram.Assembly}' "$@" && sed -i 's/"127.0.0.1:/"{net}.{subnet}.200:/' "$2"/nodes/*/node.yaml
            """);
        var script = $"""
            PATH=$PWD/bin:$PATH NET={net}.{subnet} PRIVATE={net}.{subnet + 128}
            trap 'kill -9 $(jobs -p) || true; wait' EXIT
            {CodeOf("Rehearse a recipe")}
            {CodeOf(section)}
            {then}
            """;
        var result = await Shell.RunAsync("bash", ["-exc", script], directory.Path);
        Assert.True(result.Code == 0, result.Output + result.Error);
        return [.. result.Output.Split('\n').Where(line => line.StartsWith('{')).Select(line => JsonNode.Parse(line)!.AsObject())];
    }
}
