using System.Text;
using Massif.Events;
using Massif.Query;
using Massif.Query.Admission;
using static Massif.Archive.Tests.StageRig;

namespace Massif.Archive.Tests;

/// <summary>Splunk's values of <c>action</c> find the events that have them there.</summary>
public sealed class SplunkActionTests
{
    private const string Header = "<38>Nov 20 12:30:00 web-1 ";

    private static readonly string[] Lines =
    [
        Header + "sshd[1]: Failed password for ann from 192.0.2.1 port 4000 ssh2",
        Header + "sshd[2]: Failed password for bob from 192.0.2.1 port 4001 ssh2",
        Header + "sshd[3]: Accepted password for ann from 192.0.2.1 port 4002 ssh2",
        Header + "firewall: dropped",
        Header + "shop: paid",
    ];

    private static readonly byte[] Batch = Samples.Batch(TestArchive.Received, Lines.Select(Encoding.UTF8.GetBytes), draft =>
    {
        if (draft.Raw.EndsWith("paid"u8)) draft.AddAttribute("action"u8, "failure"u8);
        if (!draft.Raw.EndsWith("dropped"u8)) return;
        (draft.Category, draft.Action, draft.Outcome) = (EventCategory.Network, EventWord.Of("denied"), EventOutcome.Failure);
    });

    [Theory]
    [InlineData("""stats count(eval(action="failure")) as n""", 3)]
    [InlineData("""stats sum(eval(if(action == "success", 1, 0))) as n""", 1)]
    [InlineData("""stats count(eval(action!="failure")) as n""", 2)]
    [InlineData("""where action IN ("blocked", "success", "x") | stats count as n""", 2)]
    [InlineData("""where action not in ("blocked", "success") | stats count as n""", 3)]
    [InlineData("""where NOT action="blocked" AND host="web-1" | stats count as n""", 4)]
    [InlineData("search action=failure | stats count as n", 3)]
    [InlineData("head 9 | search host=web-1 action!=blocked | stats count as n", 4)]
    [InlineData("""eval action="success" | stats count(eval(action="failure")) as n""", 0)]
    [InlineData("""eval action="success" | search action=failure | stats count as n""", 0)]
    [InlineData("""stats count by action | where action="failure" | stats count as n""", 1)]
    public void A_stage_finds_them(string stages, int expected)
    {
        var admitted = QueryAdmission.Admit($"* | {stages}", QueryUse.Search);
        Assert.Null(admitted.Error);
        Assert.Equal(FormattableString.Invariant($"{{'n':{expected}}}"), RowsOf(Run(admitted.Stages, [Batch])));
        Assert.Equal(admitted.Text, QueryAdmission.Admit(admitted.Text, QueryUse.Search).Text);
    }

    [Theory]
    [InlineData(EventCategory.IntrusionDetection, "alert", 1)]
    [InlineData(EventCategory.Network, "disconnected", 0)]
    public void Blocked_is_what_a_device_has_stopped(EventCategory category, string action, int expected)
    {
        var batch = Samples.Batch(TestArchive.Received, [Encoding.UTF8.GetBytes(Header + "sensor: seen")], draft =>
            (draft.Category, draft.Action, draft.Outcome) = (category, EventWord.Of(action), EventOutcome.Failure));
        var admitted = QueryAdmission.Admit("* | search action=blocked | stats count as n", QueryUse.Search);
        Assert.Equal(FormattableString.Invariant($"{{'n':{expected}}}"), RowsOf(Run(admitted.Stages, [batch])));
    }

    [Theory]
    [InlineData("action=failure", QueryUse.Search, 3)]
    [InlineData("action IN (success, blocked)", QueryUse.Search, 2)]
    [InlineData("action!=failure", QueryUse.Search, 2)]
    [InlineData("action=failure", QueryUse.Condition, 1)]
    public void The_filter_of_a_search_finds_them(string typed, QueryUse use, int expected)
    {
        var admitted = QueryAdmission.Admit(typed, use);
        Assert.Equal(admitted, QueryAdmission.Admit(admitted.Text, use));
        Assert.True(EventFilter.TryParseSearch(admitted.Text, out var filter, out var error), error);
        var found = Enumerable.Range(0, Lines.Length).Where(i => BatchReader.TryOpen(Batch, out var read, out _) && filter.Holds(read[i]));
        Assert.Equal(expected, found.Count());
    }
}
