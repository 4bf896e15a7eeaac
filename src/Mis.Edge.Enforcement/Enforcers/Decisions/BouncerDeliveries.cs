using System.Collections.Immutable;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>Which bouncer has fetched which blocks. Not thread-safe.</summary>
/// <remarks>A bouncer removes its blocks when it stops, so they count only while it keeps sending requests.</remarks>
internal sealed class BouncerDeliveries
{
    /// <summary>How long a bouncer may be silent. By default it polls every 10 seconds.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private const int BouncersMax = 256;

    private readonly SortedDictionary<string, Bouncer> _bouncers = new(StringComparer.Ordinal);
    private bool _hasChanged;

    /// <summary>Records a response to a bouncer, which may have had no blocks.</summary>
    public void Add(string name, IEnumerable<Block> blocks, DateTimeOffset now)
    {
        if (!_bouncers.TryGetValue(name, out var bouncer))
        {
            if (_bouncers.Count == BouncersMax) _hasChanged |= _bouncers.Remove(_bouncers.MinBy(one => one.Value.LastRequest).Key);
            _bouncers.Add(name, bouncer = new());
        }

        _hasChanged |= !bouncer.IsActive && bouncer.Blocks.Count > 0;
        (bouncer.LastRequest, bouncer.IsActive) = (now, true);
        foreach (var block in blocks) _hasChanged |= bouncer.Blocks.Add(block);
    }

    /// <summary>Forgets the blocks that have left the list.</summary>
    public void Remove(Predicate<Block> isGone)
    {
        foreach (var bouncer in _bouncers.Values) _hasChanged |= bouncer.Blocks.RemoveWhere(isGone) > 0;
    }

    /// <summary>Returns an active bouncer for each block that has one; null if nothing has changed since the last call.</summary>
    public ImmutableDictionary<Block, string>? TakeChange(DateTimeOffset now)
    {
        foreach (var silent in _bouncers.Values.Where(bouncer => bouncer.IsActive && now - bouncer.LastRequest > Timeout))
            (silent.IsActive, _hasChanged) = (false, _hasChanged || silent.Blocks.Count > 0);
        if (!_hasChanged) return null;
        _hasChanged = false;
        var fetched = ImmutableDictionary.CreateBuilder<Block, string>();
        foreach (var (name, bouncer) in _bouncers.Where(one => one.Value.IsActive))
            foreach (var block in bouncer.Blocks) fetched.TryAdd(block, name);
        return fetched.ToImmutable();
    }

    private sealed class Bouncer
    {
        public HashSet<Block> Blocks { get; } = [];

        public DateTimeOffset LastRequest { get; set; }

        public bool IsActive { get; set; }
    }
}
