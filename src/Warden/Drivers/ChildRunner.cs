using System.Diagnostics;
using System.Globalization;

namespace Massif.Warden;

/// <summary>Runs a long-lived child, and records it so that the next warden process can end it.</summary>
internal sealed class ChildRunner(WardenOptions options)
{
    // Shorter than the 20 s that "massif up" gives the warden.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private readonly string _record = Path.Combine(options.Data, "child.pid");

    /// <summary>Returns the exit code. To stop the child, it closes its input, calls <paramref name="ask"/>, and then kills it.</summary>
    public async Task<int> RunAsync(ProcessStartInfo start, Action started, Func<Task>? ask, CancellationToken stop)
    {
        using var child = Subprocess.Start(start);
        try
        {
            await File.WriteAllTextAsync(_record, $"{child.Id} {ProcessFacts.Of(child.Id)?.Birth}", CancellationToken.None);
            started();
            await child.WaitForExitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            child.StandardInput.Close();
            if (!child.HasExited && ask is not null) await ask();
            using var timeout = new CancellationTokenSource(StopTimeout);
            await child.WaitForExitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            if (!child.HasExited) child.Kill(entireProcessTree: true);
            await child.WaitForExitAsync(CancellationToken.None);
        }

        return child.ExitCode;
    }

    /// <summary>Kills a child that has outlived its warden, for example because it was frozen.</summary>
    public async Task KillLeftoverAsync()
    {
        if (!File.Exists(_record) || (await File.ReadAllTextAsync(_record)).Split(' ') is not [var text, var birth]
            || !int.TryParse(text, CultureInfo.InvariantCulture, out var id))
            return;
        for (var began = Stopwatch.GetTimestamp(); ProcessFacts.Of(id)?.Birth == birth; await Task.Delay(Pause))
        {
            if (Stopwatch.GetElapsedTime(began) > StopTimeout) throw new IOException($"the process {id} of an earlier start does not end");
            try
            {
                using var leftover = Process.GetProcessById(id);
                leftover.Kill(entireProcessTree: true);
            }
            catch (Exception error) when (error is ArgumentException or AggregateException)
            {
                // It has just ended, or the timeout reports it.
            }
        }
    }
}
