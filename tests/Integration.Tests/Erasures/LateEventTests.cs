using Massif.Client;

namespace Massif.Integration.Tests.Erasures;

/// <summary>Erasures, holds and cases with events that arrive hours after they happened.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LateEventTests : IAsyncLifetime
{
    private readonly DateTime _written = DateTime.UtcNow.AddHours(-6);

    private LiveDomain It { get; } = new(options => options with { Replicas = 1, Relays = 0 });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_period_selects_events_by_when_they_happened_and_a_hold_by_either_time()
    {
        string[] names = ["alice", "bertha", "carl", "dora"], then = ["--since", "7h", "--until", "5h"];
        await SendAsync(names.Select(name => $"shop: export by {name}"));
        await It.ArchivedAsync("export", names.Length);

        Assert.Contains("No events match", await EraseAsync("alice", "--since", "1h"), StringComparison.Ordinal);
        Assert.Contains("No events match", await EraseAsync("alice", [.. then, "--clock", "arrival"]), StringComparison.Ordinal);
        Assert.Contains("Events erased: 1.", await EraseAsync("alice", then), StringComparison.Ordinal);
        Assert.Contains("Events erased: 1.", await EraseAsync("bertha", "--since", "1h", "--clock", "arrival"), StringComparison.Ordinal);

        await It.RunAsync(["hold", "add", "case-1", .. then, "--reason", "Counsel"]);
        Assert.Contains("The legal hold case-1 covers", await EraseAsync("carl"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_case_finds_the_events_of_a_late_alarm_and_of_its_search()
    {
        const int Attempts = 90;
        var attack = Enumerable.Range(1024, Attempts).Select(n => $"sshd[7]: Failed password for root from 203.0.113.9 port {n} ssh2");
        await SendAsync([.. attack, "shop: bystander"]);
        await It.ArchivedAsync("bystander", 1);
        var alarm = (await It.Client.GetAlarmsAsync(default)).Alarms.First(one => one.Rule == "ssh-bruteforce").Id;

        await It.RunAsync("incident", "attach", alarm, "--search", "bystander", "--until", "5h");
        Assert.Contains($"{Attempts + 1} events", await It.RunAsync("incident", "keep", alarm), StringComparison.Ordinal);
    }

    private Task SendAsync(IEnumerable<string> texts) =>
        Senders.SendAsync(It.Listener("syslog-tcp"), texts.Select(text => $"<38>{_written:s}Z web-1 {text}"));

    private async Task<string> EraseAsync(string name, params string[] period)
    {
        var (_, output, error) = await It.TryAsync(["erase", $"export AND {name}", .. period, "--reason", "Request 1", "--yes"]);
        return output + error;
    }
}
