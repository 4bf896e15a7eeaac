namespace Massif.Archive.Members;

/// <summary>Deletes the files on one member that the catalog no longer needs, and reports lost ones. Not thread-safe.</summary>
/// <remarks>
/// Crashes and lost replies leave orphans, which an inventory finds. Only a file whose ID this catalog issued can be one. So a core that
/// lost its catalog, or got the member of another core, deletes nothing.
/// </remarks>
internal sealed class Sweeper(IArchiveMembers members, string id, Catalog catalog, RunningSearches searches)
{
    private const int DeletesMax = 4_096; // Per request.

    private static readonly TimeSpan InventoryPause = TimeSpan.FromHours(1);
    private static readonly TimeSpan LossPause = TimeSpan.FromSeconds(30); // Lost files can be restored, or expire.
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(5);

    private readonly Dictionary<ulong, (long Search, long Bytes)> _garbage = [];
    private (Task<HashSet<ulong>> Files, List<ulong> Expected)? _inventory;
    private (Task Request, List<ulong> Ids)? _deletion;
    private DateTimeOffset _inventoryDue;
    private DateTimeOffset _pausedUntil;
    private (int Lost, int Foreign) _reported;
    private long? _incarnation;
    private bool _mayHaveOrphans;

    /// <summary>Gets the bytes that wait to be deleted, without orphans.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets the number of cataloged files that were missing at the last inventory.</summary>
    public int Lost => _reported.Lost;

    /// <summary>Gets whether a request is in flight or due.</summary>
    public bool IsBusy => _inventory is not null || _garbage.Count > 0;

    /// <summary>Gets whether the member is known to have no file that the catalog has dropped.</summary>
    public bool IsSwept => _incarnation is not null && !IsBusy && !_mayHaveOrphans;

    /// <summary>Deletes a file as soon as the running searches have ended. New searches must no longer see it.</summary>
    public void Discard(ulong file, long bytes)
    {
        if (_garbage.TryAdd(file, (searches.Next, bytes))) Bytes += bytes;
    }

    /// <summary>Schedules an inventory, because a failed request may have left an orphan.</summary>
    public void Suspect(DateTimeOffset now)
    {
        _mayHaveOrphans = true;
        if (_inventoryDue > now + RetryPause) _inventoryDue = now + RetryPause;
    }

    /// <summary>Handles the replies that have arrived, and sends the next requests.</summary>
    /// <param name="member">The state of the member.</param>
    /// <param name="isInFlight">Returns whether a file belongs to a transfer that has not been recorded or discarded yet.</param>
    /// <param name="now">The time.</param>
    public void Step(ArchiveMember member, Func<ulong, bool> isInFlight, DateTimeOffset now)
    {
        if (!member.IsAvailable)
        {
            _garbage.Clear(); // The inventory after its return finds these files again.
            (Bytes, _incarnation, _inventory, _deletion) = (0, null, null, null);
            return;
        }

        if (_incarnation != member.Incarnation) (_incarnation, _inventoryDue) = (member.Incarnation, now);
        if (_inventory is { Files.IsCompleted: true } inventory)
        {
            _inventory = null;
            if (inventory.Files.IsCompletedSuccessfully) Compare(inventory.Files.Result, inventory.Expected, isInFlight);
            else Suspect(now);
            if (Lost > 0 && _inventoryDue > now + LossPause) _inventoryDue = now + LossPause;
        }

        if (_deletion is { Request.IsCompleted: true } deletion) EndDeletion(deletion.Request, deletion.Ids, now);
        if (_inventory is null && now >= _inventoryDue)
        {
            List<ulong> expected = [.. catalog.Files.Values.Where(file => file.Member == id).Select(file => file.Id)];
            (_inventory, _inventoryDue) = ((StoreClient.ListAsync(members, id), expected), now + InventoryPause);
            _mayHaveOrphans = false;
        }

        if (_deletion is not null || _garbage.Count == 0 || now < _pausedUntil) return;
        var oldest = searches.Oldest;
        List<ulong> due = [.. _garbage.Where(file => file.Value.Search <= oldest).Select(file => file.Key).Take(DeletesMax)];
        if (due.Count > 0) _deletion = (StoreClient.DeleteAsync(members, id, due), due);
    }

    private void EndDeletion(Task request, List<ulong> files, DateTimeOffset now)
    {
        _deletion = null;
        if (request.IsCompletedSuccessfully)
        {
            foreach (var file in files)
                if (_garbage.Remove(file, out var deleted)) Bytes -= deleted.Bytes;
            return;
        }

        _pausedUntil = now + RetryPause;
        members.Warn($"obsolete files could not be deleted: {request.Exception?.InnerException?.Message}");
    }

    private void Compare(HashSet<ulong> held, List<ulong> expected, Func<ulong, bool> isInFlight)
    {
        var missing = expected.Where(file => !held.Contains(file) && catalog.Files.ContainsKey(file)).ToList();
        foreach (var file in missing) catalog.Files[file].MarkDamaged(0);
        var (lost, foreign) = (missing.Count, 0);
        foreach (var file in held.Where(file => !catalog.Files.ContainsKey(file)))
        {
            if (!catalog.HasIssued(file)) foreign++;
            else if (!isInFlight(file)) Discard(file, 0);
        }

        if (lost > _reported.Lost)
            members.Warn($"member {id} has lost {lost} of its files. Searches for their events depend on other cores");
        if (foreign > _reported.Foreign)
            members.Warn($"member {id} holds {foreign} files that the catalog does not know. They are neither searched nor deleted");
        _reported = (lost, foreign);
    }
}
