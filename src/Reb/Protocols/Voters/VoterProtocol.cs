using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Start;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Voters;

/// <summary>Each replica tells the others whether it can vote, and knows from them whether new events can be agreed on.</summary>
/// <remarks>It has no records: after a start, a replica hears everything again when its links come up.</remarks>
public sealed class VoterProtocol : IProtocol, IVoterEffects
{
    private readonly IKernel _kernel;
    private readonly StartProtocol _start;
    private readonly BroadcastProtocol _broadcast;
    private readonly VoterTable _table;
    private readonly VerdictCounters _onState;
    private readonly Counters.Counter _voting, _needed, _lost;
    private readonly (string Id, VoterState State)[] _states;
    private volatile AgreementHealth _health;

    /// <summary>Creates the protocol for one replica.</summary>
    public VoterProtocol(IKernel kernel, StartProtocol start, BroadcastProtocol broadcast)
    {
        var domain = kernel.Parts.Domain;
        (_kernel, _start, _broadcast, _table) = (kernel, start, broadcast, new(kernel.Self, domain.Quorums));
        _onState = kernel.VerdictsOn("voter_state");
        _voting = kernel.Parts.Counters.Of("massif_replicas_voting");
        _needed = kernel.Parts.Counters.Of("massif_replicas_voting_needed");
        _lost = kernel.Parts.Counters.Of("massif_replica_votes_lost");
        _states = [.. domain.Replicas.Select(replica => (replica.Id, VoterState.Silent))];
        _health = AgreementHealth.Of(domain.Quorums, _states);
    }

    /// <summary>Gets whether this replica lacks the state with which its epoch began: it cannot vote before it has it (T13).</summary>
    public Func<bool> LacksState { get; init; } = static () => false;

    /// <inheritdoc />
    public string Name => "voters";

    /// <inheritdoc />
    public IReadOnlyCollection<byte> FrameTypes => [(byte)FrameType.VoterState];

    /// <inheritdoc />
    public Instant? NextDeadline => _table.NextDeadline;

    /// <summary>Gets whether the replicas can agree on new events, as this replica sees it. Safe on any thread.</summary>
    public AgreementHealth Health => _health;

    /// <summary>Gets whether this replica can vote, and why not.</summary>
    public VoterState Own => _table.Own;

    /// <summary>Returns whether a replica could vote at the end of the last turn, and why not.</summary>
    public VoterState StateOf(ReplicaId replica) => _states[replica.Index].State;

    /// <inheritdoc />
    public bool OnFrame(ReplicaId from, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (!VoterFrame.TryRead(Frames.BodyOf(frame.Span), out var state)) return false;
        _onState.Count(_table.OnState(from, state, now.Now));
        return true;
    }

    /// <inheritdoc />
    public void OnLink(NodeIndex node, bool isUp, in ClockReading now)
    {
        if (_kernel.Parts.Domain.ReplicaOf(node) is { } peer) _table.OnLink(peer, isUp, this);
    }

    /// <inheritdoc />
    public void EndTurn(in ClockReading now)
    {
        _table.EndTurn(OwnState(), now.Now, this, _broadcast.Core.NextFullStatus);
        if (NoteStates(now.Now)) _health = AgreementHealth.Of(_kernel.Parts.Domain.Quorums, _states);
        (_voting.Value, _needed.Value) = (_health.Voting, _health.Needed);
        _lost.Value = Own == VoterState.VotesLost ? 1 : 0;
        _broadcast.TellSources(_health.Error is null); // An edge without new events cannot notice by itself.
    }

    void IVoterEffects.SendState(ReplicaSet to, VoterState state)
    {
        var frame = VoterFrame.Build(state);
        foreach (var peer in to) _kernel.SendAtOnce(peer, frame);
    }

    private VoterState OwnState()
    {
        if (_start.EchoForbidden) return VoterState.VotesLost;
        if (_kernel.Journal.IsFull) return VoterState.DiskFull;
        if (_kernel.Journal.Error is not null) return VoterState.DiskFails;
        return _start.IsSettled && !LacksState() ? VoterState.Votes : VoterState.Starting;
    }

    /// <summary>Copies the states from the table; returns whether one has changed.</summary>
    private bool NoteStates(Instant now)
    {
        var changed = false;
        for (byte i = 0; i < _states.Length; i++)
        {
            var state = _table.StateOf(new(i), now);
            changed |= state != _states[i].State;
            _states[i].State = state;
        }

        return changed;
    }
}
