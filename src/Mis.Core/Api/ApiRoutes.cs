using Massif.Archive;
using Massif.Contracts;
using Massif.Mis.Core.Backups;
using Massif.Mis.Core.Ledgers;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Lists the routes of the API, one line per feature.</summary>
internal static class ApiRoutes
{
    /// <summary>Maps all routes.</summary>
    /// <param name="web">The web server.</param>
    /// <param name="api">The router.</param>
    /// <param name="archive">Returns the archive, or null while it is not open; null for a replica without one.</param>
    /// <param name="ledger">The ledger; null at feature level 1.</param>
    /// <param name="pieces">Reads the pieces of kept records; null at feature level 1.</param>
    /// <param name="backup">Serves backups and restores; null at feature level 1.</param>
    public static void Map(
        WebApplication web, ApiRouter api, Func<EventArchive?>? archive, CoreLedger? ledger, PieceReader? pieces, IBackupHost? backup)
    {
        web.Use((context, next) => ReportFailures(context, next, api.CountRejection));
        api.Map(FeedApi.Page, new FeedPages(api.Model, api.Responses).AnswerAsync);
        api.Map(FeedApi.Follow, new FeedStreams(api.Model, api.Limits, api.CountRejection).AnswerAsync);
        api.Map(FeedApi.Batches, new BatchExport(api.Model, api.Limits).AnswerAsync);
        EventRoutes.Map(api, ledger);
        new SearchRoutes(archive, api.Responses, api.Limits, api.CountRejection).Map(api);
        new LedgerRoutes(api, ledger).Map();
        new EvidenceRoutes(api, pieces).Map();
        StatusRoutes.Map(api);
        ProcessRoutes.Map(api);
        CustodyRoutes.Map(api);
        AlarmRoutes.Map(api, ledger);
        IntelRoutes.Map(api);
        ScanRoutes.Map(api);
        CommandRoutes.Map(api);
        DecisionRoutes.Map(api);
        new RestartRoutes(api.Model, api.Responses, api.Limits, api.CountRejection).Map(api);
        new BackupRoutes(api, backup, ledger).Map();
        web.MapFallback("{*path}", context => ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "no such path"));
    }

    // Errors of a request are reported to the client. They must not end the process.
    private static async Task ReportFailures(HttpContext context, RequestDelegate next, Action<string> refused)
    {
        try
        {
            await next(context);
        }
        catch (ClientTooSlowException)
        {
            refused("reads_too_slowly");
            context.Abort();
        }
        catch (Exception) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client is gone, so nothing can be reported.
        }
        catch (StateMissingException missing) when (!context.Response.HasStarted)
        {
            refused("no_state_yet");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, missing.Message);
        }
        catch (OperationCanceledException) when (!context.Response.HasStarted)
        {
            refused("no_answer_in_time");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, "the core timed out");
        }
    }
}
