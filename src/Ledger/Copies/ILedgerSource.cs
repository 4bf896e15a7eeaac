using System.Collections.Concurrent;

namespace Massif.Ledger;

/// <summary>A place that may have parts of a ledger: a core, or a directory. Nothing that it returns is trusted.</summary>
public interface ILedgerSource
{
    /// <summary>Gets its name, for messages.</summary>
    string Name { get; }

    /// <summary>Returns a tile; null if it does not have it or cannot be reached.</summary>
    Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel);

    /// <summary>Returns the bodies of one bundle from a leaf on. It can stop early, and leaves out what it lacks.</summary>
    /// <param name="first">The index of the first leaf.</param>
    /// <param name="ofSeals">Whether to return the bodies of the seals, or those of all other leaves.</param>
    /// <param name="cancel">Cancels the request.</param>
    Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel);
}

/// <summary>Gets verified data from the first of several sources that has it. Thread-safe.</summary>
/// <remarks>
/// The source that last succeeded is asked first. One that was slow is asked last for a hundred times as long as it took, so that
/// neither a dead source nor one that trickles valid data delays the others for long.
/// </remarks>
/// <param name="sources">The sources.</param>
public sealed class LedgerSources(IReadOnlyList<ILedgerSource> sources)
{
    private const int PenaltyFactor = 100;

    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<ILedgerSource, (long At, TimeSpan Took)> _delays = new();
    private volatile ILedgerSource? _preferred;

    /// <summary>Gets a callback for the name of a source that returned false data, and what the data was.</summary>
    public Action<string, string>? OnFalseData { get; init; }

    /// <summary>Gets the clock that measures the sources.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Gets a further source on this machine. It is asked before all others, unless it was slow.</summary>
    public ILedgerSource? Local { get; init; }

    private IEnumerable<ILedgerSource> InOrder => (Local is null ? sources : sources.Append(Local))
        .OrderBy(DelayOf).ThenBy(source => source != Local).ThenBy(source => source != _preferred);

    /// <summary>Returns the tree of a trusted head.</summary>
    /// <exception cref="LedgerGapException">No source has its partial tiles.</exception>
    public async Task<TileTree> OpenAsync(TreeHead head, CancellationToken cancel)
    {
        foreach (var source in InOrder)
        {
            var began = Clock.GetTimestamp();
            var tiles = (await Task.WhenAll(Tile.PartialOf(head.Size).Where(tile => tile.Level != 0)
                .Select(async tile => (tile, await source.GetTileAsync(tile, cancel))))).ToDictionary();
            Record(source, Clock.GetElapsedTime(began));
            if (tiles.ContainsValue(null)) continue;
            if (TreeEdge.From(head.Size, tiles.GetValueOrDefault) is { } edge && edge.ComputeRoot() == head.Root)
            {
                _preferred = source;
                return new(head.Origin, edge, FetchAsync);
            }

            OnFalseData?.Invoke(source.Name, "the partial tiles");
        }

        throw new LedgerGapException(FormattableString.Invariant($"no valid copy of the partial tiles at size {head.Size} is available"));
    }

    /// <inheritdoc cref="TileFetch"/>
    public async Task<byte[]?> FetchAsync(Tile tile, Func<byte[], bool> isValid, CancellationToken cancel)
    {
        foreach (var source in InOrder)
        {
            var began = Clock.GetTimestamp();
            var bytes = await source.GetTileAsync(tile, cancel);
            Record(source, Clock.GetElapsedTime(began));
            if (bytes is null) continue;
            if (isValid(bytes))
            {
                _preferred = source;
                return bytes;
            }

            OnFalseData?.Invoke(source.Name, tile.Path);
        }

        return null;
    }

    /// <summary>Fetches the bodies of some leaves of one bundle, by index. Those that no source has are left out.</summary>
    public async Task<IReadOnlyDictionary<long, Body>> FetchBodiesAsync(IReadOnlyDictionary<long, Leaf> leaves, CancellationToken cancel)
    {
        var found = new Dictionary<long, Body>();
        foreach (var alike in leaves.GroupBy(leaf => leaf.Value.Kind == LeafKind.Seal, leaf => leaf.Key))
        {
            var progress = new Dictionary<ILedgerSource, (long Next, TimeSpan Took)>();
            while (InOrder.FirstOrDefault(source => FirstWanted(source) is not null) is { } source)
            {
                var (first, began) = (FirstWanted(source)!.Value, Clock.GetTimestamp());
                var bodies = await source.GetBodiesAsync(first, alike.Key, cancel);
                var next = bodies.Count == 0 || !TryTake(source, bodies, leaves, found)
                    ? long.MaxValue
                    : Math.Max(first, bodies.Max(body => Math.Min(body.Index, first + Tile.FullWidth))) + 1;
                progress[source] = (next, progress.GetValueOrDefault(source).Took + Clock.GetElapsedTime(began));
                Record(source, progress[source].Took);
            }

            long? FirstWanted(ILedgerSource source) => alike
                .Where(index => index >= progress.GetValueOrDefault(source).Next && !found.ContainsKey(index)).Min(index => (long?)index);
        }

        return found;
    }

    private void Record(ILedgerSource source, TimeSpan took)
    {
        if (took > Slow) _delays[source] = (Clock.GetTimestamp(), took);
    }

    private TimeSpan DelayOf(ILedgerSource source) =>
        _delays.TryGetValue(source, out var last) && Clock.GetElapsedTime(last.At) < last.Took * PenaltyFactor ? last.Took : TimeSpan.Zero;

    private bool TryTake(
        ILedgerSource source, IReadOnlyList<Body> bodies, IReadOnlyDictionary<long, Leaf> leaves, Dictionary<long, Body> found)
    {
        var isTrue = true;
        foreach (var body in bodies)
        {
            if (!leaves.TryGetValue(body.Index, out var leaf)) continue;
            if (!body.Matches(leaf)) isTrue = false;
            else if (found.TryAdd(body.Index, body)) _preferred = source;
        }

        if (!isTrue) OnFalseData?.Invoke(source.Name, FormattableString.Invariant($"bodies from entry {bodies[0].Index} on"));
        return isTrue;
    }
}
