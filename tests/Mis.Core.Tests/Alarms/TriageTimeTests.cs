using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Alarms;

namespace Massif.Mis.Core.Tests;

/// <summary>The deadlines of snoozes, closings and exceptions, also across a reset of agreed time (T18). Times are seconds.</summary>
public sealed class TriageTimeTests
{
    private const long Second = 1_000_000_000, Day = 86_400, Wrong = 1_000 * Day, Right = 50;
    private const string Id = "0123456789abcdef0123456789abcdef";

    private readonly AlarmTriage _triage = new(new());

    private AlarmException Kept => Assert.Single(_triage.After(0).Exceptions).Exception;

    [Theory]
    [InlineData(AlarmVerb.Snooze, 90)]
    [InlineData(AlarmVerb.Except, 366)]
    [InlineData(AlarmVerb.Close, 366)]
    public void A_deadline_must_be_in_the_future_and_within_its_limit(AlarmVerb verb, int days)
    {
        Assert.NotNull(Validate(Right));
        Assert.Null(Validate(Right + 1));
        Assert.Null(Validate(Right + (days * Day)));
        Assert.NotNull(Validate(Right + (days * Day) + 1));

        string? Validate(long until) => _triage.Validate(Until(verb, until), Signed(Right));
    }

    [Fact]
    public void A_snooze_from_the_wrong_time_ends_after_the_time_that_it_had_left()
    {
        Do(Wrong - 40, Until(AlarmVerb.Snooze, Wrong + 60));
        Reset();
        Assert.Equal(AlarmState.Snoozed, _triage.Find(Id)!.StateAt(At(Right + 59)));
        Assert.Equal(AlarmState.Open, _triage.Find(Id)!.StateAt(At(Right + 60)));
    }

    [Fact]
    public void A_closing_from_the_wrong_time_gets_the_right_dates_and_reaches_readers_as_a_change()
    {
        Do(Wrong, Until(AlarmVerb.Close, Wrong + 60));
        var seen = _triage.After(0).Change;
        Reset();
        Assert.Equal((At(Right), At(Right + 60)), (_triage.Find(Id)!.Since, _triage.Find(Id)!.ClosedUntil));
        Assert.Single(_triage.After(seen).Changed);
    }

    [Fact]
    public void An_exception_from_the_wrong_time_applies_for_the_time_that_it_had_left()
    {
        Do(Wrong, Until(AlarmVerb.Except, Wrong + 60));
        Reset();
        Assert.Equal((At(Right), At(Right + 60)), (Kept.Since, Kept.Until));
    }

    [Fact]
    public void An_exception_whose_end_the_wrong_time_has_passed_applies_again()
    {
        Do(10, Until(AlarmVerb.Except, 100));
        _triage.BeginCut(Wrong * Second);
        Reset();
        Assert.Equal((At(10), At(100)), (Kept.Since, Kept.Until));
    }

    [Fact]
    public void An_exception_that_a_person_ended_at_the_wrong_time_stays_ended()
    {
        Do(Wrong - 10, Until(AlarmVerb.Except, Wrong + 60));
        Do(Wrong, new(AlarmVerb.Unexcept) { Exception = 1 });
        Reset();
        Assert.Equal((At(Right), "ann"), (Kept.Until, Kept.EndedBy));
    }

    private static DateTimeOffset At(long second) => DateTimeOffset.FromUnixTimeSeconds(second);

    private static SignedText Signed(long second) => new(DecisionKind.Alarms, 1, "ann", At(second), "", default);

    private static AlarmAction Until(AlarmVerb verb, long second) =>
        new(verb) { Alarms = [Id], Until = At(second), Rule = "guess", Key = [new("user.name", "backup")], Text = "known" };

    private void Do(long second, AlarmAction action) => _triage.Apply(action, Signed(second), second * Second);

    private void Reset()
    {
        _triage.BeginCut(Right * Second);
        _triage.ResetTime(new(Wrong * Second, Right * Second));
    }
}
