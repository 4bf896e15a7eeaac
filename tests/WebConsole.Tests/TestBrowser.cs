using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>The pages of one test in Debian's chromium.</summary>
internal sealed class TestBrowser : IAsyncDisposable
{
    private const string HeadlessShell = "/usr/bin/chromium-headless-shell";

    // The full browser also builds a window with its own pages for each context, which takes a second.
    private static readonly string Program = File.Exists(HeadlessShell) ? HeadlessShell : "/usr/bin/chromium";

    // A start takes seconds, so all tests share one browser. Playwright closes it when this process ends.
    private static readonly Lazy<Task<IBrowser>> Shared = new(() => Task.Run(async () =>
        await (await Playwright.CreateAsync()).Chromium.LaunchAsync(new() { ExecutablePath = Program, Args = ["--disable-gpu"] })));

    private readonly ConcurrentQueue<IBrowserContext> _contexts = new();
    private readonly IBrowser _browser;

    private TestBrowser(IBrowser browser) => _browser = browser;

    public static async Task<TestBrowser> StartAsync() => new(await Shared.Value);

    /// <summary>Opens an empty page that shares nothing with others.</summary>
    public async Task<OpenPage> OpenAsync(int width = 1440, ColorScheme colours = ColorScheme.Light)
    {
        var size = new ViewportSize { Width = width, Height = 900 };
        var context = await _browser.NewContextAsync(new() { ViewportSize = size, ColorScheme = colours });
        _contexts.Enqueue(context);
        context.SetDefaultTimeout((float)Wait.Hang.TotalMilliseconds);
        // Playwright checks only where the mouse button goes down. If data arrives and moves the control before the button goes up,
        // the click is silently lost, unless the control has captured the pointer.
        await context.AddInitScriptAsync(
            "addEventListener('pointerdown', e => e.target.closest('a, button, summary, label, fluent-button') "
            + "&& e.target.setPointerCapture(e.pointerId), true)");
        return new(context, await context.NewPageAsync());
    }

    /// <summary>Waits until a part of the browser has closed, but not for ever: how the browser ends is not what is tested.</summary>
    public static Task CloseAsync(Func<Task> close) => Task.WhenAny(Task.Run(close), Task.Delay(TimeSpan.FromMinutes(1)));

    public async ValueTask DisposeAsync()
    {
        while (_contexts.TryDequeue(out var context)) await CloseAsync(() => context.CloseAsync());
    }
}
