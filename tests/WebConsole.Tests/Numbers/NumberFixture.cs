using System.Text;
using Massif.Events;

namespace Massif.WebConsole.Tests;

/// <summary>A team console with 14 logins on web-1 around a midnight in New York, and 3 of Massif's own events from there.</summary>
public sealed class NumberFixture : IAsyncLifetime, IDisposable
{
    internal const string Period = "since=2026-10-01T00:00:00Z&until=2026-11-10T00:00:00Z";

    private readonly TestArchive _archive = new();

    /// <summary>Gets the range. On November 1, the clocks of New York go back.</summary>
    internal static SearchSpan Span { get; } = new(new(2026, 10, 1, 0, 0, 0, TimeSpan.Zero), new(2026, 11, 10, 0, 0, 0, TimeSpan.Zero));

    internal TestTeam Team { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Team = await TestTeam.StartAsync(archive: _archive.Open);
        var midnight = new DateTimeOffset(2026, 11, 2, 0, 0, 0, TimeSpan.FromHours(-5));
        Store(midnight.AddMinutes(-30), "bob", 5, "1.1");
        Store(midnight.AddMinutes(-20), "Bob", 1, "1.10");
        Store(midnight.AddMinutes(-10), "a\"b\\c", 1, "10.0.0.0/8");
        Store(midnight.AddMinutes(10), "ann", 4, "10.1.2.3");
        Store(midnight.AddMinutes(20), "zoë", 2, "");
        Store(midnight.AddMinutes(30), "bob", 1, null);
        Store(midnight.AddMinutes(40), "admin", 3, null, Datasets.Massif);
        _archive.Open.Commit(100);
    }

    public async Task DisposeAsync() => await Team.DisposeAsync();

    public void Dispose() => _archive.Dispose();

    private void Store(DateTimeOffset time, string user, int count, string? label, EventWord? dataset = null)
    {
        var line = Encoding.UTF8.GetBytes($"<38>1 - web-1 sshd 77 - - Failed password for {user} from 203.0.113.{count} port 22 ssh2");
        _archive.Add(Samples.Batch(time.ToUnixTimeSeconds() * 1_000_000_000, Enumerable.Repeat(line, count), draft =>
        {
            if (label is not null) draft.AddAttribute("v"u8, Encoding.UTF8.GetBytes(label));
            if (dataset is { } own) draft.Dataset = own;
        }));
    }
}
