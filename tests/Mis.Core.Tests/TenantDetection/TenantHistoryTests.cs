using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Replicated.Decisions;

namespace Massif.Mis.Core.Tests.TenantDetection;

/// <summary>What a tenant's history of decisions drops when it is full.</summary>
public sealed class TenantHistoryTests
{
    private const int Limit = DecisionHistory.Most + DecisionHistory.AutomaticReserve;

    private readonly DecisionRig _rig = new(FeatureLevels.Newest);
    private readonly DecisionHistory _history;

    public TenantHistoryTests() => _history = new(_rig.Domain.ViewOf(new(1, "acme")), (_, _) => { });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Neither_automatic_blocks_nor_triage_displace_a_change_of_users(bool isAutomatic)
    {
        Record(DecisionKind.People);
        for (var i = 0; i < Limit; i++)
        {
            if (isAutomatic) _history.RecordAutomatic("rule/guess", 0, [Change.Of("truncated")]);
            else Record(DecisionKind.Alarms);
        }

        Assert.InRange(_history.Decisions.Count, 2, Limit);
        Assert.Equal((DecisionKind.People, Limit + 1), (_history.Decisions[0].Kind, _history.Decisions[^1].Number));
    }

    [Fact]
    public void Changes_of_users_displace_the_oldest_one()
    {
        for (var i = 0; i <= Limit; i++) Record(DecisionKind.People);
        var numbers = _history.Decisions.Select(one => (int)one.Number).ToList();
        Assert.InRange(numbers.Count, 2, Limit);
        Assert.Equal(Enumerable.Range(1, Limit + 1).TakeLast(numbers.Count), numbers);
    }

    private void Record(string kind) => _history.Record(_rig.Sign(kind, "operator", ""), 0, [Change.Of("truncated")]);
}
