using System.CommandLine;
using Massif.Admin;
using Massif.Backup;
using Massif.Client.Queries;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Admission;
using Massif.Query.Erasures;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif erase</c>: deletes the events that a query matches.</summary>
internal static class EraseCommand
{
    private static readonly QueryAdvice Advice = new(Statistics: "An erasure takes only a filter.", Use: QueryUse.Erasure);

    public static Command Create()
    {
        var where = QueryArgument.Argument(
            Advice, "The events to erase, as for massif search, but it matches only whole values, and has no stages. It is not recorded.");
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
            "It also erases the notes of closed cases that have the value. " +
            "It exits with 1 if tables or settings still have it, and lists them: edit them, and run it again. " +
            "All other events stay provable. The ledger records who erased how many events and why, but not what. " +
            "Requires the role admin.")
        {
            where, reason, yes, json, new TenantOption(), ErasureStatusCommand.Create(),
        };
        TimeRange.AddTo(command, "events");
        var clock = new ClockOptions().Clock;
        command.Add(clock);
        var backup = new BackupErasureOptions();
        backup.AddTo(command);
        command.Bind(async (parse, session, cancel) =>
        {
            var query = QueryArgument.Read(parse.GetValue(where), Advice, parse, zone: null);
            if (query.Error is { } error) throw Failure.Invalid($"CONDITION: {error}");
            if (query.Condition is null || query.Filter.Trim(' ', '(', ')') == "*")
                throw Failure.Invalid(ErasureSearch.Everything);
            RequireOperators(query.Filter);
            if (WriteOffRequest.CheckReason(parse.GetValue(reason) ?? "") is { } invalid)
                throw Failure.Invalid($"--reason: {invalid}.");
            if (session.FindOperator() is { Role: not OperatorRole.Admin } user)
                throw Failure.NotDone($"An erasure requires the role admin, which {user.Id} does not have.");
            var range = TimeRange.Of(parse);
            await AwaitEarlierAsync(session, cancel);
            var period = new ErasurePeriod(range.Since, range.Until, parse.GetValue(clock));
            var plan = await ErasurePlan.SearchAsync(session, query, period, session.Say, cancel);
            (plan.Events, var finishBackup) = await backup.SearchAsync(parse, session, query, plan, cancel);
            if (plan.Selection.IsNamedIn(parse.GetValue(reason)!))
                throw Failure.Invalid("--reason: it contains a value to erase, which the ledger would keep. Use a request number instead.");
            await plan.CompleteAsync(cancel);
            await ErasurePreview.ShowAsync(session, plan, cancel);
            if (plan.IsEmpty) return await ConcludeAsync([]);
            session.Confirm(parse.GetValue(yes));
            if (!parse.GetValue(yes)) await plan.FindRecordsAsync(cancel);
            return await Report.StepAsync(
                parse,
                async () => await ConcludeAsync(await EraseAsync(session, parse.GetValue(reason)!, plan, cancel)),
                parse.GetValue(json));

            async Task<int> ConcludeAsync(List<ErasureRecord> made)
            {
                await finishBackup();
                return await FinishAsync(parse, session, plan, made, parse.GetValue(json), cancel);
            }
        });
        return command.WithExamples(
            "massif erase \"user.name:bob\" --reason \"Request 2027-14\"",
            "massif erase \"bob@example.org\" --since 30d --reason \"Request 2027-15\" --yes",
            "massif erase '\"Anna Miller\"' --reason \"Request 2027-16\"",
            "massif erase status");
    }

    /// <summary>Refuses a name whose quotes the shell has removed. Its words would also match parts of other people's names.</summary>
    private static void RequireOperators(string typed)
    {
        if (AdjacentWords.Find(typed) is not var (phrase, words)) return;
        throw Failure.Invalid(
            "CONDITION: words without an operator between them are ambiguous. "
            + $"For the phrase, write {QueryArgument.Quote(ErasedNames.ToTerm(phrase))}. "
            + $"For events that have each word anywhere, write {QueryArgument.Quote(string.Join(" AND ", words))}.");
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

    private static async Task<List<ErasureRecord>> EraseAsync(
        DomainSession session, string reason, ErasurePlan plan, CancellationToken cancel)
    {
        var namesSource = plan.NamesSource;
        var parts = EventErasure.Split(reason, ErasureOperations.ToBatches(plan.Events), plan.Quotes)
            .Select(part => part with { NamesSource = namesSource }).ToList();
        if (parts is [var first, _, ..] && session.NeedsApproval(DecisionKind.Erasure, session.ReadKey().Id))
            session.Say(Invariant($"One proposal covers only a part (events: {first.Events}). Once it is applied, run this again."));
        await SavedErasures.TryAddLinesAsync(session, plan.Events);
        try
        {
            var made = await session.EraseAsync(parts, cancel);
            await SavedErasures.TryUpdateAsync(session, cancel);
            return made;
        }
        catch (OperationException failure) when (failure.Kind == FailureKind.NotDone)
        {
            await SavedErasures.TryUpdateAsync(session, cancel); // The cores may have erased a part.
            throw;
        }
    }

    private static async Task<int> FinishAsync(
        ParseResult parse, DomainSession session, ErasurePlan plan, List<ErasureRecord> made, bool isJson, CancellationToken cancel)
    {
        var erased = made.Sum(one => one.Events);
        if (!isJson) session.Show(made.Count == 0 ? "No events match, so nothing was erased." : Invariant($"Events erased: {erased}."));
        if (made.Count > 0) session.Say("Searches no longer find them. The cores are deleting their bytes; see: massif erase status");
        var remaining = await new RemainingPlaces(session, plan, isCarriedOut: true).ListAsync(cancel);
        if (isJson)
        {
            var erasures = made.ConvertAll(one => one.Entry);
            Output.PrintJson(parse, new { erased, erasures, other_events = plan.Others.Ids.Count, remaining });
        }

        if (remaining.Count == 0) return ExitCodes.Ok;
        ErasurePreview.ShowPlaces(session, "The erasure is incomplete. These still have the value:", remaining);
        return ExitCodes.Failed;
    }
}
