using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using Massif.Replicated.Attestations;

namespace Massif.Mis.Core.Attestations;

/// <summary>Feeds <see cref="StartWatch"/> with the links of nodes that have wardens, and passes its statements to the order.</summary>
/// <remarks>Add it after the order, so that it sees the cuts of the same turn.</remarks>
internal sealed class BypassProtocol : IProtocol
{
    private const long Minute = 60_000_000_000;

    private readonly DomainDescription _domain;
    private readonly OrderProtocol _order;
    private readonly AgreedStarts _starts;
    private readonly StartWatch _watch;
    private readonly Dictionary<ushort, ulong> _linked = []; // The start ID of each node's link.
    private readonly Dictionary<ushort, ulong> _accused; // The unannounced ID that a node had while it counted as bypassed.
    private (long Revision, long Minute)? _evaluated; // Null after a link has changed. Time ends the pause after an alarm.

    /// <summary>Continues with what the protocol of the previous epoch has seen, so that an epoch change hides nothing.</summary>
    public BypassProtocol(DomainDescription domain, OrderProtocol order, AgreedStarts starts, BypassProtocol? ended)
    {
        (_domain, _order, _starts, _watch) = (domain, order, starts, ended?._watch ?? new());
        _accused = ended?._accused ?? [];
        foreach (var node in ended?._domain.Nodes ?? [])
        {
            _watch.OnLinkDown(node.Index.Value);
            if (node.AttesterId != domain[node.Index].AttesterId) _watch.Forget(node.Index.Value);
        }
    }

    public string Name => "bypasses";

    /// <summary>Gets the nodes that count as bypassed (AT13), or whose bypassing process is still linked (AT14).</summary>
    public IReadOnlyList<string> Bypassed { get; private set; } = [];

    public Instant? NextDeadline => _order.LacksStart ? null : _watch.NextDeadline;

    public void OnLinkUp(NodeIndex node, ulong startNonce)
    {
        if (!HasWarden(node)) return;
        _linked[node.Value] = StartIds.OfNonce(startNonce);
        _watch.OnLinkUp(node.Value, StartIds.OfNonce(startNonce), _order.LacksStart ? null : StandingOf(node.Value));
        _evaluated = null;
    }

    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (isUp || !HasWarden(node)) return;
        _linked.Remove(node.Value);
        _watch.OnLinkDown(node.Value);
        _evaluated = null;
    }

    public void EndTurn(in ClockReading now)
    {
        var (core, time) = (_order.Core, now.Now);
        var inputs = (_starts.Revision, core.Agreed.Time / Minute);
        var isDue = inputs != _evaluated || _watch.NextDeadline <= time;
        if (!isDue || _order.LacksStart) return;
        _evaluated = inputs;
        Evaluate(core, time);
        FindBypassed();
    }

    // A warden also announces starts that fail because the other process still runs.
    private void FindBypassed()
    {
        var bypassed = new SortedSet<string>(_starts.Bypassed, StringComparer.Ordinal);
        foreach (var (index, start) in _linked)
        {
            var node = _domain.Nodes[index];
            if (_starts.StandingOf(node, long.MaxValue)?.Announced.Contains(start) != false) continue;
            if (bypassed.Contains(node.Id)) _accused[index] = start;
            else if (_accused.TryGetValue(index, out var accused) && accused == start) bypassed.Add(node.Id);
        }

        Bypassed = [.. bypassed];
    }

    private void Evaluate(TotalOrder core, Instant now) =>
        core.SetStatements(_watch.Evaluate(now, core.Agreed.Height, StandingOf, () => core.RequestCut(now)), now, Name);

    private bool HasWarden(NodeIndex node) => node.Value < _domain.Nodes.Count && _domain[node].Attester is not null;

    private StartStanding? StandingOf(ushort node) => _starts.StandingOf(_domain.Nodes[node], _order.Core.Agreed.Time);
}
