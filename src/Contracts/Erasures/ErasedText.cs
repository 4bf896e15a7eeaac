using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>A place in the replicated state with a text that an erasure deletes. It never has the text or a hash of it.</summary>
/// <param name="Kind">One of this type's constants, which say what the other members mean.</param>
/// <param name="Number">The number of the place.</param>
/// <param name="Id">The ID of an alarm or a command. Absent for other kinds.</param>
public sealed record ErasedText(string Kind, long Number, string? Id = null)
{
    /// <summary>A note on an alarm, by its position among all that the alarm has had.</summary>
    public const string AlarmNote = "alarm_note";

    /// <summary>The note or the searches of an entry in a case, by the index of its decision in the ledger.</summary>
    public const string CaseNote = "case_note", Searches = "searches";

    /// <summary>An entry of the history, an exception that has ended, or an earlier version of the rules, by its number.</summary>
    public const string History = "history", Exception = "exception", Rules = "rules";

    /// <summary>A command that has ended.</summary>
    public const string Command = "command";

    /// <summary>What remains of a note.</summary>
    public const string Remainder = "(erased)";

    /// <summary>Gets whether a decision can have it.</summary>
    internal bool IsValid => Number >= 0 && (Kind is AlarmNote or Command
        ? Id is { Length: > 0 and <= 32 }
        : Id is null && Kind is CaseNote or Searches or History or Exception or Rules);

    /// <summary>Returns how outputs and gateways recognize the copies of an entry of the history.</summary>
    public static string MarkOf(PastDecision decision) => Invariant($"change/{decision.Number}");

    /// <summary>Returns the same for the notes of an agreed time, in nanoseconds since 1970 UTC.</summary>
    public static string MarkOfNotes(long time) => Invariant($"note/{time / TimeSpan.NanosecondsPerTick}");

    /// <summary>Returns what remains of an entry of the history: who made which kind of decision, and when.</summary>
    public static PastDecision RemainderOf(PastDecision decision) => decision.Details is null
        ? decision with { Changes = [Remainder] }
        : (decision with { Changes = default, Details = [.. decision.Details.Select(RemainderOf)] }).Rendered();

    // Triage keeps its effect, by which a lagging output ends a page.
    private static Change RemainderOf(Change change) => change.Code.Split('.')[0] is "alarm" or "case"
        ? change with { Args = new(change.Args.Select(arg => IsPlain(arg.Key) ? arg : new(arg.Key, Remainder))) }
        : Change.Of("erased");

    private static bool IsPlain(string argument) => argument is "alarm" or "incident" or "ids" or "count" or "verdict" or "until";
}
