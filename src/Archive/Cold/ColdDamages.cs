namespace Massif.Archive;

/// <summary>The repair of a damaged object.</summary>
/// <param name="Cause">The error.</param>
/// <param name="IsFalse">Whether it is what was uploaded, but not what the cores ordered.</param>
/// <param name="Attempts">How often this core has failed to repair it alone.</param>
/// <param name="Attempted">The monotonic time of the last attempt.</param>
internal sealed record ColdDamage(string Cause, bool IsFalse = false, int Attempts = 0, long Attempted = 0);

/// <summary>Knows all damaged cold objects, and chooses a bounded number of them for repair. Thread-safe.</summary>
/// <param name="directory">The directory of the archive; null to store nothing.</param>
internal sealed class ColdDamages(string? directory)
{
    /// <summary>The most objects whose repair is tried at a time. Each attempt costs requests to the store and to other cores.</summary>
    public const int MaxRepairs = 1_024;

    private static readonly ColdDamage FalseDamage = new("its events are not those that the cores ordered", IsFalse: true, Attempts: 1);

    private readonly Lock _gate = new();
    private readonly Dictionary<ColdObject, ColdDamage> _repairs = [];
    private ulong _cursor = ulong.MaxValue; // The position from which older objects get their turn.

    public DamageMarks Marks { get; } = new(directory);

    /// <summary>Gets the objects whose repair is being tried, newest first.</summary>
    public List<KeyValuePair<ColdObject, ColdDamage>> Repairs
    {
        get
        {
            lock (_gate) return [.. _repairs.OrderByDescending(one => one.Key.Last).ThenBy(one => one.Key.Name, StringComparer.Ordinal)];
        }
    }

    public bool Contains(ColdObject entry) => Marks.KindOf(entry) is not null;

    public bool IsBeingRepaired(ColdObject entry)
    {
        lock (_gate) return _repairs.ContainsKey(entry);
    }

    /// <summary>Records a failed read or verification. If the object is known to be lost, that mark stays.</summary>
    public void Add(ColdObject entry, string cause, DamageKind kind = DamageKind.Unreadable)
    {
        lock (_gate)
        {
            if (Marks.KindOf(entry) is null or DamageKind.Moved) Marks.Set(entry, kind);
            // Beyond this number the tier's next step saves the marks, so that a mass loss does not write the file for each object.
            if (_repairs.Count >= MaxRepairs) return;
            _repairs.TryAdd(entry, Marks.KindOf(entry) == DamageKind.False ? FalseDamage : new(cause));
        }

        TrySaveMarks();
    }

    /// <summary>Records that an object contradicts the ledger or the other cores. Its repair never waits for a turn.</summary>
    public void AddFalse(ColdObject entry)
    {
        lock (_gate)
        {
            Marks.Set(entry, DamageKind.False);
            _repairs[entry] = FalseDamage;
        }

        TrySaveMarks();
    }

    /// <summary>Records that an object is intact, or no longer in the catalog.</summary>
    public void Remove(ColdObject entry)
    {
        lock (_gate)
        {
            _repairs.Remove(entry);
            // A search on an old view can report an object whose replacement is damaged too.
            if (!_repairs.Keys.Any(other => other.Last == entry.Last && other.Channel == entry.Channel))
                Marks.Clear(entry.Channel, entry.Last, entry.Last);
        }
    }

    /// <summary>Forgets the objects of a channel that end at some positions, because they have left the catalog.</summary>
    public void Remove(string channel, ColdRun run)
    {
        lock (_gate)
        {
            var gone = _repairs.Keys.Where(entry => entry.Channel == channel && entry.Last >= run.First && entry.Last <= run.Last);
            foreach (var entry in gone.ToList()) _repairs.Remove(entry);
            Marks.Clear(channel, run.First, run.Last);
        }
    }

    /// <summary>Returns the objects that this core has failed to repair alone, newest first.</summary>
    /// <remarks>A wrong key file must not make it copy the whole history, so an object without a key waits for a write-off.</remarks>
    public IEnumerable<KeyValuePair<ColdObject, ColdDamage>> ListForPeers(WriteOffSet writeOffs) =>
        Repairs.Where(one => one.Value.Attempts > 0 && (Marks.KindOf(one.Key) != DamageKind.Keyless || writeOffs.Covers(one.Key)));

    public void NoteAttempt(ColdObject entry, long time)
    {
        lock (_gate)
        {
            if (_repairs.TryGetValue(entry, out var damage))
                _repairs[entry] = damage with { Attempts = damage.Attempts + 1, Attempted = time };
        }
    }

    /// <summary>Lets other objects have a turn, if not all are being repaired.</summary>
    /// <param name="fromNewest">Whether to begin again with the newest ones, of which there may be local copies.</param>
    public void Rotate(bool fromNewest)
    {
        lock (_gate)
        {
            if (Marks.Count <= MaxRepairs) return;
            foreach (var (entry, _) in _repairs.Where(one => !one.Value.IsFalse).ToList()) _repairs.Remove(entry);
            if (fromNewest) _cursor = ulong.MaxValue;
        }
    }

    /// <summary>Begins the repair of marked objects while there is capacity, and drops outdated marks. For one thread.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public void Refill(Func<ColdCatalog> catalog)
    {
        if (CountRepairs() >= Math.Min(MaxRepairs, Marks.Count)) return;
        var marks = Marks.Newest(_cursor, MaxRepairs);
        foreach (var (channel, last, kind) in marks)
        {
            _cursor = last;
            if (CountRepairs() >= MaxRepairs) return;
            var entry = catalog().Find(channel, last, last).FirstOrDefault(one => one.Last == last);
            if (entry is null) Marks.Clear(channel, last, last);
            else if (Contains(entry)) Add(entry, CauseOf(kind), kind);
        }

        if (marks.Count < MaxRepairs) _cursor = ulong.MaxValue;
    }

    private static string CauseOf(DamageKind kind) => kind switch
    {
        DamageKind.Moved => "it has another version ID in the store",
        DamageKind.Absent => "it is missing from the store",
        DamageKind.Keyless => "its key is missing",
        _ => "it is altered or lost",
    };

    // The status shows a mark at once, so a crash must not take it back.
    private void TrySaveMarks()
    {
        try
        {
            Marks.Save();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The tier's next step tries again, and reports the error.
        }
    }

    private int CountRepairs()
    {
        lock (_gate) return _repairs.Count;
    }
}
