namespace Massif.Mis.Core.Schedules;

/// <summary>The slow scheduled searches in progress, one for each tenant. Not thread-safe.</summary>
/// <remarks>
/// They share time slices, so each is charged an equal part of the time. Its time limit counts only that part, and a free place goes to
/// the tenant that has been charged least.
/// </remarks>
/// <param name="time">The clock.</param>
internal sealed class SlowLane(TimeProvider time)
{
    /// <summary>The most searches at once. With the quick one, they stay below the limit of one client.</summary>
    public const int MaxSearches = 12;

    private readonly Dictionary<string, Search> _running = [];
    private readonly Dictionary<string, TimeSpan> _charged = []; // Since the lane was last idle.
    private long _chargedAt;

    /// <summary>Gets the searches that have not been collected.</summary>
    public IEnumerable<Task> Searches => _running.Values.Select(search => search.Task);

    /// <summary>Returns whether a search of a tenant may begin.</summary>
    public bool HasPlaceFor(string tenant) => _running.Count < MaxSearches && !_running.ContainsKey(tenant);

    /// <summary>Returns the time that a tenant has used.</summary>
    public TimeSpan ChargedTo(string tenant) => _charged.GetValueOrDefault(tenant);

    /// <summary>Begins a search, whose token is canceled once it has been charged its limit.</summary>
    public void Start(string tenant, TimeSpan limit, Func<CancellationToken, Task> search)
    {
        Charge();
        var timeout = new CancellationTokenSource();
        _running.Add(tenant, new(search(timeout.Token), timeout, ChargedTo(tenant) + limit));
    }

    /// <summary>Charges the time since the last call, cancels the searches at their limits, and collects those that have ended.</summary>
    public async Task UpdateAsync()
    {
        if (_running.Count == 0) _charged.Clear();
        Charge();
        foreach (var (tenant, search) in _running.ToList())
        {
            if (ChargedTo(tenant) >= search.EndsAt) await search.Timeout.CancelAsync();
            if (!search.Task.IsCompleted) continue;
            _running.Remove(tenant);
            search.Timeout.Dispose();
            await search.Task;
        }
    }

    private void Charge()
    {
        var now = time.GetTimestamp();
        foreach (var tenant in _running.Keys)
            _charged[tenant] = ChargedTo(tenant) + (time.GetElapsedTime(_chargedAt, now) / _running.Count);
        _chargedAt = now;
    }

    private sealed record Search(Task Task, CancellationTokenSource Timeout, TimeSpan EndsAt);
}
