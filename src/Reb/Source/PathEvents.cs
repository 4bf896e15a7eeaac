using Massif.Domain;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Reb.Source;

/// <summary>A change of mode, or a fault of a path.</summary>
/// <param name="Mode"><c>calm</c> or <c>paranoid</c>; null for a fault.</param>
/// <param name="Reason">The reason as one word.</param>
/// <param name="Path">The name of the path.</param>
/// <param name="Cores">The IDs of the cores, separated by commas; empty if they are unknown.</param>
/// <param name="Message">A sentence for people.</param>
public sealed record PathEvent(string? Mode, string Reason, string Path, string Cores, string Message);

/// <summary>Words the news about the paths of one stream. Equal news about several cores becomes one event.</summary>
internal sealed class PathEvents(DomainDescription domain, OverlayPaths paths, StreamClass stream, Counters counters)
{
    private const int InvalidPauseMs = 60_000;
    private const int LinkDownDelayMs = 500; // An edge that stops or changes the epoch closes its links itself, and reports nothing.

    private readonly List<(int Path, PathNews News, ReplicaSet Replicas, Instant At)> _news = []; // At most one for each path and kind.
    private readonly Dictionary<(NodeIndex Neighbour, string Core), (Instant At, PathFault? Unreported)> _invalid = [];
    private int _unreported;

    /// <summary>Gets the IDs of the cores for which the last event said paranoid. They outlast the epoch.</summary>
    public HashSet<string> Paranoid { get; init; } = [];

    /// <summary>Adds news. A change from one path to another is only counted.</summary>
    public void Add(ReplicaId replica, int path, PathNews news, Instant now)
    {
        var index = _news.FindIndex(known => known.Path == path && known.News == news);
        if (news == PathNews.Left) Count(path, news, 1);
        else if (index < 0) _news.Add((path, news, ReplicaSet.Of(replica), now));
        else _news[index] = _news[index] with { Replicas = _news[index].Replicas.With(replica) };
    }

    /// <summary>Adds an invalid envelope. A neighbour and core are named at most once a minute; the metrics count every one.</summary>
    /// <remarks>The edge cannot tell whether the relay or the core is at fault, so the event names both.</remarks>
    public void AddInvalid(NodeIndex neighbour, NodeIndex? source, PathFault fault, Instant now)
    {
        if (!domain.Has(Feature.AdaptivePaths)) return;
        var key = (neighbour, domain.Replicas.FirstOrDefault(core => core.Index == source)?.Id ?? "");
        if (_invalid.TryGetValue(key, out var last) && (last.Unreported is not null || now < last.At.PlusMilliseconds(InvalidPauseMs)))
            return;
        _invalid[key] = (now, fault);
        _unreported++;
    }

    /// <summary>Returns the next event; null if there is none.</summary>
    public PathEvent? Take(Instant now)
    {
        if (_news is not [var (path, news, replicas, at), ..]) return _unreported > 0 ? TakeInvalid() : null;
        if (news == PathNews.LinkDown && now < at.PlusMilliseconds(LinkDownDelayMs)) return null;
        _news.RemoveAt(0);
        var ids = domain.Replicas.Where((_, i) => replicas.Contains(new((byte)i))).Select(core => core.Id).ToList();
        if (news == PathNews.Calm) ids = ids.FindAll(Paranoid.Remove);
        else if (news != PathNews.Blamed) Paranoid.UnionWith(ids);
        if (ids.Count == 0) return Take(now);
        Count(path, news, ids.Count);
        var (name, cores, kind) = (paths.Names[path], string.Join(", ", ids), stream == StreamClass.Bulk ? "bulk" : "urgent");
        var way = name == "direct" ? "the direct path" : $"the path {name}";
        var paranoid = $"paranoid: {kind} events take all paths to {cores}, because ";
        var message = news switch
        {
            PathNews.Calm => $"calm: {kind} events take only {way} to {cores}",
            PathNews.Overtaken => $"{paranoid}{way} did not deliver in time",
            PathNews.Silent => $"{paranoid}no path returns a receipt",
            PathNews.LinkDown => $"{paranoid}{way} lost its link",
            PathNews.TooSlow => $"{paranoid}no single path leaves enough of the {domain.DeadlineOf(stream)} ms deadline for a retry",
            _ => $"{way} to {cores} lost or delayed envelopes while another path delivered",
        };
        var mode = news == PathNews.Blamed ? null : news == PathNews.Calm ? "calm" : "paranoid";
        return new(mode, ReasonOf(news), name, string.Join(',', ids), message);
    }

    private static string ReasonOf(PathNews news) => news switch
    {
        PathNews.Calm => "recovered",
        PathNews.Overtaken => "overtaken",
        PathNews.Silent => "no_receipt",
        PathNews.LinkDown => "link_down",
        PathNews.TooSlow => "deadline",
        PathNews.Left => "left",
        _ => "lost",
    };

    private void Count(int path, PathNews news, int cores) =>
        counters.Of($"massif_path_events_total{{path=\"{paths.Names[path]}\",reason=\"{ReasonOf(news)}\"}}").Add(cores);

    private PathEvent TakeInvalid()
    {
        var ((neighbour, core), (at, fault)) = _invalid.First(one => one.Value.Unreported is not null);
        _invalid[(neighbour, core)] = (at, null);
        _unreported--;
        var (node, reason) = (domain[neighbour], EnvelopeReceiver.NameOf(fault!.Value));
        var message = $"{node.Id} delivered an invalid envelope ({reason})";
        if (node.Role != NodeRole.Relay) return new(null, reason, "direct", node.Id, message);
        return new(null, reason, $"via {node.Id}", core, core.Length > 0 ? $"{message} that names {core} as its sender" : message);
    }
}
