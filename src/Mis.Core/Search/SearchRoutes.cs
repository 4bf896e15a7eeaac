using System.Buffers;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Members;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;
using Massif.Query.Results;
using Massif.Query.Stages;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Answers searches in the archive of this replica.</summary>
/// <remarks>The function returns null while the archive is not open, and is null for a replica without one.</remarks>
internal sealed class SearchRoutes(ApiRouter api, Func<DomainTenant, EventArchive?>? find)
{
    private const int OpenAttempts = 40;

    private static readonly TimeSpan OpenPause = TimeSpan.FromMilliseconds(50);
    private static readonly byte[] Heartbeat = [(byte)'\n'];

    /// <summary>Gets the function that returns how many write-offs the domain has decided.</summary>
    public Func<long> WriteOffVersion { get; init; } = static () => 0;

    private bool HasEventTimes => api.Trust.Has(Feature.EventTimes);

    public void Map()
    {
        api.Map(SearchApi.Archive, call => RangeAsync(call.Context, call.Request, call.Scope));
        api.Map(SearchApi.Search, call => RefuseBelowFloor(call.Context) ?? SearchAsync(call, isMerge: false));
        api.Map(SearchApi.Merge, call => RefuseBelowFloor(call.Context) ?? SearchAsync(call, isMerge: true));
        api.Map(SearchApi.Copy, CopyAsync);

        Task? RefuseBelowFloor(HttpContext context) => FeatureLevels.FloorError(api.Trust.FeatureLevel) is { } error
            ? ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, error, FeatureLevels.UpgradeRequired)
            : null;
    }

    private async Task RangeAsync(HttpContext context, ArchiveRequest request, ReadScope scope)
    {
        if (await ArchiveAsync(context, scope) is not { View: { Range: var range, SingleCoreUntil: var single } } archive) return;
        var channels = range.Channels.Count > 0 ? range.Channels : null;
        var evicted = archive.Evicted is { Count: > 0 } positions ? positions : null;
        var response = new ArchiveResponse(
            range.First, range.Last, range.Events, range.Bytes, channels, single > 0 ? single : null, evicted);
        if (!range.Expired.IsEmpty) response = response with { Expired = $"{range.Expired}" };
        if (WriteOffVersion() > 0) response = response with { HasWriteOffs = true };
        if (request.Include is not null && !scope.IsRestricted && archive.Erasures.Withheld is { IsEmpty: false } withheld)
            response = response with { Withheld = withheld.ToText() };
        if (request.Shares is { } shares)
        {
            // The search itself rejects an invalid time.
            if (!Rfc3339.TryParse(request.Since ?? "", out var since)) since = long.MinValue;
            if (!Rfc3339.TryParse(request.Until ?? "", out var until)) until = long.MaxValue;
            var first = range.Channels.Values.Append(range.First).Min();
            var extents = archive.View.Extents(first, range.Last, since, until, SearchQuery.ClockOf(request.Clock, HasEventTimes));
            var (events, cuts) = SliceCuts.Of(extents, shares);
            response = response with { Cuts = new(events, cuts, true) };
        }

        await api.SendJsonAsync(context, response, context.RequestAborted);
    }

    private async Task CopyAsync(ApiCall<CopyRequest> call)
    {
        var (context, span) = (call.Context, CopySource.SpanOf(call.Request));
        if (await ArchiveAsync(context, call.Scope) is not { View: var view } archive) return;
        try
        {
            if (!archive.IsColumnar)
                await FailAsync(StatusCodes.Status404NotFound, Feature.ColumnarArchive.UpgradeMessage("this requires"));
            else if (span.Last > view.Range.Last)
                await FailAsync(StatusCodes.Status503ServiceUnavailable, "the archive has not reached this position");
            else
                await api.Responses.AnswerBytesAsync(context, SearchApi.Copy.MediaType!, Write, call.Cancel);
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

    private async Task SearchAsync(ApiCall<SearchParameters> call, bool isMerge)
    {
        var context = call.Context;
        if (ApiClients.Of(context).IsCore)
        {
            api.CountRejection("search_by_core");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "only operators may search");
            return;
        }

        if (await ArchiveAsync(context, call.Scope) is not { } archive) return;
        var request = call.Request;
        var parsed = SearchQuery.Read(request, call.Scope, HasEventTimes, out var error);
        if (parsed is not null && request.Purpose is not null && !call.Scope.OmitsContent && api.Trust.Has(Feature.ErasedNames))
            parsed = parsed with { ContentMember = ErasureApi.EventField };
        if (isMerge && request.Result != "rows") error = "a merge requires result=rows";
        if (parsed is null || error.Length > 0)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, error);
            return;
        }

        // A merge reads no events, so neither retention nor a change of the lists can fail it.
        if ((isMerge ? parsed : await BindAsync(parsed, call, archive)) is not { } question) return;
        if (await RunAsync(context, call.Scope, Run, isSlice: request.Slice is not null) is { } answer)
        {
            void Write(Utf8JsonWriter json) => json.WriteRawValue(answer.WrittenSpan, skipInputValidation: true);
            await api.Responses.AnswerAsync(context, Write, context.RequestAborted);
        }

        ArrayBufferWriter<byte> Run(ISearchTurn turn, CancellationToken cancel)
        {
            if (isMerge) question = question with { PartialRows = ReadPartialRows(context, turn, cancel) };
            return Search(archive, question with { Turn = turn }, cancel);
        }
    }

    /// <summary>Returns the question with the lists and stages that it reads; null after an error, which the client has got.</summary>
    private static async Task<SearchQuestion?> BindAsync(SearchQuestion parsed, ApiCall<SearchParameters> call, EventArchive archive)
    {
        if (await IntelModule.BindAsync(parsed, call, call.Model) is not { } filtered) return null;
        if (await StageBinder.BindAsync(filtered, call, call.Model) is not { } question) return null;

        // The stages have the whole range, like those of the other slices.
        if (call.Request.Within is { } within) question = question.During(SearchQuery.TimesOf(within)!.Value);

        // Searches check it again. But who asks for too much should not have to wait for a turn first.
        var range = archive.Range;
        if (range.Has(question)) return question;
        await ConflictAsync(call.Context, new(range));
        return null;
    }

    // The search reads it, so that the limit on searches also bounds the memory of bodies.
    private static ReadOnlyMemory<byte> ReadPartialRows(HttpContext context, ISearchTurn turn, CancellationToken cancel)
    {
        turn.Release();
        return RequestBody.TryReadAsync(context, SqlParts.MaxMergeBytes, cancel).GetAwaiter().GetResult()
            ?? throw new SearchException("the body of a merge is incomplete, or exceeds 8 MiB");
    }

    /// <summary>Runs a search when it is its turn. Returns null after an error, which the client has got.</summary>
    public async Task<ArrayBufferWriter<byte>?> RunAsync(
        HttpContext context, ReadScope scope, Func<ISearchTurn, CancellationToken, ArrayBufferWriter<byte>> run, bool isSlice)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        var (cancel, own) = (end.Token, default(ISearchTurn));
        var (client, user) = (ApiClients.Of(context).Share.Name, (string?)context.Request.Headers[ApiEndpoint.UserHeader]);

        // All keys and users of a tenant together get the share of one client. No operator can have this name.
        if (scope.IsConfined) (client, user) = ($"tenant {scope.Tenant.Name}", $"{client} {user}");
        try
        {
            var search = api.Searches.RunAsync(client, user, turn => run(own = turn, cancel), cancel);
            if (isSlice) await KeepAliveAsync(context, search, () => own is not null && api.Searches.BlocksOthers(own), end);
            else end.CancelAfter(api.Limits.SearchTimeout);
            return await search;
        }
        catch (MissingRangeException deleted)
        {
            await ConflictAsync(context, deleted);
        }
        catch (Exception wrong) when (wrong is SearchException or StageException)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, wrong.Message);
        }
        catch (MemberException absent)
        {
            api.CountRejection("search_failed");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, absent.Message);
        }
        catch (IOException damaged)
        {
            api.CountRejection("search_failed");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status500InternalServerError, damaged.Message);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            api.CountRejection("search_too_long");
            var text = FormattableString.Invariant($"the search took longer than {api.Limits.SearchTimeout.TotalSeconds} s");
            if (isSlice) text += ", and other readers were waiting for its slot or memory";
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status422UnprocessableEntity, text);
        }

        return null;
    }

    /// <summary>Sends heartbeats while a search runs. Ends it if the client is gone, or if it keeps other readers waiting.</summary>
    private async Task KeepAliveAsync(HttpContext context, Task search, Func<bool> blocksOthers, CancellationTokenSource end)
    {
        var (limits, age, blocking) = (api.Limits, TimeSpan.Zero, TimeSpan.Zero);
        context.Response.ContentType = "application/json; charset=utf-8";
        try
        {
            while (age < limits.SearchTimeout || blocking <= limits.SearchTimeout / 2)
            {
                await search.WaitAsync(limits.Heartbeat, end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (search.IsCompleted || end.IsCancellationRequested) return;
                await SlowClient.WriteAsync(context.Response, Heartbeat, limits.ReadTimeout);
                (age, blocking) = (age + limits.Heartbeat, blocksOthers() ? blocking + limits.Heartbeat : TimeSpan.Zero);
            }
        }
        finally
        {
            if (!search.IsCompleted) await end.CancelAsync();
        }
    }

    private static Task ConflictAsync(HttpContext context, MissingRangeException missing) =>
        ApiAnswers.ErrorAsync(context, StatusCodes.Status409Conflict, missing.Message);

    private ArrayBufferWriter<byte> Search(EventArchive archive, SearchQuestion question, CancellationToken cancel)
    {
        var answer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(answer, ApiAnswers.Readable);
        archive.Search(json, question, () => json.BytesCommitted + json.BytesPending >= api.Limits.AnswerBytesMax, cancel);
        return answer;
    }

    private async Task<EventArchive?> ArchiveAsync(HttpContext context, ReadScope scope)
    {
        // The archive of a new tenant is opened a moment after its epoch has begun.
        for (var attempt = 0; attempt < OpenAttempts && IsNew(); attempt++) await Task.Delay(OpenPause, context.RequestAborted);
        if (find?.Invoke(scope.Tenant) is { } archive) return archive;
        // Clients must know the difference: an archive that is not open may have events that the others lack.
        if (find is null) await ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, "this replica has no archive");
        else await ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, "the archive of this replica is not open");
        return null;

        bool IsNew() => !scope.Tenant.IsDefault && find?.Invoke(DomainTenant.Default) is not null && find(scope.Tenant) is null;
    }
}
