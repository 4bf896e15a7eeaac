using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>One run of a command that reads the ledger.</summary>
/// <param name="Session">The domain.</param>
/// <param name="Client">The connections to its cores.</param>
/// <param name="Ledger">Its ledger.</param>
internal sealed record LedgerSession(DomainSession Session, VotingClient Client, LedgerClient Ledger)
{
    /// <summary>Adds <c>--domain</c> and an action to a command. What the cores cannot provide is printed, with exit code 1.</summary>
    public static Command Bind(Command command, Func<ParseResult, LedgerSession, CancellationToken, Task<int>> run)
    {
        var domain = OperatorAccess.DomainOption();
        command.Add(domain);
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            using var client = session.Connect();
            var ledger = new LedgerClient(client, session.Domain)
            {
                OnFalseData = (core, what) => session.Say($"WARNING: {core} returned false data, which was ignored: {what}."),
            };
            try
            {
                return await run(parse, new(session, client, ledger), cancel);
            }
            catch (LedgerGapException missing)
            {
                session.Say($"{char.ToUpperInvariant(missing.Message[0])}{missing.Message[1..]}");
                return ExitCodes.Failed;
            }
        });
        return command;
    }

    /// <summary>Returns the full ID of an event or an alarm; null after printing why there is none.</summary>
    /// <remarks>A full alarm ID is not looked up, because the ledger keeps alarms that the cores' list has dropped.</remarks>
    public async Task<string?> ResolveAsync(string id, CancellationToken cancel)
    {
        id = id.Trim();
        if (EventId.TryParse(id, out var one)) return one.ToString();
        if (Cep.AlarmId.TryParse(id, out var alarm)) return alarm.ToString();
        if (id.Length > 0 && id.All(char.IsAsciiHexDigit)) return (await AlarmChoice.FindAsync(Client, [id], Session.Say, cancel))?[0].Id;
        Session.Say($"\"{id}\" is neither an alarm ID nor an event ID (EDGE/INCARNATION/BATCH/INDEX).");
        return null;
    }
}
