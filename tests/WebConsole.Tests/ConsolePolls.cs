using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tests;

/// <summary>How the console of a test learns what has changed in the replicas.</summary>
internal static class ConsolePolls
{
    /// <summary>
    /// Each poll costs about 20 requests and renders every open page again, so a shorter interval keeps a processor busy.
    /// </summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);

    /// <summary>
    /// Waits until the console knows the alarms that the replicas have at this call, and what users did with them.
    /// </summary>
    public static async Task CatchUpAsync(this ConsoleServer console)
    {
        var domain = console.Services.GetRequiredService<DomainWatch>();
        var called = domain.UtcNow;
        await console.Services.GetRequiredService<AlarmWorkWatch>().AskAsync(default);
        await Wait.UntilAsync(() => domain.Now.At > called);
    }
}
