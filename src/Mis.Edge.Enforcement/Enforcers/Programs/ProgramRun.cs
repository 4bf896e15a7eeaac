using Massif.Events;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Programs;

/// <summary>The last run of the program for one target.</summary>
/// <param name="Target">The addresses or the account.</param>
/// <param name="Command">The id of the command.</param>
/// <param name="Reason">Why, in one line that cannot be taken for an option.</param>
/// <param name="IsEnd">Whether the block ended; otherwise it began.</param>
/// <param name="Problem">What did not work; empty if it worked.</param>
internal sealed record ProgramRun(RunTarget Target, string Command, string Reason, bool IsEnd, string Problem)
{
    private const int ReasonLengthMax = 1_000;

    /// <summary>Returns a run that begins a block or a suspension.</summary>
    public static ProgramRun Of(RunTarget target, string command, string why)
    {
        // A reason such as "--all" must not change what the program does.
        var reason = EventText.Printable(why.TrimStart('-', ' '));
        return new(target, command, reason.Length > ReasonLengthMax ? reason[..ReasonLengthMax] : reason, IsEnd: false, "");
    }

    /// <summary>Returns the configured arguments for this run.</summary>
    public IReadOnlyList<string> ArgumentsIn(ProgramOptions options) =>
        Target.Account is null ? (IsEnd ? options.Unblock : options.Block) : (IsEnd ? options.Resume : options.Suspend);

    /// <summary>Returns the text for a file.</summary>
    public string Write() => $"{Target}\n{Command}\n{(IsEnd ? "unblock" : "block")}\n{Reason}\n{Problem}\n";

    /// <summary>Reads the text of a file; null if it is something else.</summary>
    public static ProgramRun? Read(string text) =>
        text.Split('\n') is [var target, var command, var kind, var reason, var problem, ""] && kind is "block" or "unblock"
        && RunTarget.Parse(target) is { } parsed
            ? new(parsed, command, reason, kind == "unblock", problem)
            : null;
}
