using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Mis.Core.Feeds;

/// <summary>Copies the newest entries, and those that outputs lack, into the backlog before a purge (F11).</summary>
/// <remarks>A full copy waits for the provider's readers, and for a tenant's unless another's erasure waits.</remarks>
/// <param name="kernel">The kernel.</param>
/// <param name="feed">The feed.</param>
/// <param name="outputs">The outputs.</param>
/// <param name="last">The last position that the purge deletes.</param>
internal sealed class BacklogCopy(IKernel kernel, Feed feed, OutputProtocol outputs, ulong last)
{
    private const string Copying = "the entries that readers of the feed may still need are being copied";

    // The host's thread does nothing else during a step.
    private const int StepEntries = 4_096, StepBytes = 8 * 1024 * 1024;

    private readonly FeedCursor _cursor = new();
    private RecentEntries _recent = new(feed, last);
    private BacklogShares _shares = new(feed.Backlog.LimitBytes);
    private IReadOnlyList<ushort> _erasing = [];
    private bool _servesAwaited; // Whether the copy was made while a reader that it waits for was behind.
    private List<BacklogRecord> _copied = [];
    private (ulong First, long EventsBefore, OutputEntry Entry)? _run; // Skipped, and not appended yet.
    private int? _generation; // Of the backlog when the copy began.
    private long _firstFile, _bytes, _receivedBytes, _ticket;
    private ulong _next;

    /// <summary>Gets the function that lists the tenants whose erasures wait for the purge.</summary>
    public Func<IReadOnlyList<ushort>> ListErasing { get; init; } = static () => [];

    private OutputBacklog Backlog => feed.Backlog;

    // The next position can end a run and add a record of its own. The newest entries have their own limits.
    private bool IsFull =>
        _next < _recent.First && (_copied.Count + 2 > OutputBacklog.MaxRecords || _bytes >= Backlog.LimitBytes);

    /// <summary>Does the next step. Returns what it waits for, or null once the journal is not needed any more.</summary>
    public string? Advance()
    {
        last = Math.Max(last, Math.Min(Backlog.Last, feed.Head)); // Another purge may have deleted more.
        if (feed.Head < last || outputs.Entries.ReadRedactions() is null) return Copying;
        if (_recent.Last != last) _recent = new(feed, last);
        if (!_recent.Advance()) return Copying;
        _erasing = ListErasing();
        var awaited = outputs.FindBehind(_recent.First - 1, IsAwaited);
        if (IsFull) ForgetReceived();
        if (IsFull && _servesAwaited && awaited is null) Abandon();
        if (_generation != Backlog.Generation) Begin();
        _servesAwaited |= awaited is not null;
        if (IsFull) return $"{awaited ?? "an output"} has yet to receive more entries than its backlog can take";
        if (_next <= last) CopySome();
        if (_next <= last || !kernel.Journal.HasSynced(_ticket)) return Copying;
        Backlog.Commit(_firstFile, _copied);
        return null;
    }

    private void Begin()
    {
        _generation = Backlog.Generation;
        _firstFile = Backlog.BeginCopy();
        _next = Math.Min(outputs.FindLastUnneeded() + 1, _recent.First);
        (_copied, _run, _bytes, _receivedBytes) = ([], null, 0, 0);
        (_shares, _servesAwaited) = (new(Backlog.LimitBytes), false);
    }

    private bool IsAwaited(OutputSession output) =>
        output.Definition.Tenant is var owner && (owner.IsDefault || _erasing.All(tenant => tenant == owner.Number));

    /// <summary>Gives up a copy that is full of what it no longer waits for. In the next one, the shares limit that.</summary>
    private void Abandon()
    {
        if (Backlog.Last == 0) Backlog.Clear();
        _generation = null;
    }

    /// <summary>Makes room by what the outputs have received since the copy began.</summary>
    private void ForgetReceived()
    {
        var unneeded = outputs.FindLastUnneeded();
        var received = _copied.TakeWhile(record => record.Last <= unneeded).ToList();
        var bytes = received.Sum(record => (long)record.Bytes);
        _copied.RemoveRange(0, received.Count);
        _bytes -= bytes;
        _receivedBytes += bytes;
        // Those records stay on the disk, so at some point the copy begins again.
        if (_receivedBytes >= Backlog.LimitBytes && Backlog.Last == 0) Backlog.Clear();
    }

    private void CopySome()
    {
        var maxBytes = _bytes + StepBytes;
        var readers = outputs.ListBehind(last);
        for (var step = 0; step < StepEntries && _next <= last && _bytes < maxBytes && !IsFull; step++)
            _next = CopyFrom(_next, readers);
        if (_next > last) EndRun();
        _ticket = kernel.Journal.RequestSync();
    }

    /// <summary>Copies or skips a position, and returns the next one.</summary>
    private ulong CopyFrom(ulong position, long[] readers)
    {
        var entries = outputs.Entries;
        if (entries.Find(position, _cursor) is not { } found)
        {
            EndRun();
            return FindNextAbove(position);
        }

        var eventsBefore = entries.FindRecord(position, _cursor)!.CountEvents(position);
        var hasOwner = kernel.Parts.Domain.TenantAt(found.Entry.Head.Tenant) is { IsRemoved: false };
        var limited = outputs.Sessions.Where(one => one.Needs(position, found.Entry) && !IsAwaited(one))
            .Select(one => one.Reader).ToList();
        _shares.Review(limited);
        var isNeeded = hasOwner && outputs.IsNeeded(position, found.Entry, _shares.CutOff);
        if (isNeeded || (position >= _recent.First && found.Skipped is null))
        {
            var before = _bytes;
            EndRun();
            var kept = hasOwner ? Carry(position, found, isNeeded) : new(OutputEntries.Blank(found.Entry), Array.Empty<byte>());
            Append(position, eventsBefore, kept);
            _shares.Charge(limited, _bytes - before);
            return position + 1;
        }

        var skipped = found.Skipped ?? new(position, Array.FindAll(readers, reader => !_shares.CutOff.Contains(reader)));
        if (_run?.Entry.Skipped!.Readers.SequenceEqual(skipped.Readers) == false) EndRun();
        var run = _run ?? (position, eventsBefore, found);
        _run = run with { Entry = run.Entry with { Skipped = skipped } };
        return skipped.Last + 1;
    }

    /// <summary>Returns what is stored of an entry. Only in a batch is it certain which bytes an erasure concerns.</summary>
    private OutputEntry Carry(ulong position, in OutputEntry found, bool isNeeded)
    {
        var head = found.Entry.Head;
        if (head.Kind == OutputItemKind.Batch) return outputs.Entries.WithPayload(found);
        if (head.Kind == OutputItemKind.Frontier) return found; // It quotes nothing, and all cores must send the same.
        if (position > outputs.Entries.ReadRedactions()!.LastAgreedAt(head.Tenant)) return found;
        var blank = OutputEntries.Blank(found.Entry);
        var entry = isNeeded ? found.Entry : blank with { Head = blank.Head with { Tenant = head.Tenant } };
        return new(entry) { MayQuoteErased = true };
    }

    private void EndRun()
    {
        if (_run is var (first, eventsBefore, entry)) Append(first, eventsBefore, entry);
        _run = null;
    }

    private void Append(ulong position, long eventsBefore, OutputEntry entry)
    {
        _copied.Add(Backlog.Append(position, eventsBefore, entry, feed.LastRestart.Epoch));
        _bytes += _copied[^1].Bytes;
    }

    private ulong FindNextAbove(ulong gone)
    {
        if (gone >= feed.Log.Low) return gone + 1;
        ulong?[] candidates = [feed.Log.Low, Backlog.NextAbove(gone), feed.Refilled.NextAbove(gone)];
        return candidates.Min()!.Value;
    }
}
