using System.CommandLine;
using System.Net;
using System.Text;

namespace Massif.Cli;

/// <summary>Serves the personal console of a directory until <paramref name="stop"/>, and reports its address once it listens.</summary>
internal delegate Task ServeConsole(ParseResult parse, string directory, IPEndPoint listen, Action<Uri> started, CancellationToken stop);

/// <summary>The personal console that <c>massif up</c> serves. Its failure never affects the nodes or the exit code.</summary>
/// <param name="directory">The directory that <c>massif up</c> runs.</param>
/// <param name="port">The preferred loopback port. If it is unavailable, the system chooses one.</param>
/// <param name="log">The common log.</param>
/// <param name="serve">Runs the console.</param>
internal sealed class UpConsole(string directory, int port, UpLog log, ServeConsole serve)
{
    /// <summary>Fixed, so that a browser keeps its saved searches, and not 7700, so that <c>massif console</c> can run as well.</summary>
    public const int DefaultPort = 7790;

    /// <summary>Gets a task that completes when the console has stopped.</summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>Starts the console, which runs until <paramref name="stop"/>. Returns its line for the summary.</summary>
    public async Task<string> StartAsync(CancellationToken stop)
    {
        var home = Path.Combine(directory, "clients", "operator");
        if (!Directory.Exists(home)) return $"console: not started, because {home} does not exist";
        if (File.Exists(Path.Combine(directory, "domain.yaml"))) home = directory; // It also has the assets.
        if (await TryStartAsync(home, port, stop) is { } address) return $"console: {address}";
        return await TryStartAsync(home, 0, stop) is { } other
            ? $"console: {other} (port {port} is not available)"
            : $"console: not started; to see why, run: massif console --domain {home}";
    }

    private async Task<Uri?> TryStartAsync(string home, int wanted, CancellationToken stop)
    {
        var started = new TaskCompletionSource<Uri?>(TaskCreationOptions.RunContinuationsAsynchronously);
        Completion = RunAsync(home, wanted, started, stop);
        return await started.Task;
    }

    private async Task RunAsync(string home, int wanted, TaskCompletionSource<Uri?> started, CancellationToken stop)
    {
        await using var messages = new LineWriter(line =>
        {
            if (started.Task is { IsCompleted: true, Result: not null }) log.Say($"console: {line}");
        });
        var parse = new RootCommand().Parse([]);
        (parse.InvocationConfiguration.Output, parse.InvocationConfiguration.Error) = (TextWriter.Null, TextWriter.Synchronized(messages));
        try
        {
            await serve(parse, home, new(IPAddress.Loopback, wanted), started.SetResult, stop);
        }
        catch (Exception failure)
        {
            await messages.WriteLineAsync(failure.Message);
        }

        if (!started.TrySetResult(null) && !stop.IsCancellationRequested)
            log.Say($"console: stopped; to start another one, run: massif console --domain {home}");
    }

    private sealed class LineWriter(Action<string> write) : TextWriter
    {
        private readonly StringBuilder _line = new();

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value)
        {
            if (value != '\n')
            {
                _line.Append(value);
                return;
            }

            write(_line.ToString());
            _line.Clear();
        }
    }
}
