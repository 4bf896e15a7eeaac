using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Backup;

/// <summary>Finds erased events that are newer than a restored state, and that edges send again from their spools.</summary>
/// <remarks>They keep their IDs, but get other positions.</remarks>
/// <param name="session">The domain.</param>
/// <param name="first">The first position that the domain has given to a batch since.</param>
/// <param name="erased">The erasures of such events.</param>
internal sealed class ResentErasures(DomainSession session, ulong first, IReadOnlyList<LaterRedaction> erased)
{
    // An edge that is running connects and resends within seconds. One without those batches never does.
    private static readonly TimeSpan MaxIdle = TimeSpan.FromSeconds(30), Pause = TimeSpan.FromMilliseconds(500);

    private readonly ILookup<EventId, LaterRedaction> _byBatch = erased.ToLookup(one => one.Batch);
    private readonly Dictionary<(string, ulong), ulong> _reached = erased.Select(one => StreamOf(one.Batch)).Distinct()
        .ToDictionary(stream => stream, _ => 0UL);

    private readonly List<Resent> _resent = [];
    private ulong _next = first;

    /// <summary>Gets the batches that <see cref="FindAsync"/> has recognized, whether or not their events are still due.</summary>
    public HashSet<EventId> Recognized { get; } = [];

    private IEnumerable<LaterRedaction> Awaited => erased.Where(one => one.Batch.Seq > _reached[StreamOf(one.Batch)]);

    /// <summary>Waits while edges resend them, and returns those that are not erased yet. It warns of the others.</summary>
    /// <param name="readRedactions">Returns the redactions in a ledger.</param>
    /// <param name="cancel">Ends the waiting.</param>
    /// <exception cref="IOException">The ledger cannot be read.</exception>
    public async Task<List<(string Tenant, ErasedEvents Events)>> FindAsync(
        Func<LedgerReader, Task<Redactions>> readRedactions, CancellationToken cancel)
    {
        using var client = session.Connect();
        var done = await readRedactions(await FollowSealsAsync(new(client, session.Domain), cancel));
        var due = _resent.Select(one => one.Without(done)).Where(one => one.Events.Indexes.Length > 0);
        var (found, unknown) = (new List<(string, ErasedEvents)>(), Awaited.ToList());
        foreach (var stream in due.GroupBy(one => StreamOf(one.Source.Batch)))
        {
            if (await IsOriginalAsync(client, stream.Last(), cancel))
                found.AddRange(stream.Select(one => (one.Source.Tenant, one.Events)));
            else
                unknown.AddRange(stream.Select(one => one.Source));
        }

        Recognized.UnionWith(_resent.Select(one => one.Source.Batch).Except(unknown.Select(one => one.Batch)));
        foreach (var edge in unknown.Select(one => one.Batch.Edge).Distinct())
        {
            session.Say($"WARNING: the spool of {edge} may have newer events that had been erased. "
                + "Once it has sent its spool, search for them, and erase them again.");
        }

        return found;
    }

    private static (string Edge, ulong Incarnation) StreamOf(EventId batch) => (batch.Edge, batch.Incarnation);

    // An edge that was reverted to a snapshot gives the same IDs to new events. If a batch is original, so are those before it.
    private static async Task<bool> IsOriginalAsync(VotingClient client, Resent resent, CancellationToken cancel)
    {
        var cores = resent.Source.Tenant == DomainTenant.DefaultName ? client : client.In(resent.Source.Tenant);
        var end = new FeedPlace(resent.Events.Position, BatchBuilder.EventsMax);
        for (var began = TimeProvider.System.GetTimestamp(); !IsOver(began); await Task.Delay(Pause, cancel))
        {
            var newest = new SearchRequest { Clock = SearchClock.Arrival, Limit = 1, NewestFirst = true };
            var range = await cores.SearchAsync(newest, cancel);
            if (range.Json is null || range.Scope.Last < resent.Events.Position) continue;
            var answer = await cores.SearchAsync(newest with { Scope = range.Scope, From = $"{end}" }, cancel);
            if (answer.Json is not { } json) continue;
            return json.GetProperty("events").EnumerateArray().Any(one =>
                EventId.TryParse(one.GetProperty("event.id").GetString(), out var id)
                && id with { Index = 0 } == resent.Source.Batch
                && one.GetProperty("event.created").GetDateTimeOffset() < resent.Source.ErasedBefore);
        }

        return false;
    }

    private static bool IsOver(long began) => TimeProvider.System.GetElapsedTime(began) > MaxIdle;

    private async Task<LedgerReader> FollowSealsAsync(LedgerClient ledger, CancellationToken cancel)
    {
        for (var moved = TimeProvider.System.GetTimestamp(); ; await Task.Delay(Pause, cancel))
        {
            var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
            var awaitedStreams = Awaited.Select(one => StreamOf(one.Batch)).ToHashSet();
            await foreach (var (_, batches) in reader.ReadSealsAsync(_next, cancel))
            {
                foreach (var batch in batches?.Where(one => one.Position >= _next) ?? [])
                {
                    Take(batch);
                    if (awaitedStreams.Contains(StreamOf(batch.Batch))) moved = TimeProvider.System.GetTimestamp();
                }
            }

            if (!Awaited.Any() || IsOver(moved)) return reader;
        }
    }

    // In place of a batch that it has deleted, an edge sends an empty one.
    private void Take(SealedBatch batch)
    {
        _next = batch.Position + 1;
        if (_reached.ContainsKey(StreamOf(batch.Batch))) _reached[StreamOf(batch.Batch)] = batch.Batch.Seq;
        if (batch.Channels.All(channel => channel.Events == 0)) return;
        _resent.AddRange(_byBatch[batch.Batch].Select(one => new Resent(one, one.Events with { Position = batch.Position })));
    }

    private sealed record Resent(LaterRedaction Source, ErasedEvents Events)
    {
        public Resent Without(Redactions done)
        {
            var indexes = Events.Indexes.Except(done.At(Events.Position).SelectMany(earlier => earlier.Indexes));
            return this with { Events = Events with { Indexes = [.. indexes] } };
        }
    }
}

/// <summary>Erased events of a batch that a restored state lacks.</summary>
/// <param name="Tenant">The name of their tenant.</param>
/// <param name="Batch">The ID of the batch's first event.</param>
/// <param name="Events">The events, at their former position.</param>
/// <param name="ErasedBefore">A time just after their erasure.</param>
internal sealed record LaterRedaction(string Tenant, EventId Batch, ErasedEvents Events, DateTimeOffset ErasedBefore)
{
    /// <summary>Gets the former IDs of the events.</summary>
    public IEnumerable<string> Ids => Events.Indexes.Select(index => $"{Batch with { Index = index }}");
}
