using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Domain.Tests.Erasures;

public sealed class EventErasureTests
{
    private const long NewYear = 1_798_761_600; // 2027-01-01T00:00:00Z.

    [Fact]
    public void An_approver_sees_how_many_events_of_which_channels_and_times_are_erased()
    {
        var erasure = new EventErasure("request 17", [new(9, "web", NewYear + 60, [0, 1, 2]), new(7, "audit", NewYear, [4])]);
        Assert.Equal(
            [
                "permanently erase events (count: 4, channels: audit, web, from 2027-01-01 00:00:00Z to 2027-01-01 00:01:00Z)",
                "reason: request 17",
            ],
            EventErasure.Wording.Preview(erasure.ToText(), new())!);
        Assert.Equal("erasure ordered (events: 4): request 17", ChangeWording.Of(erasure.Describe()));
    }

    [Theory]
    [InlineData("[]", "a JSON object")]
    [InlineData("""{"reason":"r","batches":[]}""", "1 to 10000 batches")]
    [InlineData("""{"reason":" ","batches":["7 web 1 0"]}""", "the reason")]
    [InlineData("""{"reason":"r","batches":["7 web 1 0","7 web 2 1"]}""", "listed twice")]
    [InlineData("""{"reason":"r","batches":["7 web 1 0","8 web"]}""", "a batch must be")]
    [InlineData("""{"reason":"r","batches":[null]}""", "a JSON object")]
    public void A_malformed_decision_is_refused_as_a_whole(string text, string reason)
    {
        var errors = new ConfigErrors();
        Assert.Null(EventErasure.Wording.Preview(text, errors));
        Assert.Contains(reason, errors.Items[^1].Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0 web 1 0")]
    [InlineData("07 web 1 0")]
    [InlineData("7 Web 1 0")]
    [InlineData("7 web -1 0")]
    [InlineData("7 web 9223372036854775807 0")]
    [InlineData("7 web 1 5,3")]
    public void A_batch_is_accepted_only_in_its_one_spelling(string line) => Assert.Null(ErasedEvents.Parse(line));

    [Theory]
    [InlineData("web-2", "web-2")]
    [InlineData("", null)]
    [InlineData("two words", null)]
    [InlineData("wéb", null)]
    public void Events_of_a_channel_with_an_invalid_name_can_be_erased_but_fall_under_every_hold(string channel, string? onHold)
    {
        var line = new ErasedEvents(7, ErasedEvents.NameOf(channel), NewYear, [0]).ToString();
        Assert.Equal(onHold, ErasedEvents.ChannelOnHold(ErasedEvents.Parse(line)!.Channel));
    }

    [Theory]
    [InlineData(EventErasure.MaxBatches + 1, 1)]
    [InlineData(300, 500)]
    public void An_erasure_that_is_too_large_for_one_decision_is_split_without_losing_a_batch(int batches, int eventsEach)
    {
        var indexes = Enumerable.Range(0, eventsEach).Select(index => (ushort)(2 * index)).ToArray();
        var all = Enumerable.Range(1, batches).Select(position => new ErasedEvents((ulong)position, "web", NewYear, [.. indexes])).ToList();
        Assert.Null(EventErasure.Parse(new EventErasure("request 17", all).ToText(), new()));

        var parts = EventErasure.Split("request 17", all);
        var accepted = parts.SelectMany(part => EventErasure.Parse(part.ToText(), new())!.Batches);
        Assert.Equal(2, parts.Count);
        Assert.Equal(all.Select(batch => batch.ToString()), accepted.Select(batch => batch.ToString()));
    }
}
