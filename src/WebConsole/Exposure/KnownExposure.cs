using System.Collections.Concurrent;
using System.Text.Json;
using Massif.Admin;
using Massif.Analysis.Exposure;
using Massif.Client;

namespace Massif.WebConsole;

/// <summary>The network at one time, with the results computed for it.</summary>
internal sealed record ExposureSnapshot(NetworkModel Model, ScanInventory Inventory, DateTimeOffset Time)
{
    public ConcurrentDictionary<string, object> Results { get; } = [];
}

/// <summary>Caches the network and its results for all browsers. One graph exists at a time, which bounds the memory.</summary>
internal sealed class KnownExposure(VotingClient client, KnownIncidents incidents, TimeProvider time) : IDisposable
{
    private const int ResultsMax = 32;
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(5), IncompleteMaxAge = TimeSpan.FromMinutes(1);
    private readonly SemaphoreSlim _reading = new(1), _computing = new(1);
    private ExposureSnapshot? _last;

    /// <summary>Returns the network with the current scans and assets, and recent traffic; null if there are no scans.</summary>
    /// <exception cref="IOException">The data is unavailable.</exception>
    public async Task<ExposureSnapshot?> ReadAsync(CancellationToken cancel)
    {
        await _reading.WaitAsync(cancel);
        try
        {
            var inventory = await ScanClient.ReadAsync(client, _last?.Inventory, cancel);
            if (inventory.Scans.Count == 0) return null;
            var assets = await incidents.ReadAssetsAsync() ?? throw new IOException("Too few cores agree on the assets.");
            var now = time.GetUtcNow();
            var isCurrent = _last?.Inventory == inventory && _last.Model.Assets == assets
                && now - _last.Time < (_last.Model.Traffic.Warnings.Count > 0 ? IncompleteMaxAge : MaxAge);
            if (isCurrent) return _last;
            var model = await ExposureLoader.LoadAsync(client, inventory, assets, ExposureLoader.Period, cancel);
            return _last = new(model, inventory, now);
        }
        finally
        {
            _reading.Release();
        }
    }

    /// <summary>Returns a result, which the scenario and the question identify in the cache.</summary>
    public async Task<T> ComputeAsync<T>(
        ExposureSnapshot snapshot, Scenario scenario, string question, Func<ExposureAnalysis, T> compute, CancellationToken cancel)
        where T : notnull
    {
        var key = JsonSerializer.Serialize(scenario) + question;
        if (snapshot.Results.TryGetValue(key, out var known)) return (T)known;
        await _computing.WaitAsync(cancel);
        try
        {
            if (snapshot.Results.Count >= ResultsMax) snapshot.Results.Clear();
            return (T)snapshot.Results.GetOrAdd(key, _ => compute(new(snapshot.Model, scenario)));
        }
        finally
        {
            _computing.Release();
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _reading.Dispose();
        _computing.Dispose();
    }
}
