using System.Net;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>A remediation component as the edge tells it from others. Several machines may share a key, so the key is not enough.</summary>
/// <param name="Name">Its name in the file of the keys.</param>
/// <param name="Key">The hash of its key.</param>
/// <param name="Address">The address from which it asks.</param>
/// <param name="Program">What it calls itself.</param>
internal sealed record Component(string Name, string Key, IPAddress Address, string Program);

/// <summary>Which version of the list each component got last. A forgotten component gets everything.</summary>
internal sealed class ComponentMemory
{
    /// <summary>Most components that are remembered. The one that asked longest ago makes room.</summary>
    public const int ComponentsMax = 256;

    private readonly Lock _gate = new();
    private readonly Dictionary<Component, (long Version, long Turn)> _last = [];
    private long _turn;

    /// <summary>Returns the version that a component got last; null if it is unknown.</summary>
    public long? VersionOf(Component component)
    {
        lock (_gate) return _last.TryGetValue(component, out var last) ? last.Version : null;
    }

    /// <summary>Notes what a component got.</summary>
    public void Note(Component component, long version)
    {
        lock (_gate)
        {
            if (_last.Count >= ComponentsMax && !_last.ContainsKey(component)) _last.Remove(_last.MinBy(one => one.Value.Turn).Key);
            _last[component] = (version, ++_turn);
        }
    }
}
