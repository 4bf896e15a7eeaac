using System.CommandLine;
using System.Net;
using Massif.Provisioning;

namespace Massif.Cli.Tests.Tenants;

/// <summary>A console as <c>massif console</c> runs it, and clients that keep cookies and do not follow redirects.</summary>
internal sealed class TestConsole : IAsyncDisposable
{
    public const string Password = "correct horse battery";

    private readonly CancellationTokenSource _stop = new();
    private readonly Dictionary<HttpClient, CookieContainer> _browsers = [];
    private readonly List<PageConnection> _pages = [];
    private Task _running = Task.CompletedTask;
    private string _file = "";

    /// <summary>Gets the address. That of a personal console signs a browser in.</summary>
    public Uri Address { get; private set; } = null!;

    public static async Task<TestConsole> StartPersonalAsync(string home)
    {
        var (console, started) = (new TestConsole(), new TaskCompletionSource<Uri>());
        console._running =
            ConsoleRun.EmbeddedAsync(ParseQuietly(), home, OwnAddress.AnyPort, started.SetResult, console._stop.Token);
        console.Address = await Wait.ForAsync(started.Task);
        return console;
    }

    public static async Task<TestConsole> StartTeamAsync(string home)
    {
        var console = new TestConsole { _file = Path.Combine(home, "console.yaml") };
        using (var ports = new FreePorts()) console.Address = new($"http://{OwnAddress.Value}:{ports.Next()}/");
        var text = NewOperator.ConsoleText(Path.GetFileName(home), "massif", new(console.Address.Host, console.Address.Port));
        await File.WriteAllTextAsync(console._file, text);
        console._running = ConsoleRun.ForTeamAsync(ParseQuietly(), console._file, console._stop.Token);
        await ExpectStatusAsync(console.NewBrowser(), "/readyz", HttpStatusCode.OK);
        return console;
    }

    /// <summary>Waits for a status, also while the console starts or restarts.</summary>
    public static Task ExpectStatusAsync(HttpClient browser, string path, HttpStatusCode status) => Wait.UntilAsync(
        async () =>
        {
            try
            {
                using var response = await browser.GetAsync(path);
                return response.StatusCode == status;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        },
        () => $"{path} never returns {status}.");

    public HttpClient NewBrowser()
    {
        var cookies = new CookieContainer();
        var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, CookieContainer = cookies };
        var browser = new HttpClient(handler) { BaseAddress = Address };
        _browsers.Add(browser, cookies);
        return browser;
    }

    /// <summary>Returns a browser that is signed in to a personal console.</summary>
    public async Task<HttpClient> EnterAsync()
    {
        var browser = NewBrowser();
        using var response = await browser.GetAsync(Address);
        return browser;
    }

    public Task<(int Code, string Output, string Error)> TryLinkAsync(params string[] user) =>
        InProcess.RunAsync(["console", "link", .. user, "-c", _file]);

    /// <summary>Returns the secret of a new link. It waits until the cores and the console know the user.</summary>
    public async Task<string> LinkAsync(params string[] user)
    {
        var last = (Code: 0, Output: "", Error: "");
        await Wait.UntilAsync(async () => (last = await TryLinkAsync(user)).Code == 0, () => last.Error);
        return last.Output.Trim().Split("?key=")[1];
    }

    /// <summary>Returns a browser that has used a link to choose a password.</summary>
    public async Task<HttpClient> JoinAsync(string key, string password = Password)
    {
        var browser = NewBrowser();
        using var response = await browser.PostAsJsonAsync("/join/password", new { key, password });
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return browser;
    }

    /// <summary>Opens a page until the console stops.</summary>
    public async Task OpenAsync(HttpClient browser, string path, Action<ReadOnlyMemory<byte>> changed) =>
        _pages.Add(await PageConnection.OpenAsync(browser, new(Address, path), _browsers[browser], changed));

    public async ValueTask DisposeAsync()
    {
        foreach (var page in _pages) await page.DisposeAsync();
        foreach (var browser in _browsers.Keys) browser.Dispose();
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private static ParseResult ParseQuietly()
    {
        var parse = CommandLine.Create().Parse("console");
        parse.InvocationConfiguration.Output = TextWriter.Null;
        return parse;
    }
}
