namespace Massif.Cep.Schedules;

/// <summary>Why a run of a scheduled search has no result. The numbers are part of posts and of the replicated state.</summary>
public enum SearchFailure : byte
{
    /// <summary>Too few cores have posted a result in time.</summary>
    Unconfirmed = 1,

    /// <summary>The cores have posted different results.</summary>
    Disagreement,

    /// <summary>The search took longer than its period.</summary>
    Timeout,

    /// <summary>The archive lacks a part of the range, or cannot be read.</summary>
    MissingEvents,

    /// <summary>The core has no archive.</summary>
    NoArchive,

    /// <summary>The core no longer has the lists, tables, assets or exceptions with which the run began.</summary>
    OtherVersions,

    /// <summary>The result exceeds the limit of rows or bytes.</summary>
    TooManyRows,

    /// <summary>A stage exceeds a limit.</summary>
    TooLarge,

    /// <summary>The search names a table, list or column that does not exist.</summary>
    UnknownName,

    /// <summary>The rows cannot become the table.</summary>
    InvalidTable,

    /// <summary>Other searches have occupied the core for too long.</summary>
    Busy,

    /// <summary>The search has ended with an unexpected exception.</summary>
    InternalError,

    /// <summary>Its table is missing, and the rule that fills it cannot run.</summary>
    UnfilledTable,
}

/// <summary>Describes failures, and creates their alarms.</summary>
public static class SearchFailures
{
    /// <summary>Returns the cause as a clause. It is part of an alarm's title, so changing it requires a new feature level.</summary>
    public static string Describe(this SearchFailure failure) => failure switch
    {
        SearchFailure.Disagreement => "the cores returned different rows",
        SearchFailure.Timeout => "it took longer than its period",
        SearchFailure.MissingEvents => "the archives lack a part of its range",
        SearchFailure.NoArchive => "the cores have no archive, so disable the rule",
        SearchFailure.OtherVersions => "its tables, lists or assets changed during the run",
        SearchFailure.TooManyRows => "it returned too many rows",
        SearchFailure.TooLarge => "it has too many rows or groups for the memory limit",
        SearchFailure.UnknownName => "it reads a table, list or column that does not exist",
        SearchFailure.InvalidTable => "its rows cannot be stored in the table",
        SearchFailure.Busy => "it waited too long for other searches",
        SearchFailure.InternalError => "the cores logged an internal error",
        SearchFailure.UnfilledTable => "the rule that fills its table cannot run",
        _ => "too few cores confirmed it in time",
    };

    /// <summary>Returns a revision of the alarm for the failed runs of a rule.</summary>
    /// <param name="rule">The ID of the rule.</param>
    /// <param name="failures">Its failures since the alarm was raised.</param>
    /// <param name="closes">When the alarm closes without a further failure, in nanoseconds since 1970 UTC.</param>
    public static Alarm AlarmFor(string rule, FailedRuns failures, long closes)
    {
        var builtIn = BuiltInRule.SearchFailed;
        var first = Alarm.Of(builtIn, rule, failures.First);
        var definition = new RuleDefinition
        {
            Id = builtIn.Id,
            Version = 1,
            Title = $"{builtIn.Title}: {failures.Cause.Describe()}",
            Description = builtIn.Description,
            Severity = first.Severity,
            Where = "",
            Key = [BuiltInRule.KeyField],
        };
        return new(definition, [BuiltInRule.KeyField], ScheduledRow.KeyOf([rule]))
        {
            Id = first.Id,
            Revision = failures.Revision,
            Stream = first.Stream,
            Edges = [],
            Channels = first.Channels,
            First = failures.First,
            Last = failures.Last,
            Closes = closes,
            Count = failures.Count,
            Events = [],
        };
    }
}

/// <summary>The runs of a rule that have failed for one cause, and share an alarm.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="First">The agreed time of the first failure, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">That of the latest.</param>
/// <param name="Count">How many there are.</param>
/// <param name="Revision">The latest revision of the alarm.</param>
/// <param name="Revised">When that was raised.</param>
public sealed record FailedRuns(SearchFailure Cause, long First, long Last, long Count, int Revision, long Revised);
