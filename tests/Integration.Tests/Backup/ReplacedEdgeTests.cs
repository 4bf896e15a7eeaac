using Massif.Integration.Tests.Erasures;

namespace Massif.Integration.Tests.Backup;

/// <summary>An edge is replaced without a backup.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class ReplacedEdgeTests
{
    [Fact]
    public async Task An_input_whose_reading_has_a_drawn_ID_repeats_no_line()
    {
        await using var it = new LiveDomain(
            options => options with { Relays = 0, PathFaults = 0 },
            it => it.Edit("edge1", "\nedge:\n", $"\nedge:\n  files: [{{name: app, paths: [{it.At("app.log")}], from: beginning}}]\n"));
        var (log, position) = (it.At("app.log"), Path.Combine(it.DataOf("edge1"), "inputs", "app", "position"));
        await it.StartAllHereAsync();

        // Without its position, the input draws an ID, as every input of 0.4.0 did.
        await Wait.UntilAsync(() => File.Exists(position));
        await it.StopHereAsync("edge1");
        File.Delete(position);
        await File.WriteAllLinesAsync(log, ["before 1", "before 2"]);
        await it.StartHereAsync("edge1");
        await it.AwaitAsync("^2\n", "search", "before", "--count");

        await it.StopHereAsync("edge1");
        await it.EditAsync("domain", "replace", "edge1", "--yes");
        Assert.False(File.Exists(position));
        await File.AppendAllLinesAsync(log, ["afterward"]);
        await it.StartHereAsync("edge1");
        await it.AwaitAsync("^1\n", "search", "afterward", "--count");
        Assert.Equal("2", (await it.RunAsync("search", "before", "--count")).Trim());
    }
}
