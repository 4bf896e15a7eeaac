using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Members;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Answers searches in the archive of this replica.</summary>
/// <param name="find">Returns the archive, or null while it is not open; null for a replica without one.</param>
/// <param name="desk">Limits the answers.</param>
/// <param name="limits">Limits.</param>
/// <param name="refused">Called with the reason when a request is refused, for the counters.</param>
internal sealed class SearchRoutes(Func<EventArchive?>? find, ResponseLimiter desk, CoreApiLimits limits, Action<string> refused)
{
    private readonly SearchScheduler _scheduler = new(limits.Searches);

    public void Map(ApiRouter api)
    {
        api.Map(SearchApi.Archive, call => RangeAsync(call.Context));
        api.Map(SearchApi.Search, call => SearchAsync(call, api.Model));
        api.Map(SearchApi.Copy, CopyAsync);
    }

    private async Task RangeAsync(HttpContext context)
    {
        if (await ArchiveAsync(context) is not { View: { Range: var range, SingleCoreUntil: var single } } archive) return;
        var channels = range.Channels.Count > 0 ? range.Channels : null;
        var evicted = archive.Evicted is { Count: > 0 } positions ? positions : null;
        var response = new ArchiveResponse(
            range.First, range.Last, range.Events, range.Bytes, channels, single > 0 ? single : null, evicted);
        await desk.AnswerAsync(context, json => JsonSerializer.Serialize(json, response, ApiJson.Options), context.RequestAborted);
    }

    private async Task CopyAsync(ApiCall<CopyRequest> call)
    {
        var (context, span) = (call.Context, CopySource.SpanOf(call.Request));
        if (await ArchiveAsync(context) is not { View: var view } archive) return;
        try
        {
            if (!archive.IsColumnar)
                await FailAsync(StatusCodes.Status404NotFound, Feature.ColumnarArchive.UpgradeMessage("this requires"));
            else if (span.Last > view.Range.Last)
                await FailAsync(StatusCodes.Status503ServiceUnavailable, "the archive has not reached this position");
            else
                await desk.AnswerBytesAsync(context, SearchApi.Copy.MediaType!, Write, call.Cancel);
        }
        catch (MissingRangeException)
        {
            await FailAsync(StatusCodes.Status404NotFound, "the archive does not have this position");
        }
        catch (IOException damaged) when (!context.Response.HasStarted)
        {
            await FailAsync(StatusCodes.Status500InternalServerError, damaged.Message);
        }

        Task FailAsync(int status, string message) => ApiAnswers.ErrorAsync(context, status, message);

        ValueTask Write(IBufferWriter<byte> body)
        {
            (view.Copy(span) ?? throw new MissingRangeException(view.Range)).Write(body);
            return ValueTask.CompletedTask;
        }
    }

    private async Task SearchAsync(ApiCall<SearchParameters> call, ICoreReadModel model)
    {
        var context = call.Context;
        if (ApiClients.Of(context).IsCore)
        {
            refused("search_by_core");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "only operators may search");
            return;
        }

        if (await ArchiveAsync(context) is not { } archive) return;
        if (SearchQuery.Read(call.Request, call.Scope, out var mistake) is not { } parsed)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, mistake);
            return;
        }

        if (await IntelModule.BindAsync(parsed, call, model) is not { } question) return;

        // Searches check it again. But who asks for too much should not have to wait for a turn first.
        if (archive.Range is var range && !range.Has(question))
        {
            await ConflictAsync(context, new(range));
            return;
        }

        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.SearchTimeout);
        if (await RunAsync(context, archive, question, cancel.Token) is { } answer)
        {
            void Write(Utf8JsonWriter json) => json.WriteRawValue(answer.WrittenSpan, skipInputValidation: true);
            await desk.AnswerAsync(context, Write, context.RequestAborted);
        }
    }

    /// <summary>Runs a search when it is its turn. Returns null after an error, which the client has got.</summary>
    private async Task<ArrayBufferWriter<byte>?> RunAsync(
        HttpContext context, EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        var (client, user) = (ApiClients.Of(context).Name, (string?)context.Request.Headers[ApiEndpoint.UserHeader]);
        try
        {
            return await _scheduler.RunAsync(client, user, turn => Search(archive, question with { Turn = turn }, cancel), cancel);
        }
        catch (MissingRangeException deleted)
        {
            await ConflictAsync(context, deleted);
        }
        catch (SearchException wrong)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, wrong.Message);
        }
        catch (MemberException absent)
        {
            refused("search_failed");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, absent.Message);
        }
        catch (IOException damaged)
        {
            refused("search_failed");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status500InternalServerError, damaged.Message);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            refused("search_too_long");
            var text = string.Create(CultureInfo.InvariantCulture, $"the search took longer than {limits.SearchTimeout.TotalSeconds} s");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status422UnprocessableEntity, text);
        }

        return null;
    }

    private static Task ConflictAsync(HttpContext context, MissingRangeException missing) =>
        ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, missing.Message);

    private ArrayBufferWriter<byte> Search(EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        var answer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(answer, ApiAnswers.Readable);
        archive.Search(json, question, () => json.BytesCommitted + json.BytesPending >= limits.AnswerBytesMax, cancel);
        return answer;
    }

    private async Task<EventArchive?> ArchiveAsync(HttpContext context)
    {
        if (find?.Invoke() is { } archive) return archive;
        // Clients must know the difference: an archive that is not open may have events that the others lack.
        if (find is null) await ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "this replica has no archive");
        else await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, "the archive of this replica is not open");
        return null;
    }
}
