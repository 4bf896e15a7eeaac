using System.ComponentModel;
using System.Diagnostics;

namespace Massif.Warden;

/// <summary>Starts the child processes of drivers.</summary>
internal static class Subprocess
{
    private static readonly TimeSpan ToolTimeout = TimeSpan.FromMinutes(2);

    public static Process Start(ProcessStartInfo start)
    {
        try
        {
            start.RedirectStandardInput = true; // The pipe closes when the warden ends, even if it is killed.
            return Process.Start(start)!;
        }
        catch (Win32Exception error)
        {
            throw new IOException(error.Message, error);
        }
    }

    /// <summary>Runs a short command that must succeed, and returns its output.</summary>
    public static async Task<string> CallAsync(ProcessStartInfo start, string input = "", TimeSpan? timeout = null)
    {
        start.RedirectStandardOutput = true;
        using var process = Start(start);
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        var (output, line) = (process.StandardOutput.ReadToEndAsync(), $"{start.FileName} {string.Join(' ', start.ArgumentList)}");
        try
        {
            await Task.WhenAll(output, process.WaitForExitAsync()).WaitAsync(timeout ?? ToolTimeout);
        }
        catch (TimeoutException error)
        {
            process.Kill(entireProcessTree: true);
            throw new IOException($"{line} timed out", error);
        }

        return process.ExitCode == 0 ? (await output).Trim() : throw new IOException($"{line} exited with code {process.ExitCode}");
    }
}
