using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs.Programs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Collections;

/// <summary>Runs a collection once for each command that requests it, and passes on each line of its output as a message.</summary>
internal sealed class CollectionInput(CollectionOptions options, InputContext context) : IInput
{
    private long _dropped;

    public IReadOnlyList<InputCounter> Counters => [new("massif_collection_dropped_bytes_total", Interlocked.Read(ref _dropped))];

    public void Open()
    {
        // The program is verified before each run.
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            await foreach (var command in context.Commands.RequestsFor(options.Name).Reader.ReadAllAsync(cancel))
            {
                var result = await CollectAsync(command, cancel);
                context.Commands.Collected?.Invoke(result);
            }
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The next start reports the command that was interrupted.
        }
    }

    public void Dispose()
    {
    }

    private async Task<CollectionResult> CollectAsync(ulong command, CancellationToken cancel)
    {
        var output = new CollectionOutput();
        var error = await RunProgramAsync(output, cancel);
        var (lines, dropped) = output.Take();
        Interlocked.Add(ref _dropped, dropped);
        var facts = new MessageFacts
        {
            Host = Encoding.UTF8.GetBytes(Environment.MachineName),
            App = Encoding.UTF8.GetBytes(options.App),
            Labels =
            [
                MessageLabel.Of("collection", options.Name),
                MessageLabel.Of("command_id", command.ToString("x16", CultureInfo.InvariantCulture)),
            ],
        };
        foreach (var line in lines)
        {
            cancel.ThrowIfCancellationRequested();
            var kept = line[..Math.Min(line.Length, options.Messages.BytesMax + 1)];
            var known = kept.Length == line.Length ? facts : facts with { LeftOutBytes = line.Length - kept.Length };
            await context.Sink.Message(context.Number, kept.ToArray(), peer: null, known);
        }

        await context.Sink.MessagesDurable(context.Number).WaitAsync(cancel);
        var sent = FormattableString.Invariant($"{lines.Count} line{(lines.Count == 1 ? "" : "s")} collected");
        if (dropped > 0) sent += FormattableString.Invariant($", {dropped} bytes beyond the limit dropped");
        return new(options.Name, command, error is null, error is null ? sent : lines.Count == 0 ? error : $"{error}; {sent}");
    }

    /// <summary>Returns why the run failed; null if it succeeded.</summary>
    private async Task<string?> RunProgramAsync(CollectionOutput output, CancellationToken cancel)
    {
        try
        {
            var link = new FileInfo(options.Run);

            // A program that acts by the name under which it is started would do something else.
            if (link.LinkTarget is not null && link.ResolveLinkTarget(returnFinalTarget: true) is { } file && file.Name != link.Name)
                return $"{options.Run} was not run, because it is a link to {file.FullName}. Name that file, or call it from a script";
            using var program = SealedProgram.Of(options.Run, options.Sha256);
            var start = new ProcessStartInfo(program.Path, options.Arguments);
            start.Environment.Clear();
            start.Environment["PATH"] = LimitedRun.SearchPath;
            var end = await LimitedRun.RunAsync(start, input: "", options.Timeout, cancel, output.ReadAsync);
            if (end.Code == 0) return end.IsOutputOpen ? $"{options.Run} left a process running, so its output may be incomplete" : null;
            return $"{options.Run} exited with code {end.Code}{(end.LastError.Length > 0 ? ": " : "")}{EventText.Printable(end.LastError)}";
        }
        catch (Exception failure) when (failure is not OperationCanceledException) // The host waits for a result in every case.
        {
            return failure switch
            {
                TimeoutException => $"{options.Run} {failure.Message}",
                Win32Exception => $"{options.Run} cannot be started: {failure.Message}",
                _ => failure.Message,
            };
        }
    }
}
