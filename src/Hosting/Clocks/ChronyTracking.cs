using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;

namespace Massif.Hosting;

/// <summary>Asks chronyd how good the wall clock is, with its own program <c>chronyc</c>.</summary>
internal static class ChronyTracking
{
    private const int FieldsMin = 14;
    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(10);

    /// <summary>Returns the answer; null if chrony is not installed or does not run.</summary>
    public static Task<ClockReport?> AskAsync(CancellationToken cancel) => AskAsync(["chronyc"], cancel);

    /// <summary>Asks with another command in the place of <c>chronyc</c>.</summary>
    public static async Task<ClockReport?> AskAsync(string[] command, CancellationToken cancel)
    {
        string[] arguments = [.. command[1..], "-c", "tracking"];
        var start = new ProcessStartInfo(command[0], arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(AnswersWithin);
        Process? process = null;
        try
        {
            process = Process.Start(start)!;
            var text = await process.StandardOutput.ReadToEndAsync(limit.Token);
            await process.WaitForExitAsync(limit.Token);
            return process.ExitCode == 0 ? Read(text) : null;
        }
        catch (Win32Exception)
        {
            return null; // There is no such program.
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            process?.Kill();
            return null;
        }
        finally
        {
            process?.Dispose();
        }
    }

    /// <summary>Reads the line that <c>chronyc -c tracking</c> prints; null if it is something else.</summary>
    /// <remarks>
    /// The fields are those of the report for people (chronyc(1), command tracking): reference, its name, stratum, time of the last
    /// measurement, system time, last offset, RMS offset, frequency, residual frequency, skew, root delay, root dispersion, update
    /// interval, leap status. A positive system time means that the clock is behind.
    /// Chrony documents that the error is at most |system time| +
    /// root dispersion + root delay / 2.
    /// </remarks>
    public static ClockReport? Read(string text)
    {
        var fields = text.Trim().Split(',');
        if (fields.Length < FieldsMin || !TryRead(fields[4], out var system) || !TryRead(fields[10], out var delay)
            || !TryRead(fields[11], out var dispersion)) return null;
        var error = Math.Abs(system) + dispersion + (delay / 2);
        return new(fields[13] != "Not synchronised", (long)Math.Ceiling(Math.Min(error, uint.MaxValue) * 1e6), -system);
    }

    private static bool TryRead(string field, out double seconds) =>
        double.TryParse(field, NumberStyles.Float, CultureInfo.InvariantCulture, out seconds) && double.IsFinite(seconds);
}
