using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Keeps the fields that completion has asked for, so that typing causes few searches. Thread-safe.</summary>
internal sealed class FieldSamples(TimeProvider time)
{
    private const int MaxSamples = 32, MaxRunning = 4;
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);

    private readonly Dictionary<object, (DateTimeOffset At, Task<IReadOnlyList<FieldSummary>> Fields)> _samples = [];
    private readonly SharedSlots _running = new(MaxRunning, maxPerParty: MaxRunning / 2);
    private readonly Lock _gate = new();

    /// <summary>Returns a recent sample, or starts one; no fields while too many are running.</summary>
    /// <param name="user">The name of the user.</param>
    /// <param name="key">Everything that the sample depends on, including the user's rights.</param>
    /// <param name="search">Takes the sample.</param>
    public Task<IReadOnlyList<FieldSummary>> GetAsync(string? user, object key, Func<Task<IReadOnlyList<FieldSummary>>> search)
    {
        lock (_gate)
        {
            var now = time.GetUtcNow();
            if (_samples.TryGetValue(key, out var known) && now - known.At < MaxAge) return known.Fields;
            if (_running.TryTake(user) is not { } slot) return Task.FromResult<IReadOnlyList<FieldSummary>>([]);
            var done = _samples.Where(one => one.Value.Fields.IsCompleted);
            if (_samples.Count == MaxSamples) _samples.Remove(done.MinBy(one => one.Value.At).Key);
            return (_samples[key] = (now, RunAsync(slot, search))).Fields;
        }
    }

    private static async Task<IReadOnlyList<FieldSummary>> RunAsync(IDisposable slot, Func<Task<IReadOnlyList<FieldSummary>>> search)
    {
        using (slot) return await search().ConfigureAwait(false);
    }
}
