using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Events;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>Finds the one of several domains that has an event or an alarm.</summary>
/// <remarks>IDs are unique only within a domain, so every other domain must confirm that it lacks the ID.</remarks>
internal static class ProvingDomain
{
    /// <summary>Runs an action with the ledger of that domain, and returns its exit code.</summary>
    public static async Task<int> RunAsync(ParseResult parse, string id, Func<LedgerSession, Task<int>> run, CancellationToken cancel)
    {
        var sessions = OperatorAccess.OpenSessions(parse);
        try
        {
            var found = Choose(await Task.WhenAll(sessions.Select(session => AskAsync(parse, session, id.Trim(), cancel))), id);
            found.Say($"Domain: {found.Domain.Name}.");
            return await LedgerSession.RunAsync(found, run);
        }
        finally
        {
            foreach (var session in sessions) session.Dispose();
        }
    }

    private static DomainSession Choose(Answer[] answers, string id)
    {
        const string Advice = "No proof was written. Give only the --domain that you mean.";
        var having = Array.FindAll(answers, answer => answer.Has);
        if (having.Length > 1) throw Failure.NotDone($"{id} is in several domains: {NamesOf(having)}. {Advice}");
        if (Array.FindAll(answers, answer => answer.Error is not null) is [_, ..] unknown)
        {
            var known = having is [] ? "" : $"{id} is in {NamesOf(having)}. ";
            throw Failure.NotDone(unknown.Select(answer => $"Domain {answer.Session.Domain.Name}: {answer.Error}")
                .Append($"{known}These domains may have this ID: {NamesOf(unknown)}. {Advice}"));
        }

        return having is [var only] ? only.Session : throw Failure.NotDone($"None of these domains has {id}: {NamesOf(answers)}.");
    }

    private static string NamesOf(Answer[] answers) => string.Join(", ", answers.Select(answer => answer.Session.Domain.Name));

    private static async Task<Answer> AskAsync(ParseResult parse, DomainSession session, string id, CancellationToken cancel)
    {
        var whole = EventId.TryParse(id, out var one) ? one.ToString() : Cep.AlarmId.TryParse(id, out var alarm) ? alarm.ToString() : null;
        if (whole is null && (id.Length == 0 || !id.All(char.IsAsciiHexDigit))) throw Failure.NotDone(LedgerSession.NotAnId(id));
        try
        {
            await OperatorAccess.CatchUpAsync(parse, session, cancel);
            if (whole is not null) return new(session, await new LedgerClient(session.Cores, session.Domain).HasAsync(whole, cancel));
            var list = await session.Cores.GetAlarmsAsync(cancel);
            return list.Answered
                ? new(session, list.Alarms.Any(listed => listed.Id.StartsWith(id, StringComparison.Ordinal)))
                : new(session, Has: false, $"{session.Client.TooFew("replicas", true)} responded.");
        }
        catch (Exception failure) when (failure is OperationException or LedgerGapException)
        {
            return new(session, Has: false, failure.Message);
        }
    }

    /// <summary>Whether a domain has the ID, or why that is unknown.</summary>
    private sealed record Answer(DomainSession Session, bool Has, string? Error = null);
}
