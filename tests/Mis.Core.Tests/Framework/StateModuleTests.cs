using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Reb.Kernel;
using Massif.Replicated;

namespace Massif.Mis.Core.Tests.Framework;

public sealed class StateModuleTests
{
    private readonly ReplicatedState _state = new DecisionRig(FeatureLevels.Newest).State;

    [Fact]
    public void Every_application_is_in_a_module_that_ReplicatedState_lists()
    {
        var state = new TestState(DomainEdit.WithTenants(_state.Domain, [new(1, "acme")])).State;
        var listed = state.AllTenants.SelectMany(tenant => tenant.Applications).ToList();

        Assert.DoesNotContain(
            typeof(ReplicatedState).Assembly.GetTypes().Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IOrderedApplication))),
            type => !listed.Exists(type.IsInstanceOfType));
    }

    [Fact]
    public void Every_module_with_state_declares_a_memory_bound_under_its_own_label()
    {
        var unbounded = _state.Modules.Where(module => module.Memory.Length == 0 || module.Memory.Any(item => item.Bytes <= 0));

        Assert.Empty(unbounded.SelectMany(module => module.Applications).Select(application => application.Name));
        Assert.Distinct(_state.Memory.Select(item => item.What));
    }

    [Fact]
    public void The_checkpoint_order_of_release_0_2_0_is_kept()
    {
        var released = ("ledger correlation alarm-cases policy commands history earlier-rules people edge-troubles receipts outages audit "
            + "topics attestations custody intel renewals workspace evidence scans signing assets diversity posts feed").Split(' ');

        Assert.Equal(released, _state.Applications.Select(application => application.Name).Where(released.Contains));
    }

    [Fact]
    public void The_history_keeps_no_unpaired_surrogate()
    {
        _state.History.RecordAutomatic("rule a", 1, [Change.Of("cut", ("text", "😀 \ud83d ..."))]);

        Assert.Equal("😀 \ufffd ...", _state.History.Decisions[^1].Details![0]["text"]);
    }
}
