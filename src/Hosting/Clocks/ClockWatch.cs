using System.Globalization;
using Massif.Reb.Kernel;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>Asks the clock daemon regularly, and logs when the quality of the wall clock changes.</summary>
/// <param name="clock">The clock.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class ClockWatch(SystemClock clock, ILogger logger)
{
    private const int LooksWithoutDaemon = 10; // A daemon that is not there is looked for less often.
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan AnswerCountsAfter = TimeSpan.FromSeconds(2); // The clock takes it when it is read, once a second.

    /// <summary>Gets the service that does it.</summary>
    public Service Service => new("clock", RunAsync) { ShowsInHealth = false };

    /// <summary>Returns the word for a quality.</summary>
    public static string WordOf(ClockQuality quality) => quality switch
    {
        ClockQuality.Sync => "sync",
        ClockQuality.Holdover => "holdover",
        _ => "unsync",
    };

    private async Task RunAsync(CancellationToken cancel)
    {
        ClockQuality? told = null;
        for (var look = 0; !cancel.IsCancellationRequested; look++)
        {
            if (look % LooksWithoutDaemon == 0 || clock.Daemon is not null) clock.Daemon = await ChronyTracking.AskAsync(cancel);
            await Task.Delay(AnswerCountsAfter, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var state = clock.State;
            if (state.Quality != told) Log(state);
            told = state.Quality;
            await Task.Delay(LookEvery, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void Log(ClockState state)
    {
        var error = string.Create(CultureInfo.InvariantCulture, $"{state.ErrorMicroseconds / 1000.0:0.###} ms");
        if (state.Quality == ClockQuality.Sync) LogSync(logger, error);
        else if (state.Quality == ClockQuality.Holdover) LogHoldover(logger, error);
        else LogUnsync(logger);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "clock: synchronized, maximum error {Error}")]
    private static partial void LogSync(ILogger logger, string error);

    [LoggerMessage(Level = LogLevel.Warning, Message = "clock: holdover, the time source was lost, maximum error {Error}")]
    private static partial void LogHoldover(ILogger logger, string error);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "clock: not synchronized, error unknown; enable chrony or systemd-timesyncd")]
    private static partial void LogUnsync(ILogger logger);
}
