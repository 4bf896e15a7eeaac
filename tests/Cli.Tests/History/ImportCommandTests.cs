using System.Security.Cryptography;
using System.Text.Json;

namespace Massif.Cli.Tests.History;

/// <summary><c>massif import</c> on a domain as <c>massif init</c> makes it.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ImportCommandTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new(
        options => options with { Replicas = 1, Faults = 0, Relays = 0, PathFaults = 0 },
        domain =>
        {
            domain.Edit("edge1", "  probes: [all]", "  pipeline: [{drop: noise, if: noise}]\n  probes: [all]");
            domain.Edit("core1", "  # archive: {days: 30}", "  archive: {limit_gib: 1}");
        });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task An_old_attack_is_stored_once_at_its_dates_and_raises_no_alarm()
    {
        const string Attack = "Dec 31 23:59:00 old-1 sshd[9]: Failed password for root from 203.0.113.5 port 4000 ssh2";
        // Random text does not compress, so it needs several parts.
        var filler = Enumerable.Range(0, 900).Select(_ => $"Jan  1 01:00:00 old-1 app: {RandomNumberGenerator.GetHexString(1_000)}");
        var log = It.At("auth.log");
        await File.WriteAllLinesAsync(log, [.. Enumerable.Repeat(Attack, 50), "Jan  1 00:00:00 old-1 app: noise", .. filler, "no date"]);
        File.SetLastWriteTimeUtc(log, new(2025, 1, 2, 0, 0, 0, DateTimeKind.Utc));
        await It.ReadyAsync("core1", "edge1");

        Assert.Equal((952, 952, null), await ImportAsync(log, "--dry-run"));
        Assert.Equal((952, 952, 951), await ImportAsync(log, "--yes", "--timezone", "Europe/Berlin"));
        Assert.Equal((952, 0, 951), await ImportAsync(log, "--yes"));

        var listed = JsonElement.Parse(await RunAsync("import", "ls", "--json"));
        var hash = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(log)));
        Assert.Equal(hash, listed.GetProperty("sha256").GetString());
        Assert.Contains(hash, await RunAsync("history"), StringComparison.Ordinal);
        var ofImport = $"labels.import:{listed.GetProperty("id")}";
        await Wait.UntilAsync(async () => await CountAsync("2025-01-01T00:00:00Z", "2025-01-01T00:00:01Z") == "901", () => "no events");
        Assert.Equal("50", await CountAsync("2024-12-31T22:59:00Z", "2024-12-31T22:59:01Z"));
        Assert.DoesNotContain("203.0.113.5", await RunAsync("alarm", "ls", "--json"), StringComparison.Ordinal);

        await Senders.SendAsync(It.Listener("syslog-tcp"), ["<13>1 - old-1 app - - - live"]);
        var followed = await RunAsync("tail", "--from", "beginning", "--where", "host.name:old-1", "--count", "1");
        Assert.Contains("app: live", followed, StringComparison.Ordinal);

        async Task<string> CountAsync(string since, string until) =>
            (await RunAsync("search", ofImport, "--since", since, "--until", until, "--count")).Trim();
    }

    [Fact]
    public async Task Options_name_the_time_column_and_the_order_of_dates_and_accept_a_damaged_file()
    {
        var export = It.At("export.csv");
        await File.WriteAllTextAsync(export, "when,message\n3/4/2025 10:00,whole\n3/4/2025 10:01,\"cut\nhere");
        await It.ReadyAsync("core1", "edge1");
        string[] command = ["import", export, "--dry-run", "--json", "--timezone", "UTC"];
        foreach (var option in new[] { "--time-field when", "--date-order dmy", "--partial" })
        {
            var (code, _, error) = await InProcess.RunAsync([.. command, "--domain", It.Home]);
            Assert.Equal(1, code);
            Assert.Contains(option.Split(' ')[0], error, StringComparison.Ordinal);
            command = [.. command, .. option.Split(' ')];
        }

        var result = JsonElement.Parse(await RunAsync(command));
        Assert.Equal(1, result.GetProperty("records").GetInt32());
        Assert.StartsWith("2025-04-03T10:00:00", result.GetProperty("first").GetString(), StringComparison.Ordinal);
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync([.. arguments, "--domain", It.Home]);
        Assert.True(code == 0, error);
        return output;
    }

    private async Task<(int Records, int New, int? Events)> ImportAsync(params string[] arguments)
    {
        var result = JsonElement.Parse(await RunAsync(["import", .. arguments, "--json"]));
        return (
            result.GetProperty("records").GetInt32(), result.GetProperty("new_records").GetInt32(),
            result.TryGetProperty("events", out var events) && events.ValueKind == JsonValueKind.Number ? events.GetInt32() : null);
    }
}
