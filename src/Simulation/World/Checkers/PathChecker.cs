using Massif.Domain;
using Massif.Reb.Source;

namespace Massif.Simulation;

/// <summary>Checks deadlines, uplink bytes, events and confidentiality while <see cref="PathDriver"/> attacks paths (O1 to O9).</summary>
internal sealed class PathChecker(DomainWorld world)
{
    /// <summary>The deadline of the channel.</summary>
    public const int DeadlineMs = 500;

    /// <summary>Before this time, the nodes connect and the edge measures its paths.</summary>
    private const long Started = 2 * VirtualTime.Second;

    /// <summary>10 s, less the time by which the event of a lost link is delayed.</summary>
    private const long ParanoidMin = 8_500 * VirtualTime.Millisecond;

    private readonly Dictionary<ulong, long> _publishedAt = [];
    private readonly Dictionary<int, long> _bytesTo = [];
    private readonly Dictionary<string, long> _paranoidSince = [];
    private readonly HashSet<string> _attacked = [];
    private (long Bytes, int Count) _payloads;
    private string? _unnoticed;

    /// <summary>Gets the text that each payload contains.</summary>
    public static ReadOnlySpan<byte> Marker => "confidential"u8;

    private bool IsAdaptive => world.Plan.Paths == ChannelPaths.Adaptive;

    /// <summary>Gets the expected payloads on the uplink while all is well. The direct path costs one frame for each core.</summary>
    private double UplinkLoad
    {
        get
        {
            var (t, relays) = (world.Domain.PathFaults, world.Relays.Count);
            if (IsAdaptive) return 1;
            if (world.Plan.Paths == ChannelPaths.Copies) return world.Cores.Count + (2 * t);
            return (relays > 2 * t ? relays : relays + world.Cores.Count) / (t + 1.0);
        }
    }

    public void Published(ulong seq, int bytes)
    {
        if (world.Time.Now < Started) return;
        _publishedAt[seq] = world.Time.Now;
        _payloads = (_payloads.Bytes + bytes, _payloads.Count + 1);
    }

    public void Sent(NodeIndex to, int bytes)
    {
        if (_payloads.Count > 0) _bytesTo[to.Value] = _bytesTo.GetValueOrDefault(to.Value) + bytes;
    }

    public static void Relayed(RelayProcess relay, ReadOnlySpan<byte> frame) =>
        Demand.That(frame.IndexOf(Marker) < 0, "Confidentiality", $"{relay.Name} can read a payload");

    public void Delivered(CoreProcess core, ulong seq)
    {
        var ms = (world.Time.Now - _publishedAt.GetValueOrDefault(seq, world.Time.Now)) / VirtualTime.Millisecond;
        Demand.That(ms <= DeadlineMs, "Deadline", $"{core.Name} delivers batch {seq} after {ms} ms");
    }

    /// <summary>Checks the uplink bytes before the attack, and returns the relay that got most of them.</summary>
    public RelayProcess EndFirstPhase()
    {
        var load = (double)_bytesTo.Values.Sum() / _payloads.Bytes;
        Demand.That(
            !world.Plan.Byzantine.IsEmpty || Math.Abs((load / UplinkLoad) - 1) <= 0.4, // One repetition among 20 batches can add a fifth.
            "UplinkBytes",
            $"the uplink carries each payload {load} times instead of {UplinkLoad}");
        return world.Relays.MaxBy(relay => _bytesTo.GetValueOrDefault(relay.Index))!;
    }

    public void Attacked(RelayProcess? relay, bool mustBeNoticed)
    {
        var path = relay is null ? "direct" : $"via {relay.Name}";
        _attacked.Add(path);
        if (mustBeNoticed && IsAdaptive && world.Plan.Byzantine.IsEmpty) _unnoticed = path;
    }

    /// <summary>Checks an event of the edge. A Byzantine core can cause any event about the paths to itself.</summary>
    public void Reported(PathEvent news)
    {
        if (world.Trace.IsRead) world.Trace.Write(news.Message);
        var named = news.Cores.Split(',');
        var cores = world.CorrectCores.Select(core => core.Name).Where(named.Contains).ToList();
        if (news.Mode != "calm" && (cores.Count > 0 || world.Plan.Byzantine.IsEmpty))
            Demand.That(_attacked.Contains(news.Path), "NoFalseBlame", $"the edge reports a healthy path: {news.Message}");
        if (news.Mode == "paranoid" && news.Path == _unnoticed) _unnoticed = null;
        foreach (var core in cores)
        {
            if (news.Mode == "paranoid") _paranoidSince[core] = world.Time.Now;
            if (news.Mode != "calm") continue;
            var isDue = _paranoidSince.Remove(core, out var since) && world.Time.Now - since >= ParanoidMin;
            Demand.That(isDue, "StaysParanoid", $"the edge is calm towards {core} too soon");
        }
    }

    /// <summary>Returns what the end of the run waits for; null if nothing.</summary>
    public string? Missing()
    {
        Demand.That(_unnoticed is null, "FaultIsReported", $"the path {_unnoticed} failed while in use, and no event says so");
        return _paranoidSince.Count > 0 ? $"the edge stays paranoid towards {string.Join(", ", _paranoidSince.Keys)}" : null;
    }
}
