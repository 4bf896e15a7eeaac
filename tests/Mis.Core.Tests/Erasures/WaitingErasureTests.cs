using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>An erasure that waits for an offline node holds back <see cref="ErasureState.Done"/>, and nothing else.</summary>
public sealed class WaitingErasureTests
{
    private const string Default = DomainTenant.DefaultName;

    private ErasureRig _rig = new(FeatureLevels.Level5, null, new(1, "acme"), new(2, "beta"), new(3, "cato"), new(4, "dana"));

    private AgreedErasures Erasures => _rig.Test.State.Get<AgreedErasures>();

    private ErasureRecord Newest => _rig.State.Erasures[^1].Record;

    [Theory]
    [InlineData(FeatureLevels.Level4, false)]
    [InlineData(FeatureLevels.Level5, true)]
    public void A_core_reports_the_deletion_of_its_own_copies_once_it_has_hidden_them(int level, bool isAccepted)
    {
        _rig = new(level);
        _rig.Erase(_rig.Logins(1));
        var leaf = Newest.Redacted;
        _rig.Post(1, new(0, [], new("core1", leaf), []) { DeletedHere = leaf });
        _rig.Post(2, new(0, [], new("core2"), []) { DeletedHere = leaf });
        _rig.Restart();

        Assert.Equal(isAccepted ? leaf : 0, AgreedErasures.DeletedHereOf(_rig.State, "core1"));
        Assert.Equal((isAccepted ? 0 : 1, 1), (Erasures.ListErasing("core1").Count, Erasures.ListErasing("core2").Count));
        Assert.NotEqual(ErasureStage.Done, _rig.Status.StageOn(_rig.Status.Cores[0], Newest));
    }

    [Fact]
    public void No_changed_alarm_is_left_out_and_a_tenant_has_room_again_when_its_erasure_is_done()
    {
        const int Alarms = 100, Rounds = (AgreedErasures.MaxUnlinked / Alarms) + 1;
        for (var number = 1; number <= Alarms; number++) _rig.Logins(2, $"192.0.2.{number}");
        string[] named = [.. _rig.Alarms.Select(alarm => $"{alarm.Id}")];
        Assert.Null(Decide("acme"));
        for (var round = 0; round < Rounds; round++) Assert.Null(Decide(Default, named));
        Assert.Equal(Rounds * Alarms, _rig.State.Unlinked.Count);
        Assert.Equal(RejectionCodes.Conflict, Decide(Default, named));

        Finish(1, 2, 3);
        Assert.Equal(Rounds * Alarms, _rig.State.Unlinked.Count);
        var last = Newest;
        Assert.Null(Decide("beta"));
        _rig.Restart();
        _rig.Post(4, new(0, [], new("core4", last.Redacted, last.Redacted), []));
        Assert.Equal((0, (Rounds - 1) * Alarms), (_rig.State.Done, _rig.State.Unlinked.Count));
        Assert.Null(Decide(Default, named));
    }

    [Fact]
    public void A_full_list_drops_only_an_erasure_that_is_done_and_each_tenant_has_its_share()
    {
        foreach (var tenant in (string[])[Default, "acme", "beta", "cato"])
        {
            for (var count = 0; count < AgreedErasures.MaxUnfinishedPerTenant; count++) Assert.Null(Decide(tenant));
            Assert.Equal(RejectionCodes.Conflict, Decide(tenant));
        }

        Assert.Equal(RejectionCodes.Conflict, Decide("dana"));
        var before = _rig.State.Erasures.Select(one => one.Record.Entry).ToList();
        Finish(1, 2, 3, 4);
        Assert.Null(Decide("dana"));
        Assert.Equal([.. before[..^1], Newest.Entry], _rig.State.Erasures.Select(one => one.Record.Entry));
    }

    private string? Decide(string tenant, string[]? alarms = null) => _rig.OrderIn(
        tenant, DecisionKind.Erasure, new EventErasure("asked", []) { Quotes = new([], alarms ?? [DecisionRig.Alarm]) }.ToText());

    private void Finish(params int[] cores)
    {
        foreach (var core in cores) _rig.Post(core, new(0, [], new($"core{core}", Newest.Redacted), []) { Finished = [Newest.Entry] });
    }
}
