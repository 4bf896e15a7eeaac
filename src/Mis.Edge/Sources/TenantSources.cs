using Massif.Get.Sources;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Sources;

/// <summary>The sources of one tenant of an edge. No other tenant can displace them or share a report with them.</summary>
/// <param name="tenant">Its name; null for the owner of the edge.</param>
/// <param name="list">The sources.</param>
/// <param name="inputs">The edge's numbers of the inputs of that list; null if the list has all inputs.</param>
internal sealed class TenantSources(string? tenant, SourceList list, int[]? inputs)
{
    private readonly UnparsedJumps _jumps = new();
    private Instant? _pausedSince;

    public string? Tenant => tenant;

    public SourceList List => list;

    /// <summary>Returns the number that an input of the edge has in the list.</summary>
    public int NumberOf(int input) => inputs is null ? input : Array.IndexOf(inputs, input);

    /// <summary>Notes whether the inputs of the tenant read. While they do not, no source is silent.</summary>
    public void Listen(bool reads, Instant now)
    {
        if (_pausedSince is { } since) list.Skip(now.Nanoseconds - since.Nanoseconds);
        _pausedSince = reads ? null : now;
    }

    /// <summary>Returns what has to be reported to the tenant.</summary>
    public List<SourceReport> Check(Instant now, long trusted)
    {
        Listen(reads: _pausedSince is null, now);
        var changes = list.Check(now.Nanoseconds, trusted).Select(change => SourceReport.Of(tenant, change));
        var jumps = _jumps.Take(list.All, now.Nanoseconds).Select(jump => SourceReport.Of(tenant, jump));
        var clocks = list.Clocks.TakeReports().Select(clock => SourceReport.Of(tenant, list.InputName(clock.Host.Input), clock));
        return [.. changes, .. jumps, .. clocks];
    }
}
