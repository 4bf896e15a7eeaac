using Massif.Configuration;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>The text of a tuning decision.</summary>
/// <param name="Do">The operation.</param>
/// <param name="Rules">The IDs of the rules; one for an exception.</param>
/// <param name="Reason">Why.</param>
/// <param name="Seconds">How long it holds, from the agreed time at which it is applied.</param>
/// <param name="Where">The condition of a new exception.</param>
/// <param name="Exception">The number of the exception that ends.</param>
public sealed record TuningEdit(
    string Do, IReadOnlyList<string> Rules, string? Reason = null, long? Seconds = null, string? Where = null, long? Exception = null)
{
    /// <summary>The operations.</summary>
    public const string Disable = "disable", Enable = "enable", Except = "except", Unexcept = "unexcept";

    /// <summary>The limits for disabled rules, and for the characters of a condition.</summary>
    public const int RulesMax = 5_000, WhereMax = 2_000;

    /// <summary>Gets when it ends, in seconds since 1970 UTC. It replaces <see cref="Seconds"/>, from feature level 5.</summary>
    public long? Until { get; init; }

    /// <summary>Returns when it ends if it is applied at a time; null for never.</summary>
    public DateTimeOffset? EndFrom(DateTimeOffset now) =>
        Until is { } end ? DateTimeOffset.FromUnixTimeSeconds(end) : Seconds is { } seconds ? now.AddSeconds(seconds) : null;

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static TuningEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<TuningEdit>(text, errors);
        if ((edit is null ? "is not the JSON of a tuning decision" : edit.Check()) is not { } error) return edit;
        errors.Add(DecisionKind.Tuning, 0, "", error);
        return null;
    }

    /// <summary>Returns what is wrong with it in any domain; null if nothing is.</summary>
    public string? Check() => this switch
    {
        _ when Rules is not { Count: > 0 and <= RulesMax } || Rules.Distinct().Count(id => id is { Length: <= 64 }) < Rules.Count =>
            Invariant($"name 1 to {RulesMax} different rule IDs"),
        { Reason.Length: > AlarmAction.TextMax } => Invariant($"a reason can have at most {AlarmAction.TextMax} characters"),
        { Where.Length: > WhereMax } => Invariant($"a condition can have at most {WhereMax} characters"),
        _ when Seconds < 1 || Seconds > (long)AlarmAction.ExceptionMax.TotalSeconds => "the duration must be from 1 second to 366 days",
        { Until: not null } when Until is < 1 or > uint.MaxValue || Seconds is not null || Do is not (Disable or Except) =>
            "until must be a time, and replaces the duration of disable and except",
        { Do: Except } when string.IsNullOrWhiteSpace(Where) || string.IsNullOrWhiteSpace(Reason) || (Seconds ?? Until) is null =>
            "an exception needs a condition, a duration and a reason",
        (Disable, _, _, _, null, null) or (Enable, _, _, null, null, null) => null,
        (Except, [_], _, _, _, null) or (Unexcept, [_], _, null, null, > 0) => null,
        _ => "the operation is unknown, or does not take these keys",
    };

    /// <summary>Returns the changes for the history.</summary>
    public IReadOnlyList<Change> Describe()
    {
        var code = Do switch { Disable => "rule.disabled", Enable => "rule.enabled", Except => "rule.excepted", _ => "exception.ended" };
        var until = Until is null ? null : EndFrom(default);
        (string, object?)[] terms =
            [("exception", Exception), ("where", Where), ("seconds", Seconds), ("until", until), ("reason", Reason)];
        return [.. Rules.Select(id => Change.Of(code, ("rule", id)).With(terms))];
    }

    /// <summary>Returns the text to sign.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}
