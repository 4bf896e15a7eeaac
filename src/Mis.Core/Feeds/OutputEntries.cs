using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Erasures;
using Massif.Replicated.Feeds;
using Massif.Replicated.Formats;

namespace Massif.Mis.Core.Feeds;

/// <summary>An entry of the feed as outputs get it.</summary>
/// <param name="Entry">The entry. If it is an erased alarm, it belongs to no tenant and has no data.</param>
/// <param name="Payload">The packed batch, or its remaining events unpacked; null if only the journal can have it.</param>
/// <param name="Missing">The indexes of the batch's erased events, ascending; null for none.</param>
internal readonly record struct OutputEntry(FeedEntry Entry, ReadOnlyMemory<byte>? Payload = null, ushort[]? Missing = null)
{
    /// <summary>Gets the run of the backlog that it stands for; null for a real entry.</summary>
    public SkippedRun? Skipped { get; init; }

    /// <summary>Gets whether it is no batch, and was carried from before an erasure of its tenant.</summary>
    /// <remarks>It has its data only if a lagging output needed it. For the tenant's other readers, it is a gap.</remarks>
    public bool MayQuoteErased { get; init; }

    /// <summary>Gets whether it has lost its data for that reason.</summary>
    public bool IsEmptied => MayQuoteErased && Entry.Data.IsEmpty;
}

/// <summary>Reads the entries for outputs from the backlog or the feed, without what is erased (F11).</summary>
/// <remarks>The result depends only on the original entry and the redactions, however often it was carried in between.</remarks>
/// <param name="feed">The feed.</param>
/// <param name="read">Returns the packed payload of a batch; null when it is not here any more.</param>
/// <param name="featureLevel">The feature level of the domain.</param>
internal sealed class OutputEntries(Feed feed, Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read, int featureLevel)
{
    private (IReadOnlyList<UnlinkedAlarm> Of, Redactions By, ILookup<(ushort, string), (ulong, bool)> Losses)? _alarms;

    /// <summary>Gets or sets the function that returns <see cref="ErasureState.Unlinked"/>.</summary>
    /// <remarks>An alarm leaves that list only when each core has carried its entries into the backlog.</remarks>
    public Func<IReadOnlyList<UnlinkedAlarm>> ReadUnlinked { get; set; } = static () => [];

    /// <summary>Gets or sets the function that returns the redactions; null while the core has yet to read them.</summary>
    public Func<Redactions?> ReadRedactions { get; set; } = static () => Redactions.Empty;

    /// <summary>Gets the lowest position that the backlog or the feed's log has.</summary>
    public ulong Low => Math.Min(feed.Log.Low, feed.Backlog.First);

    /// <summary>Returns an entry without its contents, which no output accepts.</summary>
    public static FeedEntry Blank(in FeedEntry entry) =>
        new(entry.Head with { Tenant = DomainTenant.Nobody, UnpackedLength = 0, PayloadHash = default }, entry.Events, default);

    /// <summary>Returns the record with a position, for counting; null if it is not here.</summary>
    public FeedRecord? FindRecord(ulong position, FeedCursor cursor) =>
        feed.Find(position, cursor) ?? feed.Backlog.Find(position, feed.LastRestart)?.Record;

    /// <summary>Returns the entry at a position; null if it is not here.</summary>
    public OutputEntry? Find(ulong position, FeedCursor cursor)
    {
        if (FindStored(position, cursor) is not { } stored || ReadRedactions() is not { } erased) return null;
        if (position > erased.LastAgreedAt(stored.Entry.Head.Tenant) || stored.IsEmptied) return stored;
        return stored.Entry.Head.Kind switch
        {
            OutputItemKind.Batch => EraseFromBatch(stored, erased.At(position)),
            OutputItemKind.Alarm => new(EraseFromAlarm(position, stored.Entry, erased)),
            OutputItemKind.Decision or OutputItemKind.Incident => stored with { Entry = EraseText(position, stored.Entry, erased) },
            _ => stored,
        };
    }

    /// <summary>Returns whether a redaction changes the entry at a position.</summary>
    public bool IsChanged(ulong position, FeedCursor cursor) =>
        FindStored(position, cursor) is { } before && Find(position, cursor) is { } after
        && (before.Entry.Head != after.Entry.Head || before.Missing?.Length != after.Missing?.Length);

    /// <summary>Returns how many events, or whether an alarm, the entry at a position has lost for an output.</summary>
    public int CountErased(ulong position, in OutputEntry found, ItemMaker maker, FeedCursor cursor)
    {
        if (found.Missing is { } missing) return maker.Accepts(found.Entry) ? missing.Length : 0;
        if (found.Entry.Head is not { Kind: OutputItemKind.Alarm, Tenant: DomainTenant.Nobody }) return 0;
        return feed.Find(position, cursor) is { } record && maker.Accepts(record[position]) ? 1 : 0;
    }

    /// <summary>Returns an entry with the payload that the journal has for it.</summary>
    public OutputEntry WithPayload(in OutputEntry found) =>
        found is { Payload: null, Missing: null, Entry.Head: { Kind: OutputItemKind.Batch } head }
            ? found with { Payload = read(head.Source, head.Seq) }
            : found;

    private FeedEntry EraseFromAlarm(ulong position, in FeedEntry entry, Redactions erased)
    {
        var alarm = Alarm.Read(entry.Data.Span);
        var listsErased = alarm.Events.Any(erased.IsErased);
        if (listsErased && alarm.Events.All(erased.IsErased)) return Blank(entry);
        var losses = ListLosses(erased)[(entry.Head.Tenant, $"{alarm.Id}")].Where(loss => position <= loss.Through).ToList();
        if (!listsErased && losses.Count == 0) return entry;
        var hasLostEvents = listsErased || losses.Exists(loss => loss.HasLostEvents);
        var rest = hasLostEvents ? alarm.Without(erased.IsErased, keepsAddresses: false) : alarm.WithoutLinks();
        return WithData(entry, rest.ToBytes(isDescribed: true));
    }

    private FeedEntry EraseText(ulong position, in FeedEntry entry, Redactions erased)
    {
        var (losses, tenant) = (ListLosses(erased), entry.Head.Tenant);
        if (ReadUnlinked().Count == 0) return entry;
        if (entry.Head.Kind == OutputItemKind.Decision)
        {
            var decision = PastDecision.FromJson(entry.Data.Span);
            return IsErased(ErasedText.MarkOf(decision)) ? WithData(entry, ErasedText.RemainderOf(decision).Stored().ToJson()) : entry;
        }

        var change = IncidentChange.Read(entry.Data.Span);
        return change.Kind == IncidentChangeKind.Noted && IsErased(ErasedText.MarkOfNotes(entry.Head.Time))
            ? WithData(entry, (change with { Text = ErasedText.Remainder }).ToBytes())
            : entry;

        bool IsErased(string mark) => losses[(tenant, mark)].Any(loss => position <= loss.Through);
    }

    private static FeedEntry WithData(in FeedEntry entry, byte[] data) =>
        new(entry.Head with { UnpackedLength = data.Length, PayloadHash = Digest.Of(data) }, entry.Events, data);

    /// <summary>Returns, by the tenant and ID of an alarm, the last position before each redaction that has changed it.</summary>
    private ILookup<(ushort Tenant, string Id), (ulong Through, bool HasLostEvents)> ListLosses(Redactions erased)
    {
        var unlinked = ReadUnlinked();
        if (_alarms is { } known && known.Of == unlinked && known.By == erased) return known.Losses;
        var leaves = erased.Leaves.ToDictionary(leaf => leaf.Index);
        var losses = unlinked.Where(one => leaves.ContainsKey(one.Redaction)).ToLookup(
            one => (leaves[one.Redaction].Tenant, one.Id), one => (leaves[one.Redaction].AgreedAt, one.HasLostEvents));
        _alarms = (unlinked, erased, losses);
        return losses;
    }

    private OutputEntry? FindStored(ulong position, FeedCursor cursor)
    {
        var carried = feed.Backlog.Find(position, feed.LastRestart)?.Entry;
        if (carried is { Skipped: null }) return carried;
        return feed.Find(position, cursor) is { } record ? new OutputEntry(record[position]) : carried;
    }

    private OutputEntry EraseFromBatch(OutputEntry stored, IReadOnlyList<Redaction> redactions)
    {
        var before = stored.Missing ?? [];
        var own = redactions.Where(one => one.Tenant == stored.Entry.Head.Tenant);
        var missing = new SortedSet<ushort>(before.Concat(own.SelectMany(one => one.Indexes)));
        missing.RemoveWhere(index => index >= stored.Entry.Events);
        if (missing.Count == before.Length) return stored;
        if (WithPayload(stored).Payload is not { } payload) return stored with { Missing = [.. missing] };

        var length = stored.Entry.Head.UnpackedLength;
        var events = before.Length > 0
            ? payload.Span
            : new BatchUnpacker().Unpack(BatchFormats.At(featureLevel).Readable(payload, length).Span, length);
        var rest = new BatchBuilder();
        var index = (ushort)0;
        if (BatchReader.TryOpen(events, out var reader, out _))
        {
            foreach (var view in reader)
            {
                while (Array.BinarySearch(before, index) >= 0) index++;
                if (!missing.Contains(index) && !rest.TryAdd(view)) missing.Add(index);
                index++;
            }
        }

        return new(stored.Entry, rest.Count == 0 ? ReadOnlyMemory<byte>.Empty : rest.Build(), [.. missing]);
    }
}
