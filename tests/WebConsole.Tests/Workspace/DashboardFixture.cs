using System.Text;

namespace Massif.WebConsole.Tests;

/// <summary>A team console whose archive has 9 lines about 17 failed logins, one successful login, and a line with markup.</summary>
public sealed class DashboardFixture : IAsyncLifetime, IDisposable
{
    private readonly TestArchive _archive = new();

    internal TestTeam Team { get; private set; } = null!;

    internal DateTimeOffset Start { get; } =
        DateTimeOffset.FromUnixTimeSeconds((DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 60 * 60) - 3600);

    public async Task InitializeAsync()
    {
        Team = await TestTeam.StartAsync(archive: _archive.Open);
        Deliver(1, Failed("root", 1));
        Deliver(20, [.. Enumerable.Repeat(Failed("root", 2), 6)]);
        Deliver(600, $"message repeated 9 times: [ {Failed("deploy", 3)}]", Failed("a\"b\\c", 4));
        Deliver(900, "Accepted password for ann from 203.0.113.5 port 22 ssh2", "Invalid user x from 203.0.113.4", ConsoleFixture.Hostile);
        _archive.Open.Commit(100); // Alarms take positions in the feed too, so the archive would seem to lag.
    }

    public async Task DisposeAsync() => await Team.DisposeAsync();

    public void Dispose() => _archive.Dispose();

    private static string Failed(string user, int address) => $"Failed password for {user} from 203.0.113.{address} port 40000 ssh2";

    private void Deliver(int second, params string[] messages)
    {
        var lines = messages.Select(message => Encoding.UTF8.GetBytes($"<38>1 - web-1 sshd 77 - - {message}"));
        var payload = Samples.Batch((Start.ToUnixTimeSeconds() + second) * 1_000_000_000, [.. lines]);
        _archive.Add(payload);
        _archive.Open.Commit(_archive.Open.Next + 1);
        Team.Replicas.Deliver(_archive.Open.Range.Last, payload);
    }
}
