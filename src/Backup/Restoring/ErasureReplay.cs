using System.Net;
using System.Text;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Repeats in a restored or recovered domain the later erasures that its ledger lacks.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="states">The states with which it has begun again.</param>
internal sealed class ErasureReplay(DomainSession session, IReadOnlyList<ResumedState> states)
{
    private const string Reason = "Repeated after a restore or recovery";
    private const long Second = 1_000_000_000;

    // A redaction has the agreed time of its batch. The events can have arrived earlier, if an edge had to spool them.
    private static readonly long MaxSpoolNanoseconds = TimeSpan.FromDays(7).Ticks * TimeSpan.NanosecondsPerTick;

    private readonly Dictionary<string, List<ErasedEvents>> _due = []; // By tenant.
    private readonly List<LaterRedaction> _later = []; // Of batches that the states lack, and that edges may resend.
    private readonly HashSet<(ulong Position, int Index)> _unmatched = [];
    private readonly HashSet<(ushort Tenant, EventId? Batch)> _absent = []; // Their lines can return with new IDs.
    private readonly HashSet<ushort> _withUnknownQuotes = []; // Tenants.
    private readonly QuoteReplay _quotes = new(session, states);
    private readonly EntryReplay _entries = new(session, states);
    private HashSet<string> _filtered = []; // The former IDs of the lines that edges discard.

    private ResumedState Earliest => states.MinBy(state => state.LastPosition)!;

    /// <summary>Returns the boxes with which edges discard the erased lines that they read again. The cores need no ledger yet.</summary>
    /// <exception cref="IOException">The domain directory cannot be read.</exception>
    public Dictionary<ushort, byte[]> SealLines()
    {
        var later = states.SelectMany(state => new SavedErasures(session.Home).Read(state.Time).SelectMany(note => LaterOf(state, note)));
        (var boxes, _filtered) = RereadLines.Seal(session, later);
        return boxes;
    }

    /// <summary>Finds the events that the ledger has not erased. The cores need not have them yet.</summary>
    /// <exception cref="IOException">The ledger or the domain directory cannot be read.</exception>
    public async Task FindDueAsync(CancellationToken cancel)
    {
        var due = new List<(ushort Tenant, ErasedEvents Events)>();
        foreach (var state in states) due.AddRange(await FindDueAsync(state, cancel));
        foreach (var own in due.GroupBy(one => one.Tenant, one => one.Events))
        {
            // A tenant that is newer than the backup has no events.
            if (session.Domain.TenantAt(own.Key) is not { IsRemoved: false } tenant) continue;
            AddDue(tenant.Name, own);
        }

        using var client = session.Connect();
        await _quotes.FindDueAsync(() => OpenLedgerAsync(client, cancel), cancel);
        await _entries.FindDueAsync(() => OpenLedgerAsync(client, cancel), cancel);
    }

    /// <summary>Returns whether a hold might refuse the erasure of those events.</summary>
    public bool IsCoveredBy(SavedHold saved)
    {
        // A batch that an edge resends gets a new agreed time.
        return _due.GetValueOrDefault(saved.Tenant, []).Exists(batch => Covers(batch, EndOf(batch)))
            || _later.Exists(one => one.Tenant == saved.Tenant && Covers(one.Events, long.MaxValue))
            || _quotes.IsCoveredBy(saved) || _entries.IsCoveredBy(saved);

        static long EndOf(ErasedEvents batch) => (batch.Second + 1) * Second;

        bool Covers(ErasedEvents batch, long last) =>
            saved.Hold.Covers(ErasedEvents.ChannelOnHold(batch.Channel), EndOf(batch) - MaxSpoolNanoseconds, last);
    }

    /// <summary>Has the cores hide those events from searches before they get them.</summary>
    /// <exception cref="BackupException">Too few cores do.</exception>
    public async Task WithholdAsync(CoreUploads cores, VotingClient client, CancellationToken cancel)
    {
        if (session.Domain.RestartState is null) return; // The cores refuse it in a later epoch.
        foreach (var (tenant, batches) in _due)
        {
            var own = new BackupClient(tenant == DomainTenant.DefaultName ? client : client.In(tenant));
            foreach (var part in EventErasure.Split(Reason, batches))
                await cores.EachAsync((core, end) => PostAsync(own, core, part, end), cancel);
        }

        static async Task<BackupResponse?> PostAsync(BackupClient own, string core, EventErasure part, CancellationToken end)
        {
            var response = await own.PostAsync(core, BackupApi.RestoreErased.Path, Encoding.UTF8.GetBytes(part.ToText()), end);
            return response is { Bytes: null, Status: not HttpStatusCode.NotFound } ? response : null; // It may keep no archive.
        }
    }

    /// <summary>Erases those events, and waits until they are hidden. Returns false if some are not erased.</summary>
    public async Task<bool> RunAsync(CancellationToken cancel)
    {
        var isDone = await _entries.RunAsync(cancel);
        if (_later.Count > 0) await AddResentAsync(cancel);
        foreach (var tenant in _due.Keys.Union(_quotes.Tenants)) isDone &= await TryEraseAsync(tenant, cancel);
        WarnOfAbsent();
        if (_unmatched.Count == 0) return isDone;
        session.Say($"WARNING: {BackupSummary.Count(_unmatched.Count, "event was", "events were")} erased after another restore "
            + "or recovery, and no seal shows whether the domain has them. Search for them, and erase them again.");
        return isDone;
    }

    private static async Task<SealedBatch?> FindSealedAsync(LedgerReader reader, ulong position, CancellationToken cancel)
    {
        var (_, batches) = await reader.ReadSealsAsync(position, cancel).FirstOrDefaultAsync(cancel);
        return batches?.FirstOrDefault(one => one.Position == position);
    }

    private static bool Lacks(ResumedState state, ErasureNote note, SealedBatch batch) => note.Origin == state.Point.Origin
        ? batch.Position > (ulong)state.Point.Position
        : DateTimeOffset.UnixEpoch.AddTicks(batch.Time / TimeSpan.NanosecondsPerTick) > state.Time;

    private void WarnOfAbsent()
    {
        var open = _later.Where(one => !one.Ids.All(_filtered.Contains)).Select(one => one.Batch);
        var filtered = _later.Select(one => one.Batch).Except(open).ToHashSet();
        if (_absent.RemoveWhere(one => one.Batch is { } batch && filtered.Contains(batch)) > 0)
        {
            session.Show($"Edges discard {BackupSummary.Count(_filtered.Count, "erased line", "erased lines")} when reading again. "
                + "If an edge was started from a snapshot before this restore, repeat the later erasures.");
        }

        foreach (var tenant in NamesOf(_absent.Select(one => one.Tenant)))
        {
            session.Say($"WARNING: a later erasure of the tenant {tenant} named events that were not erased again. "
                + "An edge that reads their lines again gives them new IDs. Once the edges have caught up, run that erasure again, "
                + "even if the history lists it as repeated.");
        }

        foreach (var tenant in NamesOf(_withUnknownQuotes))
        {
            session.Say($"WARNING: this directory has not recorded the audit records and alarms of a later erasure of the tenant {tenant}. "
                + "To erase those, run that erasure again.");
        }

        IEnumerable<string> NamesOf(IEnumerable<ushort> numbers) => numbers.Distinct().Order()
            .Select(session.Domain.TenantAt).Where(one => one is { IsRemoved: false }).Select(one => one!.Name);
    }

    private async Task<LedgerReader> OpenLedgerAsync(VotingClient client, CancellationToken cancel)
    {
        var ledger = new LedgerClient(client, session.Domain);
        return await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
    }

    private void AddDue(string tenant, IEnumerable<ErasedEvents> batches) => _due[tenant] =
    [
        .. _due.GetValueOrDefault(tenant, []).Concat(batches).GroupBy(one => (one.Position, one.Channel))
            .Select(alike => alike.First() with { Indexes = [.. alike.SelectMany(one => one.Indexes).Distinct().Order()] }),
    ];

    private IEnumerable<LaterRedaction> LaterOf(ResumedState state, ErasureNote note)
    {
        if (session.Domain.TenantAt(note.Tenant) is not { IsRemoved: false } tenant) yield break;
        foreach (var one in note.Redactions)
        {
            if (one.Batch is not { } batch || !Lacks(state, note, batch)) continue;
            var events = new ErasedEvents(one.Position, one.Channel, batch.Time / Second, one.Indexes);
            yield return new(tenant.Name, batch.Batch, events, note.Time.AddSeconds(1));
        }
    }

    private async Task AddResentAsync(CancellationToken cancel)
    {
        var search = new ResentErasures(session, Earliest.LastPosition + 1, _later);
        var resent = await search.FindAsync(reader => ReadRedactionsAsync(reader, cancel), cancel);
        _absent.RemoveWhere(one => one.Batch is { } batch && search.Recognized.Contains(batch));
        foreach (var own in resent.GroupBy(one => one.Tenant, one => one.Events)) AddDue(own.Key, own);
    }

    private async Task<Redactions> ReadRedactionsAsync(LedgerReader reader, CancellationToken cancel) =>
        (await RedactionMark.ReadAsync(reader, Earliest.Redactions, reader.Tree.Head.Size, cancel)).All;

    private async Task<List<(ushort Tenant, ErasedEvents Events)>> FindDueAsync(ResumedState state, CancellationToken cancel)
    {
        var saved = new SavedErasures(session.Home);
        var notes = saved.Read(state.Time);
        if (notes.Count == 0) return [];
        using var client = session.Connect();
        var reader = await OpenLedgerAsync(client, cancel);
        var (done, _) = await RedactionMark.ReadAsync(reader, state.Redactions, reader.Tree.Head.Size, cancel);
        var due = new List<(ushort, ErasedEvents)>();
        foreach (var note in notes)
        {
            _later.AddRange(LaterOf(state, note));
            if (session.Domain.Has(Feature.ErasedNames) && state.Lacks(note.Origin, note.Leaf) && !saved.HasQuotesOf(note))
                _withUnknownQuotes.Add(note.Tenant);
            foreach (var one in note.Redactions.Where(one => one.Position > state.LastPosition))
                _absent.Add((note.Tenant, one.Batch?.Batch));
            foreach (var one in note.Redactions.Where(one => one.Position <= state.LastPosition))
            {
                var indexes = one.Indexes.Except(done.At(one.Position).SelectMany(earlier => earlier.Indexes)).ToList();
                if (indexes.Count == 0) continue;
                if (note.Origin != state.Point.Origin && !await IsSameBatchAsync(state, reader, one, cancel))
                {
                    _absent.Add((note.Tenant, one.Batch?.Batch));
                    continue;
                }

                var second = one.Batch?.Time / Second ?? note.Time.ToUnixTimeSeconds();
                due.Add((note.Tenant, new(one.Position, one.Channel, second, [.. indexes])));
            }
        }

        return due;
    }

    // Under another origin, the position may have had other events.
    private async Task<bool> IsSameBatchAsync(ResumedState state, LedgerReader reader, Redaction erased, CancellationToken cancel)
    {
        if (erased.Batch is { } batch && await FindSealedAsync(reader, erased.Position, cancel) is { } restored)
            return (batch.Batch, batch.Time) == (restored.Batch, restored.Time);

        // A batch that was ordered after the backup is not in it.
        var isLater = erased.Batch?.Time / Second > state.Time.ToUnixTimeSeconds();
        if (!isLater || erased.Position > (ulong)state.Point.Position)
            _unmatched.UnionWith(erased.Indexes.Select(index => (erased.Position, (int)index)));
        return false;
    }

    private async Task<bool> TryEraseAsync(string tenant, CancellationToken cancel)
    {
        var (batches, quotes) = (_due.GetValueOrDefault(tenant, []), _quotes.Of(tenant));
        var events = BackupSummary.Count(batches.Sum(batch => batch.Indexes.Length), "event", "events");
        if (quotes is not null) events += $" and {BackupSummary.Count(quotes.Count, "audit record or alarm", "audit records or alarms")}";
        try
        {
            using var own = session.In(tenant);
            var parts = EventErasure.Split(Reason, batches, quotes);
            await own.EraseAsync([.. parts.Select(part => part with { IsRepeated = own.Has(Feature.ErasedNames) })], cancel);
            session.Show($"Erased {events} again.");
            return true;
        }
        catch (OperationException failure)
        {
            foreach (var line in failure.LinesWithProposal) session.Say(line);
            session.Say($"The domain still has {events} that had been erased. Resolve that, and run this command again.");
            return false;
        }
    }
}
