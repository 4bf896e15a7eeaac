using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using Massif.Reb.Protocols.Voters;
using Massif.Reb.Wire;
using Massif.Replicated.Renewals;
using Massif.Telemetry;

namespace Massif.Mis.Core.Renewals;

/// <summary>Watches the other cores, states its suspicions to the total order (W3), and keeps the metrics of renewals.</summary>
/// <remarks>It runs only in a domain whose cores have wardens. Add it after the order, so that it sees the cuts of the same turn.</remarks>
internal sealed class RenewalProtocol : IProtocol
{
    private const int EntryLength = 2 * Digest.Length;

    private readonly IKernel _kernel;
    private readonly OrderProtocol _order;
    private readonly VoterProtocol _voters;
    private readonly AgreedRenewals _renewals;
    private readonly PeerWatch[] _peers;
    private readonly int _timeoutMs;
    private readonly StateSamples _samples;
    private long _wall;
    private (ulong Height, ReplicaId Leader) _nextCut;
    private (long Version, long Evidence) _evaluated;
    private Instant _nextComparison;

    public RenewalProtocol(IKernel kernel, OrderProtocol order, VoterProtocol voters, AgreedRenewals renewals)
    {
        (_kernel, _order, _voters, _renewals) = (kernel, order, voters, renewals);
        _timeoutMs = (int)Math.Min(60_000, renewals.Rules.Settings.Slot.TotalMilliseconds);
        _peers = [.. kernel.Parts.Domain.Replicas.Select(_ => new PeerWatch(_timeoutMs))];
        _samples = new(_timeoutMs * 1_000_000L);
    }

    public string Name => "renewals";

    public IReadOnlyCollection<byte> FrameTypes => [(byte)FrameType.StateDigests];

    public Instant? NextDeadline { get; private set; }

    /// <summary>Clears what an earlier epoch with wardens has left in the metrics.</summary>
    public static void ResetGauges(Counters counters)
    {
        foreach (var gauge in counters.All())
            if (gauge.Name is "massif_renewals_running" or "massif_renewals_overdue" or "massif_replicas_accused") gauge.Value = 0;
    }

    public void Start(in ClockReading now)
    {
        (NextDeadline, _nextComparison, _wall) = (now.Now, now.Now.PlusMilliseconds(_timeoutMs), now.WallNanoseconds);
        _order.CutApplied += time => _samples.OnCut(time, _wall, () => _order.Digests.HashState(out _));
    }

    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var body = Frames.BodyOf(frame.Span);
        if (body.Length % EntryLength != 0 || body.Length > StateSamples.MaxCount * EntryLength) return false;
        for (; !body.IsEmpty; body = body[EntryLength..])
        {
            var chain = Convert.ToHexStringLower(body[..Digest.Length]);
            if (_samples.All.LastOrDefault(own => own.Chain == chain) is { } same)
                _peers[from.Index].Differs = same.Digest != Convert.ToHexStringLower(body[Digest.Length..EntryLength]);
        }

        return true;
    }

    public void EndTurn(in ClockReading now)
    {
        _wall = now.WallNanoseconds;
        var agreed = _order.Core.Agreed;
        if (agreed.Height == _nextCut.Height) _peers[_nextCut.Leader.Index].OnLed(agreed.HasJustFailed(_nextCut.Leader));
        _nextCut = (agreed.Height + 1, agreed.LeaderOf(0));
        var inputs = (_renewals.Current.Version, _kernel.Evidence.Count);
        if (now.Now < NextDeadline && inputs == _evaluated) return;
        (_evaluated, NextDeadline) = (inputs, now.Now.PlusMilliseconds(1_000));
        if (_order.LacksStart) return;
        if (now.Now >= _nextComparison) SendDigests(now.Now);
        var wall = AgreedRenewals.TimeOf(now.WallNanoseconds);
        _order.Core.SetStatements(Suspicions(now.Now, wall), now.Now, Name);
        Measure(wall);
    }

    private void SendDigests(Instant now)
    {
        _samples.Latest = _order.Digests.Recent(now) is [.., var latest] ? latest : null;
        _nextComparison = now.PlusMilliseconds(_timeoutMs);
        var body = Convert.FromHexString(string.Concat(_samples.All.Select(one => one.Chain + one.Digest)));
        var frame = Frames.Make((byte)FrameType.StateDigests, body);
        for (byte peer = 0; peer < _peers.Length; peer++)
            if (peer != _kernel.Self.Index) _kernel.Send(new(peer), frame);
    }

    private List<CoreStatement> Suspicions(Instant now, DateTimeOffset wall)
    {
        var statements = new List<CoreStatement>();
        for (byte index = 0; index < _peers.Length; index++)
        {
            var (node, peer) = (_kernel.Parts.Domain.Replicas[index], _peers[index]);
            if (index == _kernel.Self.Index || _renewals.Current.Find(node.Id) is not { } core) continue;
            if (RenewalRules.IsAway(core, wall))
            {
                _peers[index] = new(_timeoutMs); // It is expected to be absent.
                continue;
            }

            peer.OnState(_voters.StateOf(new(index)), now);
            peer.HasEvidence = _kernel.Evidence.IsAgainst(node.Id);
            if (wall < core.Suspected?.Time + _renewals.Rules.Settings.Slot) continue; // Once per slot keeps a suspicion in force.
            foreach (var cause in peer.Causes(now)) statements.AddRange([Suspicion.Against(node, core), Suspicion.Because(node, cause)]);
        }

        return statements;
    }

    private void Measure(DateTimeOffset wall)
    {
        var (cores, rules, counters) = (_renewals.Current.Cores, _renewals.Rules, _kernel.Parts.Counters);
        counters.Of("massif_renewals_finished").Value = cores.Sum(core => core.Renewals);
        counters.Of("massif_renewals_running").Value = cores.Count(core => RenewalRules.IsAway(core, wall));
        counters.Of("massif_renewals_overdue").Value = cores.Count(core => wall > rules.OverdueAfter(core));
        counters.Of("massif_replicas_accused").Value = cores.Count(core => core.Detected is not null || rules.IsSuspected(core, wall));
    }
}
