using System.Collections.Concurrent;
using System.Collections.Immutable;
using Massif.Admin;
using Massif.Client;
using Massif.Domain;

namespace Massif.WebConsole.Tenants;

/// <summary>What needs attention in all tenants of a domain, read once for all browsers, and only while one shows it.</summary>
/// <remarks>Thread-safe. Each domain has its own, so that one that hangs delays no other.</remarks>
internal sealed class TenantQueue(ConsoleDomain domain, IncidentSettings settings, WatchOptions options, TimeProvider time) : IDisposable
{
    /// <summary>The most alarms that stay in memory. A tenant that does not fit is read in full each time.</summary>
    private const int MaxCachedAlarms = 200_000;

    /// <summary>The pause after a round, as a multiple of its duration, which leaves the cores time for other pages.</summary>
    private const int Rest = 2;

    /// <summary>How long it outlasts its last page. Users return from a row soon, and erased alarms must not linger.</summary>
    private static readonly TimeSpan MaxIdle = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, QueueReader> _readers = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _gate = new();
    private ImmutableSortedDictionary<string, TenantRows> _rows =
        ImmutableSortedDictionary.Create<string, TenantRows>(StringComparer.Ordinal);

    private ITimer? _expiry;
    private Task _round = Task.CompletedTask;
    private (long Ended, TimeSpan Pause) _last;
    private int _cachedAlarms;

    /// <summary>Gets the tenants that have been read or tried, by name. Later changes do not affect the result.</summary>
    public IReadOnlyDictionary<string, TenantRows> Rows => Volatile.Read(ref _rows);

    /// <summary>Reads all tenants, unless that is running or has just ended. The task ends with the round.</summary>
    public Task RefreshAsync()
    {
        lock (_gate)
        {
            if (_round.IsCompleted && time.GetElapsedTime(_last.Ended) >= _last.Pause) _round = Task.Run(ReadAllAsync);
            return _round;
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _expiry?.Dispose();
    }

    private async Task ReadAllAsync()
    {
        var (began, cancel) = (time.GetTimestamp(), _stop.Token);
        var tenants = domain.Tenants.DefaultIfEmpty(domain.Cores.Options.Tenant);
        await tenants.Select(domain.Cores.In).ToList().ReadEachAsync(one => UpdateAsync(one, cancel), cancel);
        var pause = Rest * time.GetElapsedTime(began);
        lock (_gate)
        {
            _last = (time.GetTimestamp(), pause > options.PollPause ? pause : options.PollPause);
            _expiry?.Dispose();
            _expiry = time.CreateTimer(_ => Clear(), null, _last.Pause + MaxIdle, Timeout.InfiniteTimeSpan);
        }
    }

    private QueueSource SourceOf(string tenant) => new(domain.Name, tenant, domain.RootOf(tenant));

    private void Clear()
    {
        lock (_gate)
        {
            if (!_round.IsCompleted) return;
            foreach (var (tenant, reader) in _readers) Evict(tenant, reader);
            _rows = _rows.Clear();
        }
    }

    private async Task<TenantRows> UpdateAsync(VotingClient cores, CancellationToken cancel)
    {
        var tenant = cores.Options.Tenant;
        var rows = await ReadAsync(cores, cancel)
            ?? (Rows.GetValueOrDefault(tenant) ?? new(SourceOf(tenant), QueuePart.Empty, QueuePart.Empty)) with { HasFailed = true };
        ImmutableInterlocked.Update(ref _rows, all => all.SetItem(tenant, rows));
        return rows;
    }

    private async Task<TenantRows?> ReadAsync(VotingClient cores, CancellationToken cancel)
    {
        var tenant = cores.Options.Tenant;
        // The local files are the provider's.
        var own = tenant == DomainTenant.DefaultName ? settings : new(null, "", settings.Log);
        var reader = _readers.GetOrAdd(tenant, _ => new(SourceOf(tenant), cores, own, options, time));
        var before = reader.AlarmCount;
        try
        {
            return await reader.ReadAsync(cancel);
        }
        catch (OperationException failure)
        {
            settings.Log?.Invoke($"Cannot list the incidents of the tenant {tenant} in {domain.Name}: {failure.Message}");
            return null;
        }
        finally
        {
            if (Interlocked.Add(ref _cachedAlarms, reader.AlarmCount - before) > MaxCachedAlarms) Evict(tenant, reader);
        }
    }

    private void Evict(string tenant, QueueReader reader)
    {
        _readers.TryRemove(tenant, out _);
        Interlocked.Add(ref _cachedAlarms, -reader.AlarmCount);
        reader.Dispose();
    }
}
