namespace Massif.Reb.Links;

/// <summary>Lets a host's thread write the small frames of a turn itself, when the turn has ended.</summary>
/// <remarks>
/// Each link then needs one TLS record and one system call for them, and no other thread wakes up. Such a write never blocks: what the
/// socket does not take at once continues on another thread. Not thread-safe.
/// </remarks>
public sealed class TurnWrites
{
    [ThreadStatic]
    private static TurnWrites? _current;

    private readonly HashSet<Link> _links = [];

    /// <summary>Makes small frames that this thread sends wait for <see cref="End"/>.</summary>
    public void Begin() => _current = this;

    /// <summary>Writes the frames that wait.</summary>
    public void End()
    {
        _current = null;
        foreach (var link in _links) link.WakeWriter(onThisThread: true);
        _links.Clear();
    }

    /// <summary>Notes a link for the end of this thread's turn. Returns false if the thread is not in one.</summary>
    internal static bool TryDefer(Link link)
    {
        _current?._links.Add(link);
        return _current is not null;
    }
}
