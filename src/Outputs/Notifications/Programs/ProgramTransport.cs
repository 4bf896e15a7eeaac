using System.ComponentModel;
using System.Diagnostics;
using System.Security.Cryptography;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Programs;

/// <summary>
/// Starts a program for each message, without a shell and arguments. It gets the message as one line of JSON on standard input.
/// </summary>
internal sealed class ProgramTransport(ProgramOptions options, DestinationContext context) : ITransport
{
    private const int ErrorMax = 4_096; // Characters that are read of what it says.

    /// <inheritdoc />
    public async Task<string?> SendAsync(Notification message, CancellationToken cancel)
    {
        await CheckAsync(cancel);
        using var process = Start();
        using var timeout = new CancellationTokenSource(options.Timeout, context.Time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            var error = ReadAsync(process.StandardError, end.Token);
            var output = ReadAsync(process.StandardOutput, end.Token);
            await WriteAsync(process, message, end.Token);
            await process.WaitForExitAsync(end.Token);
            if (process.ExitCode == 0) return null;
            var said = HttpAnswer.Shown(await error + " " + await output);
            throw new DestinationException($"{options.Path} exited with code {process.ExitCode}{(said.Length > 0 ? ": " : "")}{said}");
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new DestinationException($"{options.Path} did not exit within {options.Timeout.TotalSeconds:0} s and was killed.");
        }
        finally
        {
            if (!process.HasExited) process.Kill(entireProcessTree: true);
        }
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => default;

    private static async Task WriteAsync(Process process, Notification message, CancellationToken cancel)
    {
        try
        {
            await process.StandardInput.BaseStream.WriteAsync(message.Json, cancel);
            await process.StandardInput.BaseStream.WriteAsync("\n"u8.ToArray(), cancel);
            process.StandardInput.Close();
        }
        catch (IOException)
        {
            // It does not want to read all. Its exit code says whether that is right.
        }
    }

    /// <summary>Reads to the end, so that the program never waits, and keeps the beginning.</summary>
    private static async Task<string> ReadAsync(StreamReader reader, CancellationToken cancel)
    {
        var (kept, buffer) = ("", new char[ErrorMax]);
        while (await reader.ReadAsync(buffer, cancel) is > 0 and var length)
            if (kept.Length < ErrorMax) kept += new string(buffer, 0, length);
        return kept;
    }

    private async Task CheckAsync(CancellationToken cancel)
    {
        try
        {
            await using var file = File.OpenRead(options.Path);
            if (Convert.ToHexStringLower(await SHA256.HashDataAsync(file, cancel)) == options.Sha256) return;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DestinationException($"{options.Path} cannot be read: {failure.Message}", failure);
        }

        throw new DestinationException($"{options.Path} was not started: its SHA-256 does not match the output's sha256 setting.");
    }

    private Process Start()
    {
        var start = new ProcessStartInfo(options.Path)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = "/",
        };
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception failure)
        {
            throw new DestinationException($"{options.Path} cannot be started: {failure.Message}", failure);
        }
    }
}
