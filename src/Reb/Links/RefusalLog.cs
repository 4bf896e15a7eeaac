using System.Collections.Concurrent;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Counts every refusal by reason, and reports each reason and peer to the observer at most once a second.</summary>
/// <remarks>A refused peer decides how often it tries. The limit prevents it from filling the log.</remarks>
internal sealed class RefusalLog(ILinkObserver observer)
{
    private const long QuietMilliseconds = 1_000;
    private const long QuietAboutVersionMilliseconds = 60_000; // It lasts until an operator installs another version.

    private readonly long[] _counts = new long[LinkRefusals.Count];
    private readonly Dictionary<(LinkRefusal Reason, NodeIndex? Peer, string? Uplink), long> _toldAt = []; // All three are bounded.
    private readonly ConcurrentDictionary<NodeIndex, string> _versionErrors = [];
    private readonly Lock _lock = new();

    public IReadOnlyDictionary<LinkRefusal, long> Counts =>
        Enum.GetValues<LinkRefusal>().ToDictionary(reason => reason, reason => Volatile.Read(ref _counts[(int)reason]));

    /// <summary>Returns why a peer was last refused as too old; null if it was not, or has connected since.</summary>
    public string? VersionErrorOf(NodeIndex peer) => _versionErrors.GetValueOrDefault(peer);

    public void OnConnected(NodeIndex peer) => _versionErrors.TryRemove(peer, out _);

    public void Add(LinkRefusal reason, string remote, NodeIndex? peer, string detail, string? uplink = null)
    {
        var total = Interlocked.Increment(ref _counts[(int)reason]);
        if (reason == LinkRefusal.ProtocolVersion && peer is { } known && detail.Length > 0) _versionErrors[known] = detail;
        var now = Environment.TickCount64;
        var quiet = reason == LinkRefusal.ProtocolVersion ? QuietAboutVersionMilliseconds : QuietMilliseconds;
        lock (_lock)
        {
            if (_toldAt.TryGetValue((reason, peer, uplink), out var before) && now - before < quiet) return;
            _toldAt[(reason, peer, uplink)] = now;
        }

        observer.OnRefused(new(reason, remote, peer, detail, total));
    }
}
