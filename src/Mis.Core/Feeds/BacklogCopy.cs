using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Storage;

namespace Massif.Mis.Core.Feeds;

/// <summary>Copies the entries that outputs have yet to receive into the backlog, so that a purge need not wait (F11).</summary>
/// <param name="kernel">The kernel.</param>
/// <param name="feed">The feed.</param>
/// <param name="outputs">The outputs.</param>
/// <param name="last">The last position that the purge deletes.</param>
internal sealed class BacklogCopy(IKernel kernel, Feed feed, OutputProtocol outputs, ulong last)
{
    private const string Copying = "the entries that outputs have yet to receive are being copied";

    // The host's thread does nothing else during a step.
    private const int StepEntries = 4_096, StepBytes = 8 * 1024 * 1024;

    private readonly FeedCursor _cursor = new();
    private Dictionary<ulong, RecordAddress> _copied = [];
    private int? _generation; // Of the backlog when the copy began.
    private long _firstFile, _bytes, _ticket;
    private ulong _next;

    private OutputBacklog Backlog => feed.Backlog;

    private bool IsFull => _copied.Count >= OutputBacklog.MaxEntries || _bytes >= Backlog.LimitBytes;

    /// <summary>Does the next step. Returns what it waits for, or null once the journal is not needed any more.</summary>
    public string? Advance()
    {
        last = Math.Max(last, Math.Min(Backlog.Last, feed.Head)); // Another purge may have deleted more.
        if (outputs.FindBehind(last) is not { } reader)
        {
            Backlog.Clear();
            return null;
        }

        if (feed.Head < last || outputs.Entries.ReadRedactions() is null) return Copying;
        if (_generation != Backlog.Generation) Begin();
        if (_next <= last && IsFull) return $"{reader} has yet to receive more entries than its backlog can take";
        if (_next <= last) CopySome();
        if (_next <= last || !kernel.Journal.HasSynced(_ticket)) return Copying;
        Backlog.Commit(_firstFile, _copied);
        return null;
    }

    private void Begin()
    {
        _generation = Backlog.Generation;
        _firstFile = Backlog.BeginCopy();
        _next = outputs.FindLastUnneeded() + 1;
        (_copied, _bytes) = ([], 0);
    }

    private void CopySome()
    {
        var maxBytes = _bytes + StepBytes;
        for (var step = 0; step < StepEntries && _next <= last && _bytes < maxBytes && !IsFull; step++)
            _next = TryCopy(_next) ? _next + 1 : FindNextAbove(_next);
        _ticket = kernel.Journal.RequestSync();
    }

    private bool TryCopy(ulong position)
    {
        var entries = outputs.Entries;
        if (entries.Find(position, _cursor) is not { } found) return false;
        var eventsBefore = entries.FindRecord(position, _cursor)!.CountEvents(position);
        if (kernel.Parts.Domain.TenantAt(found.Entry.Head.Tenant) is not { IsRemoved: false })
            found = new(OutputEntries.Blank(found.Entry));
        found = outputs.IsNeeded(position, found.Entry) ? entries.WithPayload(found) : found with { Payload = null };
        var (address, bytes) = Backlog.Append(position, eventsBefore, found, feed.LastRestart.Epoch);
        _copied[position] = address;
        _bytes += bytes;
        return true;
    }

    private ulong FindNextAbove(ulong gone)
    {
        if (gone >= feed.Log.Low) return gone + 1;
        ulong?[] candidates = [feed.Log.Low, Backlog.NextAbove(gone), feed.Refilled.NextAbove(gone)];
        return candidates.Min()!.Value;
    }
}
