using Massif.Contracts;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge;

/// <summary>Decides when an edge reports its members, its partner and its errors. An edge with nothing to report sends nothing.</summary>
/// <remarks>Cores keep these reports only in memory, so they are repeated every minute and after a link comes up.</remarks>
internal sealed class StatusSchedule
{
    private const int CheckMs = 1_000, RepeatMs = 60_000;

    private List<EdgeStatusReport> _sent = [];
    private Instant? _repeat;

    /// <summary>Gets when <see cref="Check"/> is due; null before the first call.</summary>
    public Instant? NextCheck { get; private set; }

    /// <summary>Repeats the report at the next check.</summary>
    public void OnLinkUp() => _repeat = null;

    /// <summary>Returns the events to send now.</summary>
    public IReadOnlyList<EdgeStatusReport> Check(
        int machine,
        string? pairError,
        IReadOnlyList<MemberReport> members,
        Instant now,
        string? geoIpError = null,
        string? collectorError = null)
    {
        NextCheck = now.PlusMilliseconds(CheckMs);
        var head = new EdgeStatusReport(machine, pairError ?? "", Math.Min(members.Count, EdgeStatusReport.MembersMax))
        {
            GeoIpError = geoIpError ?? "",
            CollectorError = collectorError ?? "",
        };
        List<EdgeStatusReport> current =
        [
            .. members.Take(EdgeStatusReport.MembersMax).Select((member, index) => head with
            {
                Index = index,
                Id = member.Id,
                Address = member.Address,
                Mode = member.Mode ?? "",
                Error = member.Trouble ?? "",
                Load = member.Load,
                Batches = member.Batches,
            }),
        ];
        if (current.Count == 0 && (pairError ?? geoIpError ?? collectorError) is not null) current.Add(head);
        var isSame = current.Select(StateOf).SequenceEqual(_sent.Select(StateOf));
        if (isSame && (current.Count == 0 || now < _repeat)) return [];
        (_sent, _repeat) = (current, now.PlusMilliseconds(RepeatMs));
        return current.Count > 0 ? current : [head];
    }

    // The first batch counts as a change, so that the status shows at once that a new member works.
    private static EdgeStatusReport StateOf(EdgeStatusReport report) => report with { Load = 0, Batches = Math.Sign(report.Batches) };
}
