using Massif.Contracts;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;

namespace Massif.Vault.Tests.Custody;

/// <summary>Replaces every core while f custodians lie, posts are delayed and repeated, and custodians restart with old views.</summary>
public sealed class CustodySimulationTests
{
    [Theory]
    [InlineData(4, 3)]
    [InlineData(7, 1)]
    public void The_key_survives_the_replacement_of_every_core(int cores, int seeds) =>
        Assert.All(Enumerable.Range(0, seeds), seed => Simulate(new(cores, seed)));

    [Theory]
    [InlineData(4, 40)]
    [InlineData(6, 4)]
    [InlineData(7, 3)]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_key_survives_for_many_seeds(int cores, int seeds) =>
        SeedSweep.OfProtocol(cores, seeds, seed => Simulate(new(cores, seed)));

    private static void Simulate(CustodyWorld world)
    {
        var (original, views) = (world.Parties.ToList(), new List<CustodyState>());
        world.Book.Want();
        Disturb(world, views);
        var (key, wrap) = world.Wrap();
        while (original.Exists(world.Parties.Contains))
        {
            var read = world.Ask(wrap);
            // A liar that denies its share can force the operator to replace it first.
            world.Change(Enumerable.Range(0, original.Count).OrderByDescending(index => original.Contains(world[index]))
                .Select(index => world.Replacing(index)).First(next => world.Check(next) is null));
            Disturb(world, views);
            var result = world.Finish(read);
            Assert.Equal(key, result.Key);
            Assert.DoesNotContain(world.Parties, party => party.Lie is null && result.False.Concat(result.Silent).Contains(party.Id.Core));
        }
    }

    private static void Disturb(CustodyWorld world, List<CustodyState> views)
    {
        var (random, sent) = (world.Random, new List<(Party Party, CustodyPost Post)>());
        while (world.Parties.Count(party => party.Lie is not null) < world.Domain.Quorums.Faults)
            Any(world.Parties).Lie = post => Lie(world, post);
        for (var step = random.Next(40 * world.Parties.Count); step > 0; step--)
        {
            var party = Any(world.Parties);
            views.Add(world.State);
            world.Time += random.NextInt64(RoundRules.Second);
            if (random.Next(10) == 0) party.Restart(party.Lie is null ? party.Machine.Secrets : CustodianSecrets.None);
            if (random.Next(50) == 0) world.Change(world.Replacing());
            if (world.Prepare(party, random.Next(5) == 0 ? Any(views) : null) is { } post) sent.Add((party, post));
            if (sent.Count == 0) continue;
            var next = random.Next(3) == 0 ? Any(sent) : sent[^1];
            world.Send(next.Party, next.Post);
        }

        world.Time += 3_600 * RoundRules.Second;
        world.Run(10);
        foreach (var party in world.Parties.Where(party => party.Lie is null))
        {
            Assert.Contains(party.Id, world.State.Key!.HoldersIn(world.Domain));
            Assert.DoesNotContain(party.Id, world.State.FalseDealers);
            Assert.True(Assert.Single(party.Machine.Secrets.Shares).IsValid());
            Assert.Empty(party.Machine.Secrets.Inboxes);
        }

        T Any<T>(List<T> items) => items[random.Next(items.Count)];
    }

    private static CustodyPost? Lie(CustodyWorld world, CustodyPost post) => world.Random.Next(6) switch
    {
        0 => null,
        1 => post with { Value = post.Action == CustodyAction.Join ? Ristretto.Generator : world.Seed() },
        2 => post with { Action = (CustodyAction)world.Random.Next((int)CustodyAction.Toss + 1), Number = world.Random.Next(-1, 9) },
        _ => world.Cheat(post, world.Random.Next(world.Parties.Count)),
    };
}
