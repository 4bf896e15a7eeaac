using System.Text;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Tests;

/// <summary>A console of four replicas with some logins, and a browser that is signed in.</summary>
public sealed class ConsoleFixture : IAsyncLifetime, IDisposable
{
    public const string Hostile = "<script>document.title='owned'</script><img src=x onerror=\"document.title='owned'\"> \u001b[31mred \u202egnp";

    private readonly TestArchive _archive = new();

    internal TestReplicas Replicas { get; private set; } = null!;

    internal ConsoleServer Console { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (!ToolFactAttribute.IsInstalled("chromium")) return; // All tests with a browser are skipped, or fail in CI.
        Replicas = await TestReplicas.StartAsync(archive: _archive.Open, isNewest: true);
        foreach (var replica in Replicas.Replicas) replica.Lie = status => status with { VoteLog = "ok" };
        var time = DateTimeOffset.UtcNow.AddMinutes(-10);
        foreach (var batch in new[] { Logins("198.51.100.7", 3), Logins("203.0.113.9", 6), [Line(Hostile)] }) Deliver(time, batch);
        Console = await StartConsoleAsync(0);
    }

    public async Task DisposeAsync()
    {
        if (Console is not null) await Console.DisposeAsync();
        if (Replicas is not null) await Replicas.DisposeAsync();
    }

    public void Dispose() => _archive.Dispose();

    /// <summary>Delivers lines at all replicas and in the archive.</summary>
    internal void Deliver(DateTimeOffset time, string[] lines) => Deliver(Batch(time, lines));

    /// <summary>Delivers a batch in the same way.</summary>
    internal void Deliver(byte[] payload)
    {
        Store(payload);
        Replicas.Deliver(_archive.Open.Range.Last, payload);
    }

    /// <summary>Adds a batch to the archive only.</summary>
    internal void Store(byte[] batch)
    {
        _archive.Add(batch);
        _archive.Open.Commit(_archive.Open.Next + 1);
    }

    internal static byte[] Batch(DateTimeOffset time, string[] lines) =>
        Samples.Batch((time - DateTimeOffset.UnixEpoch).Ticks * 100, [.. lines.Select(Encoding.UTF8.GetBytes)]);

    /// <summary>Starts a console for the same replicas.</summary>
    internal Task<ConsoleServer> StartConsoleAsync(int port) => ConsoleServer.StartAsync(
        new(Replicas.Options, new(OwnAddress.Value, port), SignInKey.Create()) { PollPause = ConsolePolls.Interval }, default);

    /// <summary>Opens a page in a browser of its own, and waits until it has its heading.</summary>
    internal async Task<OpenPage> OpenAsync(string path, Screen? screen = null, ConsoleServer? console = null)
    {
        console ??= Console;
        var caughtUp = console.CatchUpAsync();
        var page = await TestBrowser.OpenAsync(console.Address, screen);
        await caughtUp;
        var next = path.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        await page.Page.GotoAsync($"{path}{next}{console.SignInAddress.Query[1..]}");
        await page.Page.Locator("h1").WaitForAsync();
        return page;
    }

    private static string[] Logins(string address, int count) =>
        [.. Enumerable.Range(40_000, count).Select(port => Line($"Failed password for root from {address} port {port} ssh2"))];

    private static string Line(string message) => $"<38>1 - web-1 sshd 77 - - {message}";
}
