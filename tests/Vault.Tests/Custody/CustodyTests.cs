using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;

namespace Massif.Vault.Tests.Custody;

public sealed class CustodyTests
{
    [Fact]
    public void Nothing_happens_until_a_key_is_wanted()
    {
        var world = new CustodyWorld(4);
        world.Change(world.Replacing(0));
        world.Run(10);
        Assert.False(world.Send(world[0], new(CustodyAction.Repair, 0)));
        Assert.Equal(0, world.State.Version);
    }

    [Fact]
    public void The_key_survives_growth_and_shrinking()
    {
        var world = CustodyWorld.WithKey(1);
        var (key, wrap) = world.Wrap();
        foreach (var cores in (int[])[1, 4, 7, 5, 4])
        {
            world.Change(world.Resized(cores));
            Assert.Equal(key, world.Finish(world.Ask(wrap)).Key);
            Assert.Equal((cores, world.Domain.Quorums.OneCorrect), (Holders(world), world.State.Key!.Commitments.Count));
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public void Wardens_take_over_and_renewals_need_no_round(int count)
    {
        var world = CustodyWorld.WithKey(count);
        var ((key, wrap), cores) = (world.Wrap(), world.Parties.ToList());
        world.Change(world.WithWardens());
        Assert.NotNull(world.Check(world.Renewed()));
        world.Run();
        Assert.All(cores, core => Assert.Empty(core.Machine.Secrets.Shares));
        Assert.False(world.Send(cores[0], new(CustodyAction.Answer, world.State.Key!.Round.Id, Name: world.Ask(wrap))));
        world.Change(world.Renewed());
        Assert.Null(world.State.Round);
        Assert.Equal(key, world.Finish(world.Ask(wrap)).Key);
    }

    [Fact]
    public void An_old_share_and_a_current_one_give_nothing()
    {
        var world = CustodyWorld.WithKey();
        var ((key, wrap), old) = (world.Wrap(), world[0].Machine.Secrets);
        Assert.Equal(key, Combine(old, world[1].Machine.Secrets));
        world.Change(world.Replacing(0));
        world.Run();
        foreach (var current in Enumerable.Range(1, 3).Select(index => world[index].Machine.Secrets))
        {
            Assert.Empty(current.Inboxes);
            Assert.NotEqual(key, Combine(current));
            Assert.NotEqual(key, Combine(old, current));
            Assert.Null(CustodianSecrets.Unwrap([old, current, current], wrap));
            Assert.Equal(key, CustodianSecrets.Unwrap([old, current, world[0].Machine.Secrets], wrap));
        }

        byte[] Combine(params CustodianSecrets[] disks) => KeyWrap.Combine(
            wrap, disks.Select(disk => Assert.Single(disk.Shares)).Select(share => (share.Index, KeyWrap.Share(share.Secret, wrap))));
    }

    [Fact]
    public void A_custodian_that_was_down_or_lost_its_share_gets_one()
    {
        var world = Joined(0, 1, 2);
        world[3].IsDown = true;
        world.Run(2);
        Assert.Null(world.Book.PublicKey);
        world.Run(1);
        var (key, wrap) = world.Wrap();
        world[3].IsDown = false;
        world.Run();
        world[0].Restart(CustodianSecrets.None);
        world.Run();
        Assert.Equal(key, CustodianSecrets.Unwrap([world[0].Machine.Secrets, world[3].Machine.Secrets], wrap));
    }

    [Fact]
    public void A_late_custodian_takes_the_place_of_one_that_falls_silent()
    {
        var world = Joined(0, 1, 2);
        world.Time += 3 * RoundRules.Second;
        world.Step(0, 1);
        world[0].IsDown = true;
        var outdated = world.Prepare(world[2]);
        world.Step(1, 3, 1, 2);
        Assert.False(world.Send(world[2], outdated));
        world.Step(2, 3);
        Assert.NotNull(outdated);
        Assert.NotNull(world.State.Round); // Too few hold a share for it to commit.
        Assert.False(world.Send(world[2], outdated with { Number = world.State.Round.Attempt }));
        Assert.Null(world.Book.PublicKey);
        world.Step(1);
        Assert.NotNull(world.Book.PublicKey);
    }

    [Fact]
    public void A_dealer_can_deal_only_its_own_share_and_only_once()
    {
        var world = CustodyWorld.WithKey();
        world.Change(world.Replacing(3));
        world.Step(0, 1, 2, 3);
        var (round, post) = (world.State.Round!, world.Prepare(world[0])!);
        var dealing = post.Dealing!;
        Dealing[] invalid =
        [
            Dealings.Deal(round, 0, Ristretto.Scalar(5), world.Seed()),
            dealing with { Ephemeral = world.Prepare(world[1])!.Dealing!.Ephemeral },
            dealing with { Commitments = [.. dealing.Commitments, Ristretto.Generator] },
            dealing with { Commitments = [dealing.Commitments[0], []] },
            dealing with { Shares = [] },
            dealing with { Dealer = -1 },
        ];
        var secret = world[0].Machine.Secrets.Shares[0].Secret;
        foreach (var one in invalid.Concat(invalid.Select(changed => Dealings.Sign(round, changed, secret))))
            Assert.False(world.Send(world[0], post with { Dealing = one }));
        Assert.False(world.Send(world[0], post with { Dealing = dealing with { Proof = dealing.Ephemeral } }));
        Assert.False(world.Send(world[1], post));
        Assert.True(world.Send(world[0], post));
        Assert.False(world.Send(world[0], post));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_false_dealer_is_excluded(bool isVictimSlow)
    {
        var world = Joined(0, 1, 2, 3);
        (world[0].Lie, world[3].IsDown) = (post => world.Cheat(post, 3), isVictimSlow);
        world.Run();
        world[3].IsDown = false;
        world.Run();
        Assert.Equal([world[0].Id], world.State.FalseDealers);
        world[2].Restart(CustodianSecrets.None);
        world.Step(2, 2, 0, 1, 2, 3);
        Assert.Null(world.Prepare(world[0]));
        world.Run();
        Assert.Equal(4, Holders(world));
    }

    [Fact]
    public void A_core_cannot_change_the_dealing_of_its_warden()
    {
        var world = CustodyWorld.WithKey();
        var core = world[0];
        world.Change(world.WithWardens());
        world.Run();
        world.Change(world.Replacing(3));
        world.Step(0, 1, 2, 3);
        var post = world.Prepare(world[0])!;
        var dealing = post.Dealing!;
        Dealing[] changed =
        [
            dealing with { Shares = [.. dealing.Shares.Reverse()] },
            dealing with { Commitments = [dealing.Commitments[0], Ristretto.Generator] },
            dealing with { Ephemeral = Dealings.Deal(world.State.Round!, 0, Ristretto.Scalar(5), world.Seed()).Ephemeral },
        ];
        Assert.All(changed, one => Assert.False(world.Send(core, post with { Dealing = one })));
        Assert.True(world.Send(core, post));
    }

    [Fact]
    public void A_lost_key_returns_with_its_shares()
    {
        var world = CustodyWorld.WithKey(1);
        var ((key, wrap), disk) = (world.Wrap(), world[0].Machine.Secrets);
        world[0].Restart(CustodianSecrets.None);
        world.Run();
        world.Book.Toss("a");
        world.Run();
        Assert.True(world.Book.IsKeyLost && world.Book.IsForLostKey(wrap));
        world[0].Restart(disk);
        world.Run(10);
        Assert.Equal(key, world.Finish(world.Ask(wrap)).Key);
    }

    [Fact]
    public void A_correct_dealer_cannot_be_accused()
    {
        var world = Joined(0, 1, 2, 3);
        world.Step(0);
        var round = world.State.Round!;
        foreach (var inbox in (byte[][])[world[3].Machine.Secrets.Inboxes[0].Secret, Ristretto.Scalar(9)])
            Assert.False(world.Send(world[3], new(CustodyAction.Complain, round.Id, Value: Dealings.Complain(round.Dealings[0], inbox))));
    }

    [Fact]
    public void A_custodian_causes_few_rounds_in_a_day()
    {
        var (world, rounds) = (CustodyWorld.WithKey(), new HashSet<long>());
        for (var hour = 0; hour < 24; hour++, world.Time += 3_600 * RoundRules.Second)
        {
            world[0].Restart(CustodianSecrets.None);
            world.Run();
            Assert.False(world.Send(world[0], new(CustodyAction.Repair, world.State.Key!.Round.Id)));
            rounds.Add(world.State.Key.Round.Id);
        }

        Assert.InRange(rounds.Count, 5, 10);
        world = Joined(0);
        Assert.Equal(1, Enumerable.Range(1, 5).Count(key =>
            world.Send(world[0], new(CustodyAction.Join, world.State.Round!.Id, Value: Ristretto.Base(Ristretto.Scalar(key))))));
    }

    [Fact]
    public void A_read_survives_a_resharing_and_names_a_false_share()
    {
        var world = CustodyWorld.WithKey();
        var (key, wrap) = world.Wrap();
        var read = world.Ask(wrap);
        var (request, repeated) = (world.State.Reads[0].Request, world.Prepare(world[1])!);
        Assert.False(world.Send(world[1], repeated with { Value = new byte[CustodyBook.AnswerBytesMax + 1] }));
        world.Step(1);
        Assert.False(world.Send(world[1], repeated));
        world.Change(world.Replacing(3));
        var lie = ReadResult.Seal(request, 0, KeyWrap.Share(Ristretto.Scalar(3), wrap), [], world.Seed());
        world[0].Lie = post => post.Action == CustodyAction.Answer ? post with { Value = lie } : post;
        var result = world.Finish(read);
        Assert.Equal(key, result.Key);
        Assert.Equal(["core0"], result.False);
        Assert.Equal(["core1", "core2", "core3"], result.SignatureShares.Keys.Order());
    }

    [Fact]
    public void A_flood_of_reads_neither_evicts_nor_delays_another_reader()
    {
        var world = CustodyWorld.WithKey(1);
        var wrap = world.Wrap().Wrap;
        var early = world.Ask(wrap);
        for (var i = 0; i < 70; i++) world.Ask(wrap, "mallory");
        var late = world.Ask(wrap, "bob");
        world.Step(0, 0, 0);
        Assert.Equal(CustodyBook.Capacity, world.State.Reads.Count);
        Assert.All([early, late], read => Assert.Single(world.Book.AnswersTo(read)!.Answers));
        world.Book.BeginCut(world.Time + (600 * RoundRules.Second));
        Assert.Empty(world.State.Reads);
    }

    [Fact]
    public void A_read_accepts_neither_a_coin_nor_a_disguised_wrap()
    {
        var world = CustodyWorld.WithKey(1);
        var wrap = world.Wrap().Wrap;
        foreach (var point in (byte[][])[ThresholdCoin.PointOf("next"), Ristretto.Add(wrap[..32], Ristretto.Generator), new byte[32], []])
            Assert.Null(world.Book.AnswersTo(world.Ask([.. point, .. wrap[32..]])));
        Assert.NotNull(world.Book.CheckRequest(world.Request(wrap) with { ReaderKey = new byte[32] }));
    }

    [Fact]
    public void A_coin_does_not_depend_on_who_reveals_it()
    {
        var world = CustodyWorld.WithKey();
        world.Book.Toss("a");
        Assert.False(world.Send(world[0], world.Prepare(world[1])));
        world.Step(0);
        var half = world.Book.Stored;
        Assert.Null(world.Book.CoinOf("a"));
        world.Step(1);
        var coin = world.Book.CoinOf("a")!;
        world.Enter(world.Replacing(0), half);
        world.Step(0, 1, 2, 3, 1, 2, 1, 2, 3, 2, 3);
        world.Book.Toss("b");
        world.Run();
        Assert.Equal(coin, world.Book.CoinOf("a"));
        Assert.NotEqual(coin, Assert.IsType<byte[]>(world.Book.CoinOf("b")));
    }

    [Fact]
    public void A_change_that_endangers_the_key_is_rejected()
    {
        var world = Joined(0, 1, 2, 3);
        Assert.Equal(RejectionCodes.Busy, world.Check(world.Replacing(0))?.Code);
        world[3].IsDown = true;
        world.Run();
        Assert.Contains("core3", world.Check(world.Replacing(0))?.Message, StringComparison.Ordinal);
        Assert.Equal(RejectionCodes.Invalid, world.Check(world.Replacing(0, 1))?.Code);
        Assert.Null(world.Check(world.Replacing(3)));
        world = CustodyWorld.WithKey(6);
        world.Change(world.Replacing(0));
        Assert.Equal(RejectionCodes.Busy, world.Check(world.Replacing(1))?.Code);
        Assert.Null(world.Check(world.Replacing(0)));
    }

    [Fact]
    public void A_recovery_keeps_the_key_while_enough_shares_remain()
    {
        var world = CustodyWorld.WithKey();
        var (key, wrap) = world.Wrap();
        world.Enter(world.Replacing(0, 1), world.Book.Stored);
        Assert.Equal(key, world.Finish(world.Ask(wrap)).Key);
        var foundLater = world[0].Machine.Secrets;
        world.Enter(world.Replacing(0, 1, 2), world.Book.Stored);
        world.Run();
        Assert.Null(world.Book.PublicKey);
        world.Book.ReplaceKey();
        world.Run();
        Assert.Equal((true, false), (world.Book.IsForLostKey(wrap), world.Book.IsForLostKey(world.Wrap().Wrap)));
        Assert.Equal((4, 1), (Holders(world), world.State.LostKeys));
        Assert.NotNull(world.Book.CheckRequest(world.Request(wrap)));
        Assert.Equal(key, CustodianSecrets.Unwrap([foundLater, world[3].Machine.Secrets], wrap));
    }

    [Fact]
    public void A_recovery_from_a_state_before_the_last_resharing_keeps_the_key()
    {
        var world = CustodyWorld.WithKey();
        var ((key, wrap), old) = (world.Wrap(), world.Book.Stored);
        world[0].Restart(CustodianSecrets.None);
        world.Run();
        world.Enter(world.Replacing(0, 1), old);
        var vote = world.Prepare(world[2]);
        Assert.Equal((true, false), (world.Send(world[2], vote), world.Send(world[2], vote)));
        Assert.Equal(old.Key!.Round.Id, world.State.Key!.Round.Id);
        world.Send(world[2], world.Prepare(world[2]));
        world.Book.Want();
        world.Run();
        Assert.Equal(key, world.Finish(world.Ask(wrap)).Key);
    }

    private static int Holders(CustodyWorld world) => world.State.Key!.HoldersIn(world.Domain).Count;

    private static CustodyWorld Joined(params int[] custodians)
    {
        var world = new CustodyWorld(4);
        world.Book.Want();
        world.Step(custodians);
        return world;
    }
}
