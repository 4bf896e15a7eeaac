using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Backup;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif erase</c>: deletes the events that a query matches.</summary>
internal static class EraseCommand
{
    private const int PreviewEvents = 3;

    private static readonly QueryAdvice Advice = new(Statistics: "An erasure takes only a filter.");

    public static Command Create()
    {
        var where = QueryArgument.Argument(
            Advice, "The events to erase, as for massif search, but without stages. It is not recorded.");
        var reason = new Option<string?>("--reason")
        {
            Description = "Why they are erased. Required. The ledger records it permanently, so it must not name the person.",
            HelpName = "TEXT",
        };
        var (yes, json) = (Help.YesOption(), new Option<bool>("--json") { Description = "Print the result as JSON." });
        var command = new Command(
            "erase",
            "Permanently delete the events that a query matches, in the whole retention (docs/operate/erasure.md). " +
            "It shows what it would delete, asks for confirmation, and waits until searches no longer find the events. " +
            "All other events stay provable. The ledger records who erased how many events and why, but not what. " +
            "Requires the role admin.")
        {
            where, reason, yes, json, new TenantOption(), ErasureStatusCommand.Create(),
        };
        TimeRange.AddTo(command, "events");
        command.Bind(async (parse, session, cancel) =>
        {
            var query = QueryArgument.Read(parse.GetValue(where), Advice, parse, zone: null);
            if (query.StrictError is { } error) throw Failure.Invalid($"CONDITION: {error}");
            if (query.Condition is null || query.Filter.Trim(' ', '(', ')') == "*")
                throw Failure.Invalid(ErasureSearch.Everything);
            if (WriteOffRequest.CheckReason(parse.GetValue(reason) ?? "") is { } invalid)
                throw Failure.Invalid($"--reason: {invalid}.");
            if (session.FindOperator() is { Role: not OperatorRole.Admin } user)
                throw Failure.NotDone($"An erasure requires the role admin, which {user.Id} does not have.");
            var range = TimeRange.Of(parse);
            await AwaitEarlierAsync(session, cancel);
            var events = await new ErasureSearch(session, session.Say)
                .FindAsync(query.Condition, range.Since, range.Until, cancel);
            if (events.Count == 0) return Print(parse, session, [], parse.GetValue(json));
            await session.RequireNoHoldAsync(events, cancel);
            await PreviewAsync(session, events, cancel);
            session.Confirm(parse.GetValue(yes));
            return await Report.StepAsync(
                parse,
                async () => Print(
                    parse, session, await EraseAsync(session, parse.GetValue(reason)!, events, cancel), parse.GetValue(json)),
                parse.GetValue(json));
        });
        return command.WithExamples(
            "massif erase \"user.name:bob\" --reason \"Request 2027-14\"",
            "massif erase \"bob@example.org\" --since 30d --reason \"Request 2027-15\" --yes",
            "massif erase status");
    }

    /// <summary>Waits for an erasure whose command was killed, and records it. The search then finds only the rest.</summary>
    private static async Task AwaitEarlierAsync(DomainSession session, CancellationToken cancel)
    {
        var state = await session.ReadErasuresAsync(cancel);
        if (state.Erasures.LastOrDefault(one => state.StageOf(one, session.Client.Faults) == ErasureStage.Verifying) is { } open)
        {
            session.Say(Invariant($"The cores are completing erasure {open.Entry}. Waiting for it."));
            await session.AwaitHiddenAsync(cancel);
        }

        if (state.Erasures.Count > 0 && !session.IsDryRun) await SavedErasures.TryUpdateAsync(session, cancel);
    }

    private static async Task PreviewAsync(DomainSession session, List<EventToErase> events, CancellationToken cancel)
    {
        var (first, last) = (Rfc3339.ToString(events.Min(one => one.Arrival)), Rfc3339.ToString(events.Max(one => one.Arrival)));
        session.Say(Invariant($"Events to erase: {events.Count}, received from {first} to {last}. The newest:"));
        foreach (var (id, _, _, _) in events.TakeLast(PreviewEvents))
        {
            var found = await session.Cores.QueryAsync(FeedApi.Event, new(id.Edge, id.Incarnation, id.Seq, id.Index), cancel);
            if (found is not null)
                session.Say($"  {EventLine.Of(Encoding.UTF8.GetString(found.Utf8.Span))}");
        }

        var ids = events.Select(one => $"{one.Id}").ToHashSet();
        var list = await session.Cores.GetAlarmsAsync(cancel);
        var alarms = list.Answered
            ? list.Alarms.Where(alarm => alarm.Events.Any(ids.Contains)).ToList()
            : throw session.Unknown("the alarms");
        var deleted = alarms.Count(alarm => alarm.Events.All(ids.Contains));
        session.Say(Invariant($"Alarms to delete: {deleted}. Alarms that lose some of their events: {alarms.Count - deleted}."));
        session.Say(ErasureStatusCommand.OutOfReach);
    }

    private static async Task<List<ErasureRecord>> EraseAsync(
        DomainSession session, string reason, List<EventToErase> events, CancellationToken cancel)
    {
        var batches = ErasureOperations.ToBatches(events);
        if (EventErasure.Split(reason, batches) is [var first, _, ..]
            && session.NeedsApproval(DecisionKind.Erasure, session.ReadKey().Id))
            session.Say(Invariant($"One proposal covers only {first.Events} of them. Once it is applied, run this again."));
        try
        {
            var made = await session.EraseAsync(reason, batches, cancel);
            await SavedErasures.TryUpdateAsync(session, cancel);
            return made;
        }
        catch (OperationException failure) when (failure.Kind == FailureKind.NotDone)
        {
            await SavedErasures.TryUpdateAsync(session, cancel); // The cores may have erased a part.
            throw;
        }
    }

    private static int Print(ParseResult parse, DomainSession session, List<ErasureRecord> made, bool isJson)
    {
        var erased = made.Sum(one => one.Events);
        if (isJson) Output.PrintJson(parse, new { erased, erasures = made.ConvertAll(one => one.Entry) });
        else session.Show(erased == 0 ? "No events match, so nothing was erased." : Invariant($"Events erased: {erased}."));
        if (erased > 0) session.Say("Searches no longer find them. The cores are deleting their bytes; see: massif erase status");
        return ExitCodes.Ok;
    }
}
