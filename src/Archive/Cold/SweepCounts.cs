namespace Massif.Archive;

/// <summary>What the sweeps of expired objects have done. One sweep at a time writes it, and any thread reads it.</summary>
public sealed class SweepCounts
{
    private long _deleted;
    private volatile UndeletableObjects _undeletable = new(0, null);

    /// <summary>Gets the number of objects that all sweeps have deleted, also those that failed later.</summary>
    public long Deleted => Interlocked.Read(ref _deleted);

    /// <summary>Gets what the last complete sweep had to leave.</summary>
    public UndeletableObjects Undeletable { get => _undeletable; internal set => _undeletable = value; }

    internal void CountDeletion() => Interlocked.Increment(ref _deleted);
}

/// <summary>Expired objects that a working store did not delete, for example because of a legal hold.</summary>
/// <param name="Count">Their number.</param>
/// <param name="Example">The name of the first one, and the store's reason; null if there are none.</param>
public sealed record UndeletableObjects(long Count, string? Example);
