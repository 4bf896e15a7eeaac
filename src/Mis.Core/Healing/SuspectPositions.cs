using System.Text.Json;
using Massif.Contracts;
using Massif.Storage;

namespace Massif.Mis.Core.Healing;

/// <summary>The durable list of positions that a core archived before it repaired its state, and has not verified. Thread-safe.</summary>
internal sealed class SuspectPositions
{
    private const int RunsMax = 256; // Beyond it, the last run also covers verified positions.

    private readonly Lock _gate = new();
    private readonly string _path;
    private volatile Listing _current = new(0, []);

    /// <summary>Reads the list. If it is corrupt, all positions before <paramref name="next"/> are suspect.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public SuspectPositions(string directory, ulong next)
    {
        _path = Path.Combine(directory, "suspect.json");
        if (File.Exists(_path)) _current = ApiJson.TryRead<Listing>(File.ReadAllBytes(_path)) ?? new(0, [new(1, next - 1)]);
    }

    /// <summary>Gets the list.</summary>
    public Listing Current => _current;

    /// <summary>Notes another generation of the feed. Unless that is 0, all positions before <paramref name="next"/> are suspect.</summary>
    public void Begin(long generation, ulong next)
    {
        lock (_gate) Save(new(generation, generation == 0 ? _current.Runs : [new(1, next - 1)]));
    }

    /// <summary>Replaces a list with what remains of it. Returns the new list; null if another generation has begun meanwhile.</summary>
    public Listing? Narrow(Listing before, IEnumerable<Run> remaining)
    {
        var runs = new List<Run>();
        foreach (var run in remaining.OrderBy(run => run.First))
        {
            if (runs is not [.., var last] || (run.First > last.Last + 1 && runs.Count < RunsMax)) runs.Add(run);
            else runs[^1] = last with { Last = Math.Max(last.Last, run.Last) };
        }

        lock (_gate)
        {
            if (!ReferenceEquals(before, _current)) return null;
            if (!runs.SequenceEqual(before.Runs)) Save(before with { Runs = runs });
            return _current;
        }
    }

    private void Save(Listing listing)
    {
        AtomicFile.Write(_path, JsonSerializer.Serialize(listing, ApiJson.Options));
        _current = listing;
    }

    /// <summary>The suspect positions, and the generation of the feed that the archive follows.</summary>
    internal sealed record Listing(long Generation, IReadOnlyList<Run> Runs);

    /// <summary>Consecutive positions.</summary>
    internal sealed record Run(ulong First, ulong Last);
}
