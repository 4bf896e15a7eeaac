using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated;
using static System.FormattableString;
using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

/// <summary>Each store of a tenant follows its quota. Here acme has the smallest one, and beta that of the default tenant.</summary>
public sealed class TenantStoreTests
{
    private const long MiB = 1024 * 1024;

    private readonly DetectionRig _rig = new();

    public TenantStoreTests() => _rig.NextEpoch(
        new DomainTenant(1, "acme") { Quotas = new() { MemoryMib = 4 } },
        new DomainTenant(2, "beta") { Quotas = new() { MemoryMib = TenantLimits.FullMib } });

    // StateModuleTests ensures that every application declares its bound, so a new store is found here.
    [Fact]
    public void Every_bound_is_small_or_shrinks_with_the_quota()
    {
        var unscaled = _rig.Acme.Memory.Zip(_rig.Beta.Memory)
            .Where(pair => pair.First.Bytes > Math.Max(MiB, pair.Second.Bytes / 4))
            .Select(pair => Invariant($"{pair.First.What}: {pair.First.Bytes} of {pair.Second.Bytes}"));
        Assert.Equal("", string.Join("\n", unscaled));
    }

    [Theory]
    [InlineData(DecisionKind.Tokens)]
    [InlineData(DecisionKind.Groups)]
    [InlineData(DecisionKind.Workspace)]
    [InlineData(DecisionKind.Fleet)]
    [InlineData(DecisionKind.Commands)]
    [InlineData(DecisionKind.People)]
    [InlineData(DecisionKind.Assets)]
    [InlineData(DecisionKind.Rules)]
    public void A_full_store_names_the_quota_and_a_larger_quota_has_room(string kind)
    {
        for (var step = 1; step <= 20; step++)
        {
            Assert.Null(_rig.Decide("beta", kind, Grow(kind, step, _rig.Beta)));
            if (_rig.Decide("acme", kind, Grow(kind, step, _rig.Acme)) is not { } refusal) continue;
            Assert.Contains("memory_mib", refusal, StringComparison.Ordinal);
            return;
        }

        Assert.Fail("The store has no limit.");
    }

    [Fact]
    public void The_history_stays_within_its_quota_and_a_flood_of_automatic_entries_spares_decisions()
    {
        Assert.Null(_rig.Decide("acme", DecisionKind.Tokens, Grow(DecisionKind.Tokens, 1, _rig.Acme)));
        Flood();
        _rig.NextEpoch([.. _rig.Domain.Tenants]);
        Flood();
        Assert.InRange(SizeOf(_rig.Acme.History), 200 * 1024, 260 * 1024);
        Assert.Equal((DecisionKind.Tokens, 1_001), (_rig.Acme.History.Decisions[0].Kind, _rig.Acme.History.Decisions[^1].Number));

        void Flood()
        {
            Change[] changes = [.. Enumerable.Repeat(Change.Of("cut", ("text", new string('x', 100))), 10)];
            for (var i = 0; i < 500; i++) _rig.Acme.History.RecordAutomatic("rule a", _rig.Time, changes);
        }
    }

    private static string Grow(string kind, int step, ReplicatedState tenant)
    {
        var name = Invariant($"item-{step}");
        var padding = string.Concat(Enumerable.Repeat($"# {new string('x', 97)}\n", 100 * step));
        return kind switch
        {
            DecisionKind.Tokens => new TokenEdit(name, new(name, RulesDecision.HashOf(name), [])).ToString(),
            DecisionKind.Groups => new GroupEdit(name, PersonRole.Viewer).ToString(),
            DecisionKind.Workspace => new WorkspaceEdit(WorkspaceItemType.Dashboard, name, 0, new string('x', 8_000)).ToString(),
            DecisionKind.Fleet => new FleetEdit(new ConfigurationEdit($"group/{name}", 0, new string('x', 20_000))).ToString(),
            DecisionKind.Commands => new CommandRequest(CommandVerb.Deny)
            {
                Addresses = [.. Enumerable.Range(1, 20).Select(i => AddressRange.Parse(Invariant($"45.9.{step}.{i}"), out _)!.Value)],
            }.ToString(),
            DecisionKind.People => "people:\n" + Repeat(200 * step, i => Invariant($"  - {{name: user-{i}, role: administrator}}\n")),
            DecisionKind.Assets =>
                new RulesDecision(padding + "assets: []\n", RulesDecision.HashOf(tenant.Assets.Source.Text)).ToString(),
            _ => File(Repeat(60 * step, i => Rule(Invariant($"rule-{i}")))),
        };

        static string Repeat(int count, Func<int, string> line) => string.Concat(Enumerable.Range(0, count).Select(line));
    }
}
