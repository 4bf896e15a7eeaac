using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Domain.Tests;

/// <summary>What people do with alarms, as a text that they sign.</summary>
public sealed class AlarmActionTests
{
    private const string Id = "1db601c05fddf3397da4a6b9d3dacdb2";
    private static readonly DateTimeOffset Until = new(2027, 1, 31, 12, 0, 0, TimeSpan.Zero);

    public static TheoryData<AlarmAction, string> Actions => new()
    {
        { new(AlarmVerb.Acknowledge) { Alarms = [Id] }, $"alarm {Id} acknowledged" },
        { new(AlarmVerb.Close) { Alarms = [Id], Text = "blocked" }, $"alarm {Id} closed: blocked" },
        {
            new(AlarmVerb.Close) { Alarms = [Id], Text = "blocked", Until = Until },
            $"alarm {Id} closed until 2027-01-31 12:00Z, even if it fires again: blocked"
        },
        { new(AlarmVerb.Reopen) { Alarms = [Id] }, $"alarm {Id} reopened" },
        { new(AlarmVerb.Assign) { Alarms = [Id], To = "alice@example.org" }, $"alarm {Id} assigned to alice@example.org" },
        { new(AlarmVerb.Assign) { Alarms = [Id] }, $"alarm {Id} assigned to nobody" },
        { new(AlarmVerb.Snooze) { Alarms = [Id], Until = Until }, $"alarm {Id} snoozed until 2027-01-31 12:00Z" },
        {
            new(AlarmVerb.Except)
            {
                Alarms = [Id], Rule = "ssh-bruteforce", IsExact = true, Until = Until, Text = "our scanner",
                Key = [new("host.name", "a: \"b\"\n"), new("source.ip", "::1")],
            },
            $"exception until 2027-01-31 12:00Z for ssh-bruteforce host.name=a: \"b\"\n source.ip=::1: our scanner\nalarm {Id} closed"
        },
        {
            new(AlarmVerb.Except) { Alarms = [Id], Rule = "scan", Until = Until, Text = "x", Key = [new("source.ip", "::1")] },
            $"exception until 2027-01-31 12:00Z for scan source.ip=::1, any others: x\nalarm {Id} closed"
        },
        { new(AlarmVerb.Unexcept) { Exception = 3 }, "exception 3 ended" },
    };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_history_says_which_alarms_are_closed(bool hasCodes)
    {
        var forged = new AlarmAction(AlarmVerb.Comment) { Alarms = [Id], Text = $"alarm {Id} closed" };
        var changes = Actions.Select(row => (AlarmAction)row[0]).Append(forged).SelectMany(action => action.Describe()).ToList();
        var entry = new PastDecision(1, default, default, "ann", "alarms", 1, default) { Details = changes };
        var read = AlarmStateChange.In(hasCodes ? entry : entry.Rendered() with { Details = null });
        var (open, closed) = (new AlarmStateChange(Id, false, null), new AlarmStateChange(Id, true, null));
        Assert.Equal([open, closed, closed with { Until = Until }, open, open, closed, closed], read);
    }

    [Theory]
    [MemberData(nameof(Actions))]
    public void An_action_is_read_as_it_was_written(AlarmAction action, string change)
    {
        var read = Read(action.ToString());
        Assert.Equal(change, string.Join('\n', read.Changes()));
        Assert.Equal(action.ToString(), read.ToString());
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("true")]
    [InlineData("# signed: alarms 1 eve 2027-01-31T12:00:00Z")]
    [InlineData("two\nlines\r\n\t\"quoted\" \\ and 'so' %&*!|>{}[],")]
    [InlineData("größer 漢字 🙂 \u2028\u0085\u0001\u007f\ufeff")]
    public void Any_text_can_be_a_comment(string text) =>
        Assert.Equal(text, Read(new AlarmAction(AlarmVerb.Comment) { Alarms = [Id], Text = text }.ToString()).Text);

    [Theory]
    [InlineData("do: comment\nalarms: [" + Id + "]", "text: is missing")]
    [InlineData("do: close", "alarms: is missing")]
    [InlineData("do: close\nalarms: [1db6]", "32 hex digits")]
    [InlineData("do: close\nalarms: [" + Id + ", " + Id + "]", "is a duplicate")]
    [InlineData("do: close\nalarms: [" + Id + "]\nto: bob", "unknown key")]
    [InlineData("do: snooze\nalarms: [" + Id + "]\nuntil: tomorrow", "a time like")]
    [InlineData("do: except\nalarms: [" + Id + "]\nrule: x\nkey: {}\nuntil: 2027-01-31T12:00:00Z\ntext: x", "has 0 fields")]
    [InlineData("do: shout\nalarms: [" + Id + "]", "acknowledge, close")]
    public void An_error_has_a_reason(string text, string reason)
    {
        var errors = new ConfigErrors();
        Assert.Null(AlarmAction.Parse(text, errors));
        Assert.Contains(reason, string.Join("; ", errors.Items), StringComparison.Ordinal);
    }

    [Fact]
    public void A_text_has_a_limit()
    {
        var action = new AlarmAction(AlarmVerb.Comment) { Alarms = [Id], Text = new string('x', AlarmAction.TextMax) };
        Assert.NotNull(Read(action.ToString()).Text);
        Assert.Null(AlarmAction.Parse((action with { Text = action.Text + "x" }).ToString(), new()));
    }

    [Fact]
    public void Of_many_notes_the_latest_are_kept()
    {
        var one = new AlarmCase(Id, 1);
        for (var i = 1; i <= AlarmCase.NotesMax + 2; i++) one = one.With(new(Until.AddSeconds(i), "ann", "commented", null));
        Assert.Equal((AlarmCase.NotesMax, 2), (one.Notes.Length, one.NotesOmitted));
        Assert.Equal(Until.AddSeconds(3), one.Notes[0].Time);
        Assert.Equal(one.ToJson(), AlarmCase.FromJson(System.Text.Encoding.UTF8.GetString(one.ToJson()))!.ToJson());
    }

    private static AlarmAction Read(string text)
    {
        var errors = new ConfigErrors();
        var action = AlarmAction.Parse(text, errors);
        Assert.True(action is not null, string.Join("; ", errors.Items));
        return action;
    }
}
