using System.Net;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>The list of blocks is compared with the commands address by address.</summary>
public sealed class BlockPlanTests
{
    private const int Addresses = 64;

    [Fact]
    public void Exactly_what_is_denied_and_neither_allowed_nor_exempt_is_blocked_once()
    {
        for (var seed = 0; seed < 500; seed++)
        {
            var random = new Random(seed);
            var commands = Enumerable.Range(1, random.Next(8)).Select(id => Command(random, (ulong)id))
                .DistinctBy(one => one.Target).ToList();
            var never = Enumerable.Range(0, random.Next(3)).Select(_ => Any(random)).ToList();
            var blocks = BlockPlan.Of(commands, never);
            for (var last = 0; last < Addresses; last++)
            {
                var address = AddressRange.Of(IPAddress.Parse($"10.0.0.{last}"));
                var denied = Covering(CommandKind.Deny);
                var isBlocked = denied.Count > 0 && Covering(CommandKind.Allow).Count == 0 && !never.Exists(one => one.Contains(address));
                var found = blocks.Where(block => block.Range.Contains(address)).ToList();
                Assert.True(isBlocked ? found.Count == 1 : found.Count == 0, $"seed {seed}: {address} is in {found.Count} blocks");
                if (isBlocked) Assert.Contains(found[0].Command, denied);
                List<string> Covering(CommandKind kind) =>
                [
                    .. commands.Where(one => one.Kind == kind && Range(one.Target).Contains(address))
                        .Select(one => one.Id.ToString("x16", null)),
                ];
            }
        }
    }

    [Fact]
    public void A_network_that_exceptions_split_into_too_many_ranges_fails_and_smaller_blocks_in_it_hold()
    {
        EdgeCommand[] commands =
        [
            new(1, CommandKind.Deny, "2001:db8::/48", "", 0, true), new(2, CommandKind.Deny, "2001:db8::7", "", 0, true),
            .. Enumerable.Range(3, 1_000).Select(i => new EdgeCommand((ulong)i, CommandKind.Allow, $"2001:db8:0:{i}::1", "", 0, true)),
        ];
        Assert.Equal(Range("2001:db8::7"), Assert.Single(BlockPlan.Of(commands, [])).Range);
        Assert.Equal(1UL, Assert.Single(BlockPlan.WithoutEffect(commands, [])).Key);
        Assert.Empty(BlockPlan.WithoutEffect(commands[..12], []));
    }

    [Fact]
    public void An_address_fails_with_the_network_that_stands_for_it()
    {
        EdgeCommand[] commands =
        [
            new(1, CommandKind.Deny, "10.0.0.0/30", "", 0, true), new(2, CommandKind.Deny, "10.0.0.1", "", 0, true),
            new(3, CommandKind.Deny, "10.0.0.9", "", 0, true),
        ];
        var failures = new Dictionary<string, string> { ["0000000000000001"] = "no networks" };
        var failed = BlockPlan.FailedWith(failures, BlockPlan.Of(commands, []), commands).ToDictionary();
        Assert.Equal("it is part of 10.0.0.0/30: no networks", failed[2]);
        Assert.DoesNotContain(3UL, failed.Keys);
    }

    [Fact]
    public void Questions_and_settings_block_nothing()
    {
        EdgeCommand[] commands = [new(1, CommandKind.Set, "10.0.0.1", "", 0, true), new(2, CommandKind.Query, "10.0.0.2", "", 0, true)];
        Assert.Empty(BlockPlan.Of(commands, []));
    }

    private static EdgeCommand Command(Random random, ulong id) =>
        new(id, random.Next(3) == 0 ? CommandKind.Allow : CommandKind.Deny, Any(random).ToString(), "", 0, true);

    private static AddressRange Any(Random random)
    {
        var bits = random.Next(6);
        return Range($"10.0.0.{random.Next(Addresses) >> bits << bits}/{32 - bits}");
    }

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;
}
