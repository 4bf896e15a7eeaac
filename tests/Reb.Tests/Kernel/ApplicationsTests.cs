using System.Buffers;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Reb.Tests.Kernel;

/// <summary>What the ordered applications of a replica have in common: decisions, and the state by which replicas compare.</summary>
public sealed class ApplicationsTests
{
    private readonly Counters _counters = new();
    private readonly Noting _first = new("first");
    private readonly Noting _second = new("second");

    [Fact]
    public void A_decision_that_one_application_refuses_reaches_none()
    {
        var applications = Make(_first, _second);
        _second.Refused = DecisionKind.Rules;
        applications.Decide(Decision(DecisionKind.Rules), 1);
        applications.Decide(Decision(DecisionKind.Outputs), 2);
        foreach (var application in (Noting[])[_first, _second]) Assert.Equal([DecisionKind.Outputs], application.Decided);
        Assert.Equal(1, _counters.Of("massif_decisions_refused_total{by=\"second\"}").Value);
    }

    [Fact]
    public void A_new_application_without_state_does_not_part_replicas_of_two_versions()
    {
        var (old, both) = (Make(_first), Make(_first, _second));
        _first.State = [1, 2];
        _second.LeavesOutEmptyState = true;
        Assert.Equal(Checkpoint(old), Checkpoint(both));

        _second.State = [3];
        var whole = Checkpoint(both);
        Assert.NotEqual(Checkpoint(old), whole);
        (_first.State, _second.State) = ([], [4]);
        Assert.True(both.TryRestoreOrdered(whole));
        Assert.Equal([1, 2], _first.State);
        Assert.Equal([3], _second.State);
        Assert.False(old.TryRestoreOrdered(whole)); // This version could not go on with it.

        Assert.True(both.TryRestoreOrdered(Checkpoint(old)));
        Assert.Empty(_second.State);
        _second.LeavesOutEmptyState = false;
        Assert.False(both.TryRestoreOrdered(Checkpoint(old)));
    }

    private static SignedText Decision(string kind) => new(kind, 1, "operator", default, "", default);

    private static byte[] Checkpoint(Applications applications)
    {
        var checkpoint = new ArrayBufferWriter<byte>();
        applications.CheckpointOrdered(checkpoint);
        return checkpoint.WrittenSpan.ToArray();
    }

    private Applications Make(params Noting[] ordered)
    {
        var applications = new Applications(_counters);
        foreach (var application in ordered) applications.Add(application);
        return applications;
    }

    private sealed class Noting(string name) : IOrderedApplication
    {
        public List<string> Decided { get; } = [];

        public string? Refused { get; set; }

        public byte[] State { get; set; } = [];

        public bool LeavesOutEmptyState { get; set; }

        public string Name => name;

        public byte Version => 1;

        public void BeginCut(long time)
        {
        }

        public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
        {
        }

        public void EndCut()
        {
        }

        public bool Allows(SignedText decision, long time) => decision.Kind != Refused;

        public void Decide(SignedText decision, long time) => Decided.Add(decision.Kind);

        public void Snapshot(IBufferWriter<byte> destination) => destination.Write(State);

        public void Restore(ReadOnlySpan<byte> state) => State = state.ToArray();
    }
}
