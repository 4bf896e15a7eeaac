namespace Massif.Integration.Tests.Erasures;

[Trait(Tier.Name, Tier.System)]
public sealed class SourceNameTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Only_the_erasure_of_a_source_name_makes_the_edge_forget_it()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, PathFaults = 0 });
        await domain.StartAllHereAsync();
        string[] lines = ["order of carol", "order of dave"];
        await Senders.SendAsync(
            domain.Listener("syslog-tcp"),
            [.. lines.Select(line => $"<14>1 - jdoe-laptop shop - - - {line}"), "<14>1 - web-1 shop - - - order of erin"]);
        await domain.AwaitAsync("^3\n", "search", "order", "--count");

        await EraseAsync("carol", done: 1);
        Assert.Contains("jdoe-laptop", (await domain.AskAsync("edge1", "sources")).Text, StringComparison.Ordinal);
        await EraseAsync("host.name:jdoe-laptop", done: 2);
        Assert.DoesNotContain("jdoe-laptop", (await domain.AskAsync("edge1", "sources")).Text, StringComparison.Ordinal);

        async Task EraseAsync(string query, int done)
        {
            await domain.RunAsync("erase", query, "--reason", "Request 14", "--yes");
            await domain.AwaitAsync($"(?s)(operator +1 +done.*){{{done}}}", "erase", "status");
        }
    }
}
