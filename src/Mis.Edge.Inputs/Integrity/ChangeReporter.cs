using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Reports what scans have found, and advances the baseline when the events are durable.</summary>
internal sealed class ChangeReporter(IntegrityOptions options, InputContext context, Baseline baseline, BaselineStore store)
{
    /// <summary>The most memory of one report: its messages with the longest paths, their saved form, and the audit records.</summary>
    public const long MemoryBytes = (2L * MessagesMax * 24 * 1024) + (4L * AuditTrail.TailBytes);

    private const int MessagesMax = 500; // Each report writes the whole baseline.

    private static readonly TimeSpan LongestEnd = TimeSpan.FromSeconds(5);
    private static readonly byte[] Host = Encoding.UTF8.GetBytes(Environment.MachineName), App = [.. "massif-integrity"u8];

    private readonly string _run = Guid.NewGuid().ToString();
    private long _nextNumber = 1;

    /// <summary>Gets the time, nanoseconds since 1970 UTC.</summary>
    public long Now => (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;

    /// <summary>Finishes the report of the last run, and reports the loss of the baseline if there is a reason for one.</summary>
    public async Task ResumeAsync(string? loss, CancellationToken cancel)
    {
        var pending = store.LoadPending();
        if (pending is not null) await SendAsync(pending, cancel);
        if (loss is not null) await SendAsync(Prepare([ChangeMessages.OfLostBaseline(loss)], []), cancel);
        if (pending is not null || loss is not null) store.Save(baseline);
    }

    /// <summary>Reports the changes and new blind spots of a scan, and returns those spots.</summary>
    public async Task<IReadOnlyList<BlindSpot>> ReportAsync(WatchPattern pattern, PathScan scan, CancellationToken cancel)
    {
        var hidden = new Dictionary<string, long>();
        foreach (var spot in baseline.BlindSpots) hidden.TryAdd(spot.Path, spot.HiddenBefore);
        var changes = scan.Changes.ToLookup(change => IsNews(change, hidden));
        foreach (var change in changes[false]) baseline.Apply(change);
        foreach (var part in changes[true].Chunk(MessagesMax))
        {
            cancel.ThrowIfCancellationRequested();
            await SendAsync(Prepare([.. part.Select(new ChangeMessages(options, part, Now).Of)], part), cancel);
            store.Save(baseline);
        }

        var added = scan.BlindSpots.Where(spot => !hidden.ContainsKey(spot.Path)).ToList();
        if (added.Count > 0) await SendAsync(Prepare([.. added.Select(ChangeMessages.Of)], []), cancel);
        var kept = scan.BlindSpots.ExceptBy(added.Select(spot => spot.Path), spot => spot.Path);
        var before = baseline.BlindSpots.RemoveAll(spot => spot.Pattern == pattern.Text);
        baseline.BlindSpots.AddRange([.. kept.Select(spot => spot with { HiddenBefore = hidden[spot.Path] }), .. added]);
        if (added.Count > 0 || before != scan.BlindSpots.Count()) store.Save(baseline);
        return added;
    }

    /// <summary>A file is not new if it is first seen only because the settings have changed or a blind spot has ended.</summary>
    private bool IsNews(FileChange change, Dictionary<string, long> hidden)
    {
        if (change.New is not { } entry) return true;
        if (change.Old is { } old) return entry.DifferencesTo(old).Any();
        var wasHidden = WatchScope.WithParents(entry.Path).Any(path => entry.Stamp.Changed < hidden.GetValueOrDefault(path));
        return baseline.Scope.Covers(entry) && !wasHidden;
    }

    private PendingReport Prepare(IReadOnlyList<byte[]> messages, IReadOnlyList<FileChange> changes)
    {
        var report = new PendingReport(_run, _nextNumber, Now, messages, changes);
        _nextNumber += messages.Count;
        store.SavePending(report);
        return report;
    }

    /// <summary>Sends a saved report. When it is durable, the baseline takes its changes.</summary>
    private async Task SendAsync(PendingReport report, CancellationToken cancel)
    {
        var origin = SourceMark.OriginOf(options.Name, report.Run);
        var facts = new MessageFacts { Host = Host, App = App, Time = report.Time };
        foreach (var (index, message) in report.Messages.Index())
        {
            var bytes = message.AsMemory(0, Math.Min(message.Length, options.Messages.BytesMax + 1));
            await context.Sink.MarkedMessage(context.Number, bytes, new(origin, report.FirstNumber + index), facts);
        }

        var durable = context.Sink.MessagesDurable(context.Number);
        await durable.WaitAsync(cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await durable.WaitAsync(LongestEnd, context.Time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!durable.IsCompleted) throw new OperationCanceledException(cancel);
        await durable;
        foreach (var change in report.Changes) baseline.Apply(change);
    }
}
