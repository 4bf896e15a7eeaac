using System.Diagnostics;
using System.Globalization;
using System.Net;
using Massif.Hosting;
using Massif.Warden;

namespace Massif.Cli;

/// <summary>Runs nodes and restarts them until asked to end, then ends them.</summary>
/// <param name="nodes">The nodes, not started yet.</param>
/// <param name="log">The common log.</param>
/// <param name="whenReady">Lines to log when all nodes are ready.</param>
/// <param name="findNew">Returns the nodes that were added to the domain on this machine since the last call.</param>
internal sealed class UpRun(IReadOnlyList<UpNode> nodes, UpLog log, IReadOnlyList<string> whenReady, Func<IReadOnlyList<UpNode>> findNew)
{
    // Shorter than the 30 s after which StopSignals ends this program in any case.
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PauseBetweenLooks = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PauseBetweenChanges = TimeSpan.FromSeconds(1); // Before the directory is looked at again.
    private static readonly TimeSpan SlowStart = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LinkTime = TimeSpan.FromSeconds(15); // Ready nodes may still be connecting their redundant links.

    /// <summary>Gets the console to start when the nodes are ready; null for none.</summary>
    public UpConsole? Console { get; init; }

    /// <summary>
    /// Runs the nodes. Ends early if all of them have ended and no restart would help, and if the first start of a node finds its port,
    /// address or directory in use: usually this domain or another one runs there already.
    /// </summary>
    /// <returns>The exit code: 4 after such a first start, 1 if a node was not restarted because that would not help.</returns>
    public async Task<int> RunAsync(CancellationToken stop)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop);
        using var shutdown = end.Token.Register(log.BeginShutdown);
        log.Say($"starting {string.Join(", ", nodes.Select(node => node.Id))}");
        var ready = TellWhenReadyAsync(end.Token);
        var added = RunNewAsync(end);
        await Task.WhenAll(nodes.Select(node => KeepRunningAsync(node, end)));
        await end.CancelAsync();
        await added;
        await ready;
        var busy = nodes.Where(node => node.IsBusy).ToArray();
        if (busy.Length == 0) log.EndStartup(); // The run may have ended during the start.
        foreach (var node in busy) log.Say($"cannot start {node.LastError}"); // It begins with the node's id.
        if (busy.Length > 0) return ExitCodes.Busy;
        var givenUp = nodes.Where(node => node.IsGivenUp).Select(node => node.Id).ToArray();
        if (givenUp.Length == 0) return ExitCodes.Ok;
        log.Say($"these nodes exited and were not restarted: {string.Join(", ", givenUp)}");
        return ExitCodes.Failed;
    }

    private async Task RunNewAsync(CancellationTokenSource end)
    {
        var running = new List<Task>();
        while (await PausedAsync(PauseBetweenChanges, end.Token))
        {
            foreach (var node in findNew())
            {
                log.Say($"{node.Id} was added to the domain; starting it");
                running.Add(KeepRunningAsync(node, end));
            }
        }

        await Task.WhenAll(running);
    }

    private async Task KeepRunningAsync(UpNode node, CancellationTokenSource end)
    {
        var stop = end.Token;
        for (var failures = 1; ; failures++)
        {
            var began = Stopwatch.GetTimestamp();
            node.Start();
            var code = await EndOfAsync(node, stop);
            if (code == ExitCodes.Busy && node.Starts == 1)
            {
                node.IsBusy = true;
                await end.CancelAsync();
            }

            if (stop.IsCancellationRequested) return;
            if (node.WasRemoved)
            {
                log.Say($"{node.Id} was removed");
                while (node.WasRemoved)
                    if (!await PausedAsync(PauseBetweenChanges, stop)) return;
            }

            if (node.WasReplaced)
            {
                log.Say($"{node.Id} was replaced; the new one is started");
                failures = 0;
                continue;
            }

            if (RestartRule.WhyNot(node.Role, code) is { } reason)
            {
                node.IsGivenUp = true;
                log.Say($"{node.Id} exited with code {Number(code)} and is not restarted: {reason}. Its last lines have details");
                return;
            }

            if (Stopwatch.GetElapsedTime(began) >= RestartRule.LongEnough) failures = 1;
            var delay = RestartRule.DelayAfter(failures);
            // Exit code 0 means that it was asked to end. Ctrl-C reaches all processes of a terminal, and this one may handle it
            // last.
            if (code != 0) log.Say($"{node.Id} exited with code {Number(code)} and will be restarted in {Number(delay.TotalSeconds)} s");
            if (!await PausedAsync(delay, stop)) return;
        }
    }

    /// <summary>Returns the exit code of a node. When the program must end, or the node was replaced or removed, ends it first.</summary>
    /// <remarks>A node that was replaced may never learn it: its peers do not know its key any more.</remarks>
    private async Task<int> EndOfAsync(UpNode node, CancellationToken stop)
    {
        try
        {
            while (!HasChanged())
                if (await Task.WhenAny(node.End, Task.Delay(PauseBetweenChanges, stop)) == node.End || stop.IsCancellationRequested) break;
            if (!HasChanged() || node.End.IsCompleted) return await node.End.WaitAsync(stop);
            node.AskToStop();
        }
        catch (OperationCanceledException)
        {
            node.AskToStop();
        }

        try
        {
            return await node.End.WaitAsync(StopTime, CancellationToken.None);
        }
        catch (TimeoutException)
        {
            log.Say($"{node.Id} did not stop within {Number(StopTime.TotalSeconds)} s and was killed");
            node.Kill();
            return await node.End;
        }

        bool HasChanged() => node.WasReplaced || node.WasRemoved;
    }

    private async Task TellWhenReadyAsync(CancellationToken stop)
    {
        using var http = HttpClients.Create(TimeSpan.FromSeconds(2));
        var waiting = nodes.ToList();
        var (began, isSlow) = (Stopwatch.GetTimestamp(), false);
        while (waiting.Count > 0)
        {
            var reportsSlow = !isSlow && Stopwatch.GetElapsedTime(began) >= SlowStart;
            foreach (var node in waiting.ToArray())
            {
                if (node.IsGivenUp || await IsReadyAsync(http, node, stop)) waiting.Remove(node);
                else if (!reportsSlow) break; // Polling the others would only take CPU time from nodes that are starting.
            }

            if (waiting.Count > 0 && !await PausedAsync(PauseBetweenLooks, stop)) return;
            if (waiting.Count == 0 || !reportsSlow) continue;
            isSlow = true;
            log.EndStartup();
            log.Say($"still waiting for {string.Join(", ", waiting.Select(node => node.Id))}");
        }

        var ready = nodes.Count(node => !node.IsGivenUp);
        if (ready == 0) return;
        var console = Console is null ? null : await Console.StartAsync(stop);
        log.Say(ready == nodes.Count
            ? $"all nodes are ready: {Number(ready)}"
            : $"{Number(ready)} of {Number(nodes.Count)} nodes are ready");
        foreach (var line in whenReady) log.Say(line);
        if (console is not null) log.Say(console);
        if (await PausedAsync(LinkTime, stop)) log.EndStartup();
        if (Console is not null) await Console.Completion;
    }

    /// <summary>Returns whether a node is ready; the answer of another process at its address does not count.</summary>
    private static async Task<bool> IsReadyAsync(HttpClient http, UpNode node, CancellationToken stop)
    {
        if (node.Health is not { } health) return node.HasSpoken;
        try
        {
            using var answer = await http.GetAsync(new Uri($"http://{health}/readyz"), stop);
            return answer.StatusCode == HttpStatusCode.OK
                && answer.Headers.TryGetValues(MetricsServer.ProcessHeader, out var process)
                && process.Any(text => int.TryParse(text, CultureInfo.InvariantCulture, out var id) && node.Owns(id));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Waits; false if the program must end.</summary>
    private static async Task<bool> PausedAsync(TimeSpan pause, CancellationToken stop)
    {
        await Task.Delay(pause, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !stop.IsCancellationRequested;
    }

    private static string Number(IFormattable number) => number.ToString(null, CultureInfo.InvariantCulture);
}
