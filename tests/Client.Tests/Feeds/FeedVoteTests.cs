using Massif.Events;

namespace Massif.Client.Tests;

/// <summary>The vote over the feeds of four replicas, of which one may be Byzantine.</summary>
public sealed class FeedVoteTests
{
    private readonly FeedVote _vote = new(4, 2, FeedPlace.Beginning);

    [Fact]
    public void An_item_comes_once_when_two_replicas_sent_the_same()
    {
        Item(0, "1.1", "x");
        Assert.Null(Next());
        Item(2, "1.1", "x");
        Assert.Equal("1.1 x", Next());
        Item(1, "1.1", "x");
        Item(3, "1.1", "x");
        Assert.Null(Next());
        Assert.Empty(_vote.Faults);
    }

    [Fact]
    public void Replicas_that_are_far_apart_give_the_same_sequence()
    {
        for (var i = 1; i <= 5; i++)
        {
            Item(0, $"{i}.1", $"{i}");
            Item(1, $"{i}.1", $"{i}");
            Assert.Equal($"{i}.1 {i}", Next());
        }

        for (var i = 1; i <= 5; i++) Item(2, $"{i}.1", $"{i}"); // Late, so it is only compared.
        Item(2, "6.1", "6");
        Assert.Null(Next());
        Item(3, "6.1", "6"); // A new connection begins where the vote is.
        Assert.Equal("6.1 6", Next());
        Assert.Equal(["3 omitted 1.1"], Faults().Take(1));
    }

    [Theory]
    [InlineData("1.1", "lie", "3 sent 1.1 with different contents")]
    [InlineData("1.2", "b", "3 omitted 1.1")]
    [InlineData("9999.1", "x", "3 omitted 1.1")]
    public void A_liar_is_named_and_changes_nothing(string place, string text, string fault)
    {
        foreach (var liesFirst in new[] { true, false })
        {
            var vote = new FeedVote(4, 2, FeedPlace.Beginning);
            if (liesFirst) Take(vote, 3, place, text);
            Take(vote, 0, "1.1", "a");
            Take(vote, 1, "1.1", "a");
            Assert.True(vote.TryTakeItem(out var item));
            Assert.Equal("a", item.Text);
            if (!liesFirst) Take(vote, 3, place, text);
            Assert.Equal(fault, $"{vote.Faults.Peek().Replica} {vote.Faults.Peek().What}");
            Take(vote, 0, "1.2", "b");
            Take(vote, 1, "1.2", "b");
            Assert.True(vote.TryTakeItem(out item));
            Assert.Equal("b", item.Text);
        }
    }

    [Fact]
    public void An_invented_place_between_two_items_is_named_and_not_shown()
    {
        Item(3, "1.1", "invented");
        Item(0, "2.1", "a");
        Item(1, "2.1", "a");
        Assert.Equal("2.1 a", Next());
        Assert.Equal(["3 sent 1.1, which the other cores do not have"], Faults());
        Item(3, "2.1", "a");
        Item(3, "2.1", "a");
        Assert.Equal(["3 sent 2.1 after 2.1"], Faults());
    }

    [Fact]
    public void What_one_replica_has_deleted_comes_from_others()
    {
        Gap(0, "1.0", "5.0");
        Gap(1, "1.0", "7.0");
        Item(2, "3.1", "a");
        Assert.Null(Next());
        Assert.True(_vote.MayHave(3, Place("5.0")));
        Item(3, "3.1", "a");
        Assert.Equal("3.1 a", Next());
        Assert.Empty(_vote.Faults);
    }

    [Fact]
    public void What_nobody_can_confirm_ends_where_the_first_replica_goes_on()
    {
        Gap(0, "1.0", "5.0");
        Item(2, "3.1", "a"); // The last one that has it, because the fourth replica is faulty.
        Item(3, "4.1", "lie");
        Assert.Null(_vote.GapEnd()); // Less than f + 1 lack it.
        Gap(1, "1.0", "7.0");
        Assert.Null(Next());
        Assert.Equal(Place("5.0"), _vote.GapEnd());
        Assert.DoesNotContain(Enumerable.Range(0, 4), replica => _vote.MayHave(replica, Place("5.0")));
        _vote.PassGap(Place("5.0"));
        Item(2, "3.2", "a");
        Item(0, "5.1", "b");
        Item(2, "5.1", "b");
        Assert.Equal("5.1 b", Next());
        Item(1, "7.1", "c"); // Its gap had what came last.
        Item(0, "7.1", "c");
        Assert.Equal("7.1 c", Next());
        Assert.Empty(Faults());
    }

    [Fact]
    public void Where_two_replicas_have_nothing_the_place_moves_on()
    {
        _vote.Take(3, new(FeedMessageKind.Place, Place("900.0")));
        _vote.Take(0, new(FeedMessageKind.Place, Place("50.0")));
        Assert.True(_vote.TryPass());
        Assert.Equal(Place("50.0"), _vote.Place);
        _vote.Take(1, new(FeedMessageKind.Place, Place("60.0")));
        Assert.True(_vote.TryPass());
        Assert.Equal(Place("60.0"), _vote.Place);
        Assert.False(_vote.TryPass());
    }

    [Fact]
    public void A_replica_that_comes_back_is_compared_from_its_new_place_on()
    {
        for (var i = 1; i <= 3; i++)
        {
            Item(0, $"{i}.1", "x");
            Item(1, $"{i}.1", "x");
            Assert.NotNull(Next());
        }

        _vote.Take(2, new(FeedMessageKind.Begin, Place("2.1")));
        Item(2, "3.1", "x");
        Assert.Empty(_vote.Faults);
        _vote.Take(3, new(FeedMessageKind.Begin, Place("2.1")));
        Item(3, "4.1", "x");
        Assert.Equal(["3 omitted 3.1"], Faults());
    }

    [Fact]
    public void A_replica_that_is_further_behind_than_what_is_remembered_is_not_judged()
    {
        for (var i = 1; i <= SettledItems.Max + 10; i++)
        {
            Item(0, $"{i}.1", "x");
            Item(1, $"{i}.1", "x");
            Assert.NotNull(Next());
        }

        Item(2, "1.1", "x");
        Item(2, "2.1", "x");
        Assert.Empty(_vote.Faults);
        Item(2, "30.1", "x");
        Assert.Equal("2 omitted 11.1", Faults()[0]);
    }

    private static FeedPlace Place(string text) => FeedPlace.TryParse(text, out var place) ? place : throw new FormatException(text);

    private static void Take(FeedVote vote, int replica, string place, string text) =>
        vote.Take(replica, new(FeedMessageKind.Item, Place(place), text));

    private void Item(int replica, string place, string text) => Take(_vote, replica, place, text);

    private void Gap(int replica, string from, string to) =>
        _vote.Take(replica, new(FeedMessageKind.Gap, Place(to), null, Place(from)));

    private string? Next() => _vote.TryTakeItem(out var item) ? $"{item.Place} {item.Text}" : null;

    private string[] Faults()
    {
        var all = _vote.Faults.Select(fault => $"{fault.Replica} {fault.What}").ToArray();
        _vote.Faults.Clear();
        return all;
    }
}
