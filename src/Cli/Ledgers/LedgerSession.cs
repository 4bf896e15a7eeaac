using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>One run of a command that reads the ledger.</summary>
/// <param name="Session">The domain.</param>
///  <param name="Ledger">Its ledger.</param>
internal sealed record LedgerSession(DomainSession Session, LedgerClient Ledger)
{
    /// <summary>Adds <c>--domain</c> and an action to a command. What the cores cannot provide is printed, with exit code 1.</summary>
    public static Command Bind(Command command, Func<ParseResult, LedgerSession, CancellationToken, Task<int>> run) =>
        command.Bind((parse, session, cancel) => RunAsync(session, ledger => run(parse, ledger, cancel)));

    /// <summary>Runs an action with the ledger of a domain.</summary>
    public static async Task<int> RunAsync(DomainSession session, Func<LedgerSession, Task<int>> run)
    {
        var ledger = new LedgerClient(session.Cores, session.Domain)
        {
            OnFalseData = (core, what) => session.Say($"WARNING: {core} returned false data, which was ignored: {what}."),
            OnWarning = warning => session.Say($"WARNING: {warning}."),
        };
        try
        {
            return await run(new(session, ledger));
        }
        catch (LedgerGapException missing)
        {
            throw Failure.NotDone(SentenceOf(missing));
        }
    }

    /// <summary>Returns the message of an error with a capital first letter.</summary>
    public static string SentenceOf(Exception error) => $"{char.ToUpperInvariant(error.Message[0])}{error.Message[1..]}";

    /// <summary>Returns the error for a malformed ID.</summary>
    public static string NotAnId(string id) => $"\"{id}\" is neither an alarm ID nor an event ID (EDGE/INCARNATION/BATCH/INDEX).";

    /// <summary>Returns the full ID of an event or an alarm; null after printing why there is none.</summary>
    /// <remarks>A full alarm ID is not looked up, because the ledger keeps alarms that the cores' list has dropped.</remarks>
    public async Task<string?> ResolveAsync(string id, CancellationToken cancel)
    {
        id = id.Trim();
        if (EventId.TryParse(id, out var one)) return one.ToString();
        if (Cep.AlarmId.TryParse(id, out var alarm)) return alarm.ToString();
        if (id.Length > 0 && id.All(char.IsAsciiHexDigit))
            return (await AlarmChoice.FindAsync(Session.Cores, [id], Session.Say, cancel))?[0].Id;
        Session.Say(NotAnId(id));
        return null;
    }
}
