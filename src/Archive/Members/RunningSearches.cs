namespace Massif.Archive.Members;

/// <summary>Tracks the searches in progress, so that a replaced file is deleted only when none can still read it. Thread-safe.</summary>
internal sealed class RunningSearches
{
    private readonly Lock _lock = new();
    private readonly List<long> _running = []; // Ascending.
    private long _next;

    /// <summary>Gets the number that the next search will have.</summary>
    public long Next
    {
        get
        {
            lock (_lock) return _next;
        }
    }

    /// <summary>Gets the number below which all searches have ended.</summary>
    public long Oldest
    {
        get
        {
            lock (_lock) return _running is [var oldest, ..] ? oldest : _next;
        }
    }

    /// <summary>Registers a search before it takes its list of blocks, and returns its number.</summary>
    public long Begin()
    {
        lock (_lock)
        {
            _running.Add(_next);
            return _next++;
        }
    }

    /// <summary>Unregisters a search.</summary>
    public void End(long number)
    {
        lock (_lock) _running.Remove(number);
    }
}
