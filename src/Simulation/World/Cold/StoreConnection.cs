using Massif.Archive;

namespace Massif.Simulation;

/// <summary>One process's connection to a <see cref="SimulatedStore"/>, with its faults. Each call completes before it returns.</summary>
internal sealed class StoreConnection(SimulatedStore store, ColdContext context, Prng prng, string core, bool isCorrect) : IColdStore
{
    private readonly CancellationTokenSource _process = new();

    public string Url => "s3://simulated";

    /// <summary>Gets the token that is cancelled when the process has crashed.</summary>
    public CancellationToken Crashed => _process.Token;

    /// <summary>Gets or sets whether the process crashes after its next upload or deletion has taken effect.</summary>
    public bool CrashesAfterWrite { get; set; }

    public async Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        Begin(name);
        var bytes = new byte[seekableContent.Length];
        await seekableContent.ReadExactlyAsync(bytes, cancel);

        // An object without events has nothing to forge, so correct cores share it.
        if (isCorrect || seekableContent is ObjectStream { Entry.Events: 0 }) store.NoteGenuine(name, [.. bytes]);
        if (isCorrect) store.BeforeUpload(name);
        if (store.Find(name, null) is { } taken) return Describe(name, taken);
        if (Does(ColdOccurrence.FalseAcknowledgment, name)) return new(bytes.Length, lockUntil is null ? null : "v0", lockUntil);
        if (Does(ColdOccurrence.AlteredUpload, name)) Alter(bytes, bit: 1);
        var version = store.Put(name, bytes);
        if (lockUntil is not null && !Does(ColdOccurrence.IgnoredLock, name)) version.LockedUntil = lockUntil;
        if (isCorrect || ColdSignature.IsName(name)) context.Write($"{core} uploads {name} {version.Id}");
        else context.Note(ColdOccurrence.ForgedObject, name);
        EndWrite(name);
        return Describe(name, version);
    }

    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) => Complete(() =>
    {
        Begin(name);
        return store.Find(name, version) is { } found ? Describe(name, found) : null;
    });

    public Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel) => Complete(() =>
    {
        Begin(name);
        var stored = store.Find(name, version)?.Bytes ?? throw Lost(name, "is missing");
        if (stored.Length < offset + bytes.Length) throw Lost(name, "is too short");
        stored.AsMemory((int)offset, bytes.Length).CopyTo(bytes);

        // Another bit than in stored objects, or a read could undo their damage and return the genuine bytes.
        if (Does(ColdOccurrence.AlteredRead, name)) Alter(bytes.Span, bit: 2);
        return true;
    });

    public Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) => Complete(() =>
    {
        Begin(name);
        var found = store.Find(name, version) ?? throw Lost(name, "is missing");
        if (!(found.LockedUntil >= until) && !Does(ColdOccurrence.IgnoredLock, name)) found.LockedUntil = until;
        return Describe(name, found);
    });

    public Task DeleteAsync(string name, string? version, CancellationToken cancel) => Complete(() =>
    {
        Begin(name);
        if (store.Find(name, version) is not { } found) return false;
        if (isCorrect) store.BeforeDeletion(core, name, found);
        if (found.IsUndeletable) context.Note(ColdOccurrence.UndeletableObject, name);
        if (found.IsUndeletable || found.LockedUntil > context.Time) throw new ColdStoreException($"{Url} denies the deletion of {name}");
        if (Does(ColdOccurrence.FalseAcknowledgment, name)) return false;
        store.Remove(name, found);
        context.Note(ColdOccurrence.Deletion, $"{name} by {core}");
        EndWrite(name);
        return true;
    });

    public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) =>
        List(prefix).Where(one => store.Find(one.Name, null)?.Id == one.Version).Select(one => one.Name).ToAsyncEnumerable();

    public IAsyncEnumerable<(string Name, string? Version)> ListVersionsAsync(string prefix, CancellationToken cancel) =>
        List(prefix).Select(one => (one.Name, one.Version)).ToAsyncEnumerable();

    public IAsyncEnumerable<ListedObject> ListLengthsAsync(string prefix, CancellationToken cancel) =>
        List(prefix).Select(one => new ListedObject(one.Name, one.Version, one.Length)).ToAsyncEnumerable();

    public Task<string?> TestLockAsync(CancellationToken cancel) => Complete(() =>
    {
        Begin("a test object");
        return Does(ColdOccurrence.IgnoredLock, "a test object") ? $"{Url} ignores Object Lock" : null;
    });

    public void Dispose() => _process.Dispose();

    // A real store fails in its task, not in the call.
    private static Task<T> Complete<T>(Func<T> request)
    {
        try
        {
            return Task.FromResult(request());
        }
        catch (Exception failure) when (failure is ColdStoreException or OperationCanceledException)
        {
            return Task.FromException<T>(failure);
        }
    }

    private IEnumerable<(string Name, string? Version, long Length)> List(string prefix)
    {
        Begin(prefix);
        foreach (var (name, version) in store.List(prefix))
        {
            var length = Describe(name, version).Length;
            if (!Does(ColdOccurrence.IncompleteListing, name)) yield return (name, version.Id, length);
            if (!Does(ColdOccurrence.InventedListing, name)) continue;
            yield return (prng.Pick([$"{SimulatedStore.StemOf(name)}3", $"{name}.tmp", name]), prng.Pick([null, "v0"]), length);
        }
    }

    private StoredObject Describe(string name, StoredVersion version)
    {
        var length = Does(ColdOccurrence.WrongLength, name) ? prng.Pick([0, 1, long.MaxValue]) : version.Bytes!.Length;
        return new(length, version.Id, version.LockedUntil);
    }

    private void Begin(string name)
    {
        Crashed.ThrowIfCancellationRequested();
        if (store.Misbehavior != ColdOccurrence.Outage) return;
        context.Note(ColdOccurrence.Outage, name);
        throw new ColdStoreException($"{Url} is down");
    }

    private void EndWrite(string name)
    {
        if (CrashesAfterWrite)
        {
            context.Note(ColdOccurrence.CrashInRequest, core);
            _process.Cancel();
            Crashed.ThrowIfCancellationRequested();
        }

        if (Does(ColdOccurrence.FailureAfterWrite, name)) throw new ColdStoreException($"{Url} did not respond");
    }

    // Half of the requests work, so that a core also gets to its later steps.
    private bool Does(ColdOccurrence misbehavior, string name)
    {
        if (store.Misbehavior != misbehavior || prng.Chance(50)) return false;
        context.Note(misbehavior, name);
        return true;
    }

    // The header is never read, so a change there would be no damage.
    private void Alter(Span<byte> bytes, byte bit) =>
        bytes[^(1 + prng.Below(Math.Max(1, bytes.Length - ObjectFormat.HeaderBytes)))] ^= bit;

    private ColdStoreException Lost(string name, string cause) => new($"{Url}: {name} {cause}") { IsLost = true };
}
