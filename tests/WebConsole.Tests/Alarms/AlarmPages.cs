using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>People work with alarms in the console of a team. The rules of real replicas judge what they do.</summary>
/// <param name="alarms">How many seconds ago each alarm was raised, and about which address.</param>
public abstract class AlarmPages(params (int SecondsAgo, string Address)[] alarms) : IAsyncLifetime, IDisposable
{
    private readonly TestArchive _archive = new();
    private ulong _last;

    private protected TestTeam Team { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (!ToolFactAttribute.IsInstalled("chromium")) return;
        Team = await TestTeam.StartAsync(archive: _archive.Open);
        foreach (var (secondsAgo, address) in alarms) AddAlarm(secondsAgo, address);
    }

    public async Task DisposeAsync()
    {
        if (Team is not null) await Team.DisposeAsync();
    }

    public void Dispose()
    {
        Dispose(true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool disposing) => _archive.Dispose();

    private protected static ILocator Button(OpenPage open, string name) => open.Page.Locator($"fluent-button:text-is('{name}')");

    private protected static ILocator AlarmLink(OpenPage open, string source) => open.Page.Locator($"tr:has-text('{source}') a.title");

    private protected Task<OpenPage> OpenAsync(string name, PersonRole role, string path) => Team.OpenAsync(name, role, path);

    /// <summary>Raises an alarm about an address, with two events that searches find.</summary>
    protected void AddAlarm(int secondsAgo, string address) =>
        Deliver(FakeReplica.Logins(DateTimeOffset.UtcNow.ToUnixTimeSeconds() - secondsAgo, 2, address));

    /// <summary>Delivers a batch to the rules and the archive.</summary>
    protected void Deliver(byte[] batch)
    {
        _archive.Add(batch);
        _archive.Open.Commit(_archive.Open.Next + 1);
        Team.Replicas.Deliver(++_last, batch);
    }
}
