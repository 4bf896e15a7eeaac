using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Commands;

namespace Massif.Mis.Core.Tests.Commands;

/// <summary>The book of commands is bounded, and rules cannot use up the room of people.</summary>
public sealed class BookLimitTests
{
    private const string OneMore = "192.0.2.7";

    private readonly BookRig _rig = new(edges: 1);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Ten_thousand_commands_are_open_at_once_and_one_more_has_room_when_one_has_ended()
    {
        Deny(Addresses(0, CommandBook.OpenMax - 1));
        Assert.NotNull(_rig.Deny("ann", $"{OneMore} 192.0.2.8")); // A request counts as a whole, or not at all.
        Assert.Null(_rig.Deny("ann", "192.0.2.8"));
        Assert.Equal("10000 commands are active; the limit is 10000", _rig.Deny("bob", OneMore));
        var commands = _rig.Commands;
        Assert.Equal((10_000, 10_000), (commands.Count(one => one.State == CommandStage.Sent), _rig.StateOf(0).Commands.Count));

        Assert.Null(_rig.Order("bob", new(CommandVerb.Undo) { Commands = [commands[0].Id] }));
        Assert.Null(_rig.Deny("bob", OneMore));
        Assert.True(_rig.StateOf(0).Commands.ContainsKey(OneMore));
    }

    [Fact]
    public void The_proposals_of_one_analyst_leave_room_for_commands()
    {
        Assert.Null(_rig.Deny("console1/al", string.Join(' ', Addresses(0, 1_000))));
        Assert.Contains("pending proposals", _rig.Deny("console1/al", OneMore), StringComparison.Ordinal);
        Assert.Null(_rig.Deny("bob", OneMore));
    }

    /// <summary>What waits for approval is at no edge yet, so only the limit of the book can stop it.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Rules_get_half_of_the_room_and_people_keep_the_rest(bool needsApproval)
    {
        React(Addresses(0, CommandBook.AutomaticMax).Append(OneMore), needsApproval: needsApproval);
        var commands = _rig.Commands;
        Assert.Equal((5_000, OneMore, CommandStage.Refused), (commands.Count(one => one.IsOpen), commands[^1].Target, commands[^1].State));
        Assert.Contains("too many commands of rules", _rig.Noted[^1], StringComparison.Ordinal);

        Assert.Null(_rig.Order("ann", new(CommandVerb.Undo) { Commands = [commands[0].Id] }));
        React(["192.0.2.8"], needsApproval: needsApproval); // What has ended does not count.
        Deny(Addresses(CommandBook.AutomaticMax, CommandBook.OpenMax - CommandBook.AutomaticMax));
        var open = _rig.Commands.Where(one => one.IsOpen).ToList();
        Assert.Equal((5_000, 5_000), (open.Count(one => one.Alarm is not null), open.Count(one => one.By == "ann")));
    }

    [Fact]
    public void The_commands_that_ended_last_are_kept_and_an_open_one_is_never_dropped()
    {
        Assert.Null(_rig.Deny("ann", OneMore));
        Deny(Addresses(0, 3), seconds: 10);
        _rig.Cut(10);
        var later = Addresses(3, CommandBook.EndedMax).ToList();
        Deny(later, seconds: 10);
        _rig.Cut(10);
        var commands = _rig.Commands;
        Assert.Equal((1 + 2_000, $"{OneMore} deny"), (commands.Count, _rig.At(0)));
        Assert.Equal(later.Order(), commands.Where(one => one.State == CommandStage.Expired).Select(one => one.Target).Order());
    }

    /// <summary>Otherwise an attacker could make a rule block again what a person has let through.</summary>
    [Fact]
    public void Simulated_commands_do_not_push_out_what_a_person_has_undone()
    {
        React([OneMore]);
        Assert.Null(_rig.Order("ann", new(CommandVerb.Undo) { Commands = [_rig.Commands[0].Id] }));
        React(Addresses(0, CommandBook.EndedMax + 1), isSimulated: true);
        React([OneMore]);
        Assert.Equal((CommandBook.EndedMax, ""), (_rig.Commands.Count, _rig.At(0)));
    }

    private static IEnumerable<string> Addresses(int first, int count) =>
        Enumerable.Range(first, count).Select(number => $"10.0.{number >> 8}.{number & 255}");

    // All requests are in one cut, because the rig compares the whole books after each.
    private void Deny(IEnumerable<string> addresses, int seconds = 3_600) => _rig.Cut(1, book =>
    {
        foreach (var some in addresses.Select(BookRig.Range).Chunk(CommandRequest.TargetsMax))
        {
            var request = new CommandRequest(CommandVerb.Deny) { Addresses = some, Length = TimeSpan.FromSeconds(seconds) };
            var (now, time) = (DateTimeOffset.FromUnixTimeSeconds(_rig.Second), _rig.Second * 1_000_000_000);
            var signed = new SignedText(DecisionKind.Commands, 1, "ann", now, request.ToString(), default);
            Assert.Null(book.Validate(request, signed));
            book.Apply(request, signed, time);
        }
    });

    private void React(IEnumerable<string> addresses, bool isSimulated = false, bool needsApproval = false) => _rig.Cut(1, book =>
    {
        foreach (var address in addresses)
            book.Automatic.React(new("scan", $"of {address}", address, TimeSpan.FromHours(1), [], "it scans", isSimulated, needsApproval));
    });
}
