namespace Massif.Integration.Tests.BadDays;

/// <summary>A gateway loses its state or gets an old one back, and every line stands in its file once all the same.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class GatewayTests : IAsyncLifetime
{
    private const string Gateway = "gateway1";
    private int _sent;

    private LiveDomain It { get; } = new(options => options with { Gateways = 1 });

    private NumberedOutput Archive => new(It.At("out/events.jsonl"), "archive");

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await CommandAsync(0, "output", "add", "archive", "--to", "file", $"path={Archive.Path}");
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task An_older_copy_of_its_state_does_no_harm()
    {
        await SendAsync(50);
        await It.StopHereAsync(Gateway);
        var copy = It.At("copy");
        CopyDirectory(It.DataOf(Gateway), copy);
        await It.StartHereAsync(Gateway);
        await SendAsync(50);
        await It.StopHereAsync(Gateway);
        Directory.Delete(It.DataOf(Gateway), recursive: true);
        CopyDirectory(copy, It.DataOf(Gateway));
        await It.StartHereAsync(Gateway);
        await SendAsync(50);
        Assert.Equal(Enumerable.Range(1, _sent), Archive.All());
    }

    [Fact]
    public async Task A_new_gateway_in_its_place_goes_on_where_it_was()
    {
        await SendAsync(50);
        await It.StopHereAsync(Gateway);
        Directory.Delete(It.DataOf(Gateway), recursive: true);
        await CommandAsync(0, "domain", "replace", Gateway, "--yes");
        It.ReadDescription();
        await It.StartHereAsync(Gateway);
        await SendAsync(50);
        Assert.Equal(Enumerable.Range(1, _sent), Archive.All());
    }

    [Fact]
    public async Task A_gateway_that_is_down_is_named_and_one_with_outputs_is_not_removed()
    {
        Assert.Contains(
            "gateway1 still writes archive.", await CommandAsync(2, "domain", "remove", Gateway, "--yes"), StringComparison.Ordinal);
        await SendAsync(1);
        await It.PrintsAsync("archive  gateway1  works", "output", "ls");
        await It.StopHereAsync(Gateway);
        await It.PrintsAsync("gateway1 has no link to the cores", "output", "ls");
        Assert.Matches(
            "(?m)^outputs +PROBLEM +archive: nothing is written: gateway1 has no link to the cores\n +-> Start gateway1",
            await CommandAsync(1, "check"));
    }

    private async Task SendAsync(int count)
    {
        var lines = Enumerable.Range(_sent + 1, count).Select(i => $"<13>1 - web-1 load - - - archive {i}");
        await Senders.SendAsync(It.Listener("syslog-tcp"), lines);
        _sent += count;
        await Wait.UntilAsync(() => Task.FromResult(Archive.Last() == _sent), () => $"{Archive.Last()} of {_sent} lines");
    }

    private async Task<string> CommandAsync(int expected, params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == expected, $"{code}: {output}{error}");
        return output + error;
    }

    private static void CopyDirectory(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from)) File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
    }
}
