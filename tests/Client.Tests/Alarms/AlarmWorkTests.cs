using System.Text;
using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>What people did with alarms, as a client with four replicas believes it; one of them may lie.</summary>
public sealed class AlarmWorkTests
{
    private static readonly string Id = new('a', 32);
    private static readonly string Other = new('b', 32);
    private static readonly ClientOptions Options = new(
        "massif", 1, [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "localhost", i))], null!, "default");

    [Fact]
    public void A_case_counts_if_two_replicas_say_the_same()
    {
        var (open, closed) = (Case(Id, 5, AlarmState.Acknowledged), Case(Id, 6, AlarmState.Closed));
        Assert.Equal(AlarmState.Acknowledged, StateOf(Count(AlarmWork.None, Says(5, open), Says(6, closed), Says(5, open), null)));
        Assert.Equal(AlarmState.Closed, StateOf(Count(AlarmWork.None, Says(5, open), Says(6, closed), Says(5, open), Says(6, closed))));
        Assert.Equal(AlarmState.Open, StateOf(Count(AlarmWork.None, Says(5), Says(6, closed), Says(5), Says(5))));
        Assert.False(Count(AlarmWork.None, null, null, null, Says(6, closed)).Answered);
        Assert.False(Count(AlarmWork.None, JsonElement.Parse("[]"), null, null, Says(6, closed)).Answered);
    }

    [Fact]
    public void What_is_known_is_not_asked_again_and_stays()
    {
        var first = Count(AlarmWork.None, Says(5, Case(Id, 5, AlarmState.Closed)), Says(5, Case(Id, 5, AlarmState.Closed)), null, null);
        Assert.Equal(5, first.Change);
        var next = Count(first, Says(6, Case(Other, 6, AlarmState.Closed)), Says(6, Case(Other, 6, AlarmState.Closed)), Says(5), Says(5));
        Assert.Equal((6, 2, AlarmState.Closed), (next.Change, next.Triage.Count, StateOf(next)));
        Assert.Equal(next.Triage, Count(next, null, null, null, null).Triage);
    }

    /// <summary>One that lies says that it has come far, and hides a case that one correct replica has already.</summary>
    [Fact]
    public void A_case_that_is_not_confirmed_yet_is_asked_for_again()
    {
        var closed = Case(Id, 6, AlarmState.Closed);
        var first = Count(AlarmWork.None, Says(9), Says(6, closed), Says(5), Says(5));
        Assert.Equal((AlarmState.Open, 5), (StateOf(first), first.Change)); // Two correct replicas have told everything up to 5.
        Assert.Equal(AlarmState.Closed, StateOf(Count(first, Says(9), Says(6, closed), Says(6, closed), Says(6, closed))));
    }

    /// <summary>Otherwise one faulty core makes every console ask for all cases again and again.</summary>
    [Fact]
    public void A_case_that_one_replica_invents_does_not_lead_to_the_same_question_again()
    {
        JsonElement True() => Says(9, Case(Id, 9, AlarmState.Closed));
        foreach (var claimed in new[] { 0, 9, 1_000 })
        {
            var work = Count(AlarmWork.None, True(), True(), True(), Says(claimed, Case(Other, 4, AlarmState.Closed)));
            Assert.Equal((9, 1), (work.Change, work.Triage.Count));
        }
    }

    [Fact]
    public void After_a_restart_with_an_earlier_state_everything_is_asked_again()
    {
        var first = Count(AlarmWork.None, Says(9), Says(9), Says(9), Says(9));
        Assert.Equal(-1, Count(first, Says(3), Says(3), Says(3), Says(9)).Change);
    }

    [Fact]
    public void No_single_replica_decides_how_much_an_exception_held_back()
    {
        var key = new ExceptionField("source.ip", "192.0.2.1");
        var exception = new AlarmException(3, "logins", [key], default, DateTimeOffset.MaxValue, "ann", "our scanner", Id);
        JsonElement Says(long held, AlarmException one) =>
            Json(1, [], [one], $$"""{"number":3,"alarms":{{held}},"last":"2027-01-01T00:00:00Z"}""");
        var other = exception with { Rule = "x" };
        var work = Count(AlarmWork.None, Says(1_000, exception), Says(5, exception), Says(4, exception), Says(4, other));
        var report = Assert.Single(work.Exceptions);
        Assert.Equal((5, "logins", 2027), (report.Held, report.Exception.Rule, report.LastHeld!.Value.Year));
    }

    private static AlarmCase Case(string id, long change, AlarmState state) => new(id, change) { State = state };

    private static AlarmState StateOf(AlarmWork work) => work.StateOf(Id, DateTimeOffset.UtcNow);

    private static JsonElement Says(long change, params AlarmCase[] cases) => Json(change, cases, [], "");

    private static JsonElement Json(long change, AlarmCase[] cases, AlarmException[] exceptions, string held)
    {
        string Join(IEnumerable<byte[]> items) => string.Join(',', items.Select(Encoding.UTF8.GetString));
        return JsonElement.Parse(
            $$"""
            {"change":{{change}},"cases":[{{Join(cases.Select(one => one.ToJson()))}}],
             "exceptions":[{{Join(exceptions.Select(one => one.ToJson()))}}],"held":[{{held}}]}
            """);
    }

    private static AlarmWork Count(AlarmWork before, params JsonElement?[] answers) => AlarmWorkVote.Count(Options, answers, before);
}
