using Massif.Contracts;
using Massif.Replicated.Commands;

namespace Massif.Mis.Core.Tests.Commands;

/// <summary>No block is in force that people cannot see, and none is missing where it was wanted.</summary>
public sealed class NoLostBlockTests
{
    private const string Bad = "192.0.2.7";

    private readonly BookRig _rig = new();

    private CommandRecord Last => _rig.Commands[^1];

    private bool IsShown => Last.IsPresentAt(DateTimeOffset.FromUnixTimeSeconds(_rig.Second));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_block_that_was_undone_is_shown_until_the_edge_has_lifted_it_or_its_time_is_over(bool isBack)
    {
        _rig.Deny("ann", Bad, 600, "edge1");
        _rig.Report(0, Last.Id, "active");
        _rig.Order("ann", new(CommandVerb.Undo) { Commands = [Last.Id] });
        _rig.Cut(500);
        Assert.True(IsShown);
        if (isBack) _rig.Report(0, Last.Id, "withdrawn");
        else _rig.Cut(100);
        Assert.False(IsShown);
    }

    [Fact]
    public void A_block_that_an_enforcer_cannot_lift_at_its_end_is_shown_until_it_can()
    {
        _rig.Deny("ann", Bad, 10, "edge1");
        _rig.Report(0, Last.Id, "active");
        _rig.Cut(10);
        Assert.False(IsShown);
        _rig.Report(0, Last.Id, "expired", "not lifted yet: router: no such device");
        _rig.Cut(3_600);
        Assert.True(IsShown);
        _rig.Report(0, Last.Id, "expired");
        Assert.False(IsShown);
    }

    [Fact]
    public void A_block_that_stricter_limits_end_is_shown_while_it_cannot_be_lifted()
    {
        _rig.Deny("ann", Bad, 600, "edge1");
        _rig.Report(0, Last.Id, "active");
        _rig.Report(0, Last.Id, "refused", "never in its node.yaml");
        Assert.False(IsShown);
        _rig.Report(0, Last.Id, "withdrawn", "not lifted yet: router: no such device");
        Assert.True(IsShown);
    }

    [Fact]
    public void An_edge_cannot_push_out_what_people_did()
    {
        React();
        _rig.Report(0, Last.Id, "active");
        _rig.Order("ann", new(CommandVerb.Undo) { Commands = [Last.Id] });
        for (var i = 0; i < CommandRecord.StepsMax; i++) _rig.Report(0, Last.Id, "withdrawn", $"not lifted yet: {i}");
        Assert.Equal(CommandRecord.StepsMax, Last.Steps.Length);
        Assert.Contains(Last.Steps, step => step is { Did: "undone", By: "ann" });
    }

    [Fact]
    public void A_longer_block_that_an_edge_refuses_does_not_lift_the_one_before()
    {
        _rig.Deny("ann", Bad, 600);
        var first = Last;
        _rig.Deny("bob", Bad, 60 * 86_400);
        _rig.Report(0, _rig.Commands.Single(command => command.IsOpen).Id, "refused", "this edge blocks for at most 30 d");
        Assert.Equal(($"{Bad} deny", $"{Bad} deny"), (_rig.At(0), _rig.At(1)));
        Assert.Equal(("ann", first.Until, "edge1"), (Last.By, Last.Until, Assert.Single(Last.Edges).Id));
        _rig.Report(0, Last.Id, "refused", $"replaced by {Last.Id}"); // What an edge writes orders nothing.
        Assert.Equal(("", 3), (_rig.At(0), _rig.Commands.Count));
    }

    [Fact]
    public void An_attack_that_reaches_another_edge_is_blocked_there_too_and_once()
    {
        React("edge1");
        React("edge1", "edge2");
        React("edge1");
        Assert.Equal(["edge1", "edge2"], _rig.Commands.Select(command => Assert.Single(command.Edges).Id));
        _rig.Order("ann", new(CommandVerb.Undo) { Commands = [_rig.Commands[0].Id] });
        React("edge1", "edge2");
        Assert.Equal(("", $"{Bad} deny"), (_rig.At(0), _rig.At(1)));
    }

    [Fact]
    public void An_allow_at_one_edge_does_not_stop_a_rule_at_the_others()
    {
        _rig.Order("ann", new(CommandVerb.Allow) { Addresses = [BookRig.Range(Bad)], Edges = ["edge1"] });
        React();
        Assert.Equal(($"{Bad} allow", $"{Bad} deny"), (_rig.At(0), _rig.At(1)));
    }

    /// <summary>A replica that was away loads a checkpoint into the book that it has.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_book_that_loads_a_checkpoint_drops_the_same_old_commands_as_the_others()
    {
        var other = new BookRig();
        foreach (var book in (CommandBook[])[_rig.Book, other.Book])
        {
            book.BeginCut(_rig.Second * 1_000_000_000);
            for (var i = 0; i < CommandBook.EndedMax; i++) Order(book, i, isSimulated: i >= CommandBook.EndedMax * 2 / 3);
            book.BeginCut((_rig.Second + 3_600) * 1_000_000_000);
            book.EndCut();
        }

        other.Book.Restore(BookRig.Snapshot(_rig.Book));
        foreach (var book in (CommandBook[])[_rig.Book, other.Book])
        {
            book.BeginCut((_rig.Second + 3_601) * 1_000_000_000);
            for (var i = 0; i < CommandBook.EndedMax / 2; i++) Order(book, CommandBook.EndedMax + i, isSimulated: true);
            book.EndCut();
        }

        Assert.True(BookRig.Snapshot(_rig.Book).AsSpan().SequenceEqual(BookRig.Snapshot(other.Book)));

        static void Order(CommandBook book, int i, bool isSimulated) =>
            book.Automatic.React(new("scan", "a1", $"198.18.{i / 256}.{i % 256}", TimeSpan.FromSeconds(600), [], "", isSimulated, false));
    }

    private void React(params string[] edges) =>
        _rig.Cut(1, book => book.Automatic.React(new("scan", "a1", Bad, TimeSpan.FromSeconds(600), edges, "it scans", false, false)));
}
