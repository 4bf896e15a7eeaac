using Massif.Domain;
using Massif.Hosting;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Cli;

/// <summary>Keeps a node down after an exit that needs an operator, under a supervisor that restarts after every exit.</summary>
internal sealed class NodeHold(NodeOptions node, TextWriter log) : ITelemetrySource
{
    // The second is for a data disk that no longer accepts writes.
    private readonly string[] _files = [Path.Combine(node.DataDirectory, "held"), Path.Combine(Path.GetTempPath(), $"{node.Id}.held")];

    private string? Reason => Array.Find(_files, File.Exists) is { } file
        ? $"{node.Id} is held after a failure. Read {file}, repair the cause, and delete that file."
        : null;

    public void Mark(int code, Exception? failure)
    {
        if (code != ExitCodes.Disk && (code, node.Role) != (ExitCodes.Failed, NodeRole.Core)) return;
        foreach (var file in _files)
        {
            try
            {
                AtomicFile.Write(file, FormattableString.Invariant($"{TimeProvider.System.GetUtcNow():u} exit code {code}: {failure}\n"));
                return;
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                log.WriteLine($"{file} cannot be written: {error.Message}");
            }
        }
    }

    /// <summary>Waits for the operator. The process stays alive but unready, because only a running container can be entered.</summary>
    /// <exception cref="OperationCanceledException">A signal came first.</exception>
    public async Task WaitAsync()
    {
        if (Reason is not { } reason) return;
        using var signals = new StopSignals();
        await using var server = await MetricsServer.StartAsync(node.MonitorListen ?? node.HttpListen, this);
        await log.WriteLineAsync(reason);
        while (Reason is not null) await Task.Delay(TimeSpan.FromSeconds(1), signals.Token);
    }

    // A failed scrape raises the alert for a node that is down.
    public ValueTask<IReadOnlyList<Metric>> CollectAsync(CancellationToken cancel) => throw new IOException(Reason);

    public ValueTask<NodeHealth> CheckAsync(CancellationToken cancel) => new(new NodeHealth(false, Reason ?? "starting"));
}
