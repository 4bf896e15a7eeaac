using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Massif.Mutation.Workers;

/// <summary>The runner's side of a worker. The process starts with the first request, and again after it was stopped.</summary>
/// <param name="host">The path of the test assembly.</param>
/// <param name="replacements">Paths of assemblies that replace the built ones.</param>
/// <param name="timeLimit">The time after which a request counts as hanging.</param>
/// <param name="scratch">The directory for temporary files, which a test that is stopped leaves behind.</param>
internal sealed class Worker(string host, IReadOnlyList<string> replacements, TimeSpan timeLimit, string scratch) : IDisposable
{
    /// <summary>Failed tests leave threads and memory behind, so a process that has grown to this size is replaced.</summary>
    private const long WorkingSetBytesMax = 2L << 30;

    /// <summary>The first lines of a crash name its cause.</summary>
    private const int ErrorLinesMax = 10;

    private static readonly Dictionary<string, string> Settings = new()
    {
        ["MASSIF_TEST_TIER"] = "Mutants", // Randomized tests try all their fixed cases. The deep tier would draw fresh ones.
        ["DOTNET_GCHeapHardLimit"] = "0x100000000", // 4 GiB, for a mutant that allocates without end.
        ["DOTNET_gcConcurrent"] = "0",

        // The reasons are in tests/tests.runsettings.
        ["DOTNET_EnableWriteXorExecute"] = "0",
        ["DOTNET_TC_CallCountingDelayMs"] = "0",
        ["DOTNET_TC_CallCountThreshold"] = "400",
    };

    private readonly List<string> _errorLines = [];
    private Process? _process;

    /// <summary>Gets the time after which a wait in a test gives up, which kills many mutants: 20 s with the default limit.</summary>
    public TimeSpan WaitTimeout { get; } = TimeSpan.FromSeconds(Math.Ceiling(timeLimit.TotalSeconds / 15));

    public async Task<Reply> RunAsync(Request request)
    {
        _process ??= Start();
        lock (_errorLines) _errorLines.Clear();
        using var limit = new CancellationTokenSource(timeLimit);
        Reply reply;
        try
        {
            reply = await ExchangeAsync(_process, request, limit.Token);
        }
        catch (OperationCanceledException)
        {
            reply = new(Outcome.Hung, $"no result after {timeLimit.TotalSeconds} s") { ProcessorTime = timeLimit };
        }

        if (reply.Outcome is Outcome.Crashed or Outcome.Hung || reply.WorkingSetBytes > WorkingSetBytesMax) Stop();
        return reply;
    }

    /// <summary>Ends the process, and with it whatever its runs have left in static fields.</summary>
    public void Stop()
    {
        if (_process is null) return;
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit(timeLimit);
        _process.Dispose();
        _process = null;
    }

    public void Dispose() => Stop();

    private async Task<Reply> ExchangeAsync(Process process, Request request, CancellationToken limit)
    {
        try
        {
            await process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request));
        }
        catch (IOException)
        {
            // The process has ended, which is reported below.
        }

        while (await process.StandardOutput.ReadLineAsync(limit) is { } line)
        {
            if (line.StartsWith(Reply.Marker, StringComparison.Ordinal))
                return JsonSerializer.Deserialize<Reply>(line.AsSpan(Reply.Marker.Length))!;
        }

        await process.WaitForExitAsync(limit);
        lock (_errorLines) return new(Outcome.Crashed, string.Join('\n', _errorLines.Prepend($"exit code {process.ExitCode}")));
    }

    private Process Start()
    {
        // The test project's configuration has the frameworks and the runtime settings that its tests need.
        string[] arguments =
        [
            "exec", "--runtimeconfig", Path.ChangeExtension(host, "runtimeconfig.json"), typeof(Worker).Assembly.Location,
            WorkerProgram.Option, host, .. replacements,
        ];
        var dotnet = Path.Combine(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "../../../dotnet");
        var start = new ProcessStartInfo(dotnet, arguments)
        {
            WorkingDirectory = Path.GetDirectoryName(host),
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in Settings) start.Environment[name] = value;
        start.Environment["MASSIF_TEST_WAIT_TIMEOUT"] = WaitTimeout.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        start.Environment["TMPDIR"] = scratch;

        var process = Process.Start(start)!;
        process.ErrorDataReceived += (_, error) =>
        {
            lock (_errorLines)
            {
                if (error.Data is not null && _errorLines.Count < ErrorLinesMax) _errorLines.Add(error.Data);
            }
        };
        process.BeginErrorReadLine();
        return process;
    }
}
