using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace Massif.Mis.Edge.Inputs.Programs;

/// <summary>How a program ended.</summary>
/// <param name="Code">Its exit code.</param>
/// <param name="FirstError">The first line of its standard error that is not empty; empty if there is none.</param>
/// <param name="LastError">The last one.</param>
internal sealed record ProgramEnd(int Code, string FirstError, string LastError)
{
    /// <summary>Gets whether a process that it left behind keeps its standard output open.</summary>
    public bool IsOutputOpen { get; init; }
}

/// <summary>Runs a program with a time limit, without a shell.</summary>
internal static class LimitedRun
{
    /// <summary>The <c>PATH</c> of configured programs.</summary>
    public const string SearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    // A process that the program leaves behind can hold its standard error open. The rest of it is not worth a longer wait.
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(1);

    // The output and the reason of a failure are worth more, and on a busy machine the reader can be late.
    private static readonly TimeSpan LastWordsOfFailure = TimeSpan.FromSeconds(10);

    /// <summary>Runs it to its end.</summary>
    /// <param name="start">What to run.</param>
    /// <param name="input">Its standard input.</param>
    /// <param name="limit">How long it may run. Then it is stopped, with the processes that it started.</param>
    /// <param name="cancel">Stops it, too.</param>
    /// <param name="readOutput">Reads its standard output to the end; null to discard it.</param>
    /// <exception cref="Win32Exception">It cannot be started.</exception>
    /// <exception cref="TimeoutException">It did not end in time and was stopped.</exception>
    public static async Task<ProgramEnd> RunAsync(
        ProcessStartInfo start, string input, TimeSpan limit, CancellationToken cancel, Func<Stream, Task>? readOutput = null)
    {
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        start.WorkingDirectory = "/";
        using var process = Process.Start(start)!;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(limit);
        var (errors, others) = (new Lines(), new Lines());
        try
        {
            var output = readOutput?.Invoke(process.StandardOutput.BaseStream) ?? others.ReadAsync(process.StandardOutput);
            var reading = Task.WhenAll(errors.ReadAsync(process.StandardError), output);
            await WriteAsync(process, input, end.Token);
            await process.WaitForExitAsync(end.Token);
            var timeout = process.ExitCode == 0 && readOutput is null ? LastWords : LastWordsOfFailure;
            await reading.WaitAsync(timeout, end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return new(process.ExitCode, errors.First, errors.Last) { IsOutputOpen = readOutput is not null && !output.IsCompleted };
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new TimeoutException($"timed out after {limit.TotalSeconds:0} s and was killed");
        }
        finally
        {
            if (!process.HasExited) process.Kill(entireProcessTree: true);
            if (readOutput is not null) // Otherwise each process that is left behind would keep two pipes and their readers.
            {
                process.StandardOutput.Dispose();
                process.StandardError.Dispose();
            }
        }
    }

    private static async Task WriteAsync(Process process, string input, CancellationToken cancel)
    {
        try
        {
            await process.StandardInput.WriteAsync(input.AsMemory(), cancel);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // It ended before it read all. Its exit code says whether that is right.
        }
    }

    /// <summary>Reads to the end, so that the program never waits, and keeps the first and the last line.</summary>
    private sealed class Lines
    {
        private const int LengthMax = 300; // Characters that are kept of a line.
        private readonly StringBuilder _line = new();

        public string First { get; private set; } = "";

        public string Last { get; private set; } = "";

        public async Task ReadAsync(StreamReader reader)
        {
            var buffer = new char[4096];
            try
            {
                while (await reader.ReadAsync(buffer, CancellationToken.None) is > 0 and var length)
                {
                    foreach (var one in buffer.AsSpan(0, length))
                    {
                        if (one == '\n') End();
                        else if (_line.Length < LengthMax) _line.Append(one);
                    }
                }
            }
            catch (Exception closed) when (closed is IOException or ObjectDisposedException or OperationCanceledException)
            {
                // Nobody waits for the rest any more.
            }

            End();
        }

        private void End()
        {
            var text = _line.ToString().Trim();
            _line.Clear();
            if (text.Length == 0) return;
            if (First.Length == 0) First = text;
            Last = text;
        }
    }
}
