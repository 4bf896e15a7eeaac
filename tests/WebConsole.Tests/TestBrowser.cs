using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>Debian's chromium.</summary>
internal sealed class TestBrowser : IAsyncDisposable
{
    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;

    private TestBrowser(IPlaywright playwright, IBrowser browser) => (_playwright, _browser) = (playwright, browser);

    public static async Task<TestBrowser> StartAsync()
    {
        var playwright = await Playwright.CreateAsync();
        return new(playwright, await playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" }));
    }

    /// <summary>Opens an empty page that shares nothing with others.</summary>
    public async Task<OpenPage> OpenAsync(int width = 1440, ColorScheme colours = ColorScheme.Light)
    {
        var size = new ViewportSize { Width = width, Height = 900 };
        var context = await _browser.NewContextAsync(new() { ViewportSize = size, ColorScheme = colours });
        context.SetDefaultTimeout((float)Wait.Hang.TotalMilliseconds);
        return new(context, await context.NewPageAsync());
    }

    /// <summary>Waits until a part of the browser has closed, but not for ever: how the browser ends is not what is tested.</summary>
    public static Task CloseAsync(Func<Task> close) => Task.WhenAny(Task.Run(close), Task.Delay(TimeSpan.FromMinutes(1)));

    public async ValueTask DisposeAsync()
    {
        await CloseAsync(() => _browser.CloseAsync());
        await CloseAsync(() => Task.Run(_playwright.Dispose));
    }
}
