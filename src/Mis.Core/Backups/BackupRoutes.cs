using System.Text;
using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Ledgers;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Serves <see cref="BackupApi"/>. Everything that is uploaded is verified against the replicated state.</summary>
internal sealed class BackupRoutes(ApiRouter api, CoreBackup? host, CoreLedger? ledger, LastBackupFile? last, LastBackupFile? incomplete)
{
    private const int MaxShareBytes = 4 * 1024;

    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    private int _transfers;

    private CoreBackup Host => host!;

    public void Map()
    {
        Map(BackupApi.Snapshot, async (call, cancel) =>
            await api.SendJsonAsync(call.Context, await Host.Snapshots.TakeAsync((ulong)call.Request.Height, cancel), cancel));
        Map(BackupApi.State, (call, _) => AloneAsync(() =>
            SendAsync(call.Context, Host.Snapshots.Find(call.Request.Sha256) ?? throw new InvalidDataException("no such snapshot"))));
        Map(BackupApi.Marks, (call, _) => AloneAsync(() => SendAsync(
            call.Context, Host.Snapshots.FindMarks(call.Request.Sha256)?.ToBytes() ?? throw new InvalidDataException("no such snapshot"))));
        Map(BackupApi.Share, async (call, cancel) => await SendAsync(
            call.Context, await Host.TransferShareAsync(new(IsImport: false, call.Request.ReaderKey, call.Request.Signature), cancel)));
        Map(BackupApi.Completed, (call, cancel) => Task.Run(
            () => (call.Request.Gaps is null ? last : incomplete)!.Record(TimeSpan.FromSeconds(call.Request.Age)), cancel));
        api.MapJson(BackupApi.Transfer, call => Task.FromResult(host?.Mailbox?.Peek(ApiClients.Of(call.Context).Name)));
        Map(BackupApi.Reply, async (call, cancel) =>
        {
            var response = await RequestBody.ReadAsync(call.Context, MaxShareBytes, cancel);
            if (Host.Mailbox?.Reply(ApiClients.Of(call.Context).Name, call.Request.Signature, response.ToArray()) != true)
                throw new InvalidDataException("no such request waits for this client");
        });
        MapUpload(BackupApi.RestoreChain, (_, body, cancel) => Host.AdoptAsync(DescriptionsIn(body.Span), cancel));
        MapUpload(BackupApi.RestoreState, (_, body, cancel) => Host.BeginAsync(body, cancel), RestartRequest.BytesMax);
        MapUpload(BackupApi.RestoreMarks, (_, body, cancel) => Host.ImportMarksAsync(body, cancel));
        MapUpload(BackupApi.RestoreTiles, (_, body, cancel) => ledger!.Scrubber.BeginImport().AddTilesAsync(body, cancel));
        MapUpload(BackupApi.RestoreBodies, (_, body, cancel) => ledger!.Scrubber.BeginImport().AddBodiesAsync(body, cancel));
        MapUpload(BackupApi.RestoreEvents, AddEventsAsync);
        MapUpload(BackupApi.RestoreErased, WithholdAsync);
        MapUpload(BackupApi.RestoreRecord, (call, body, cancel) => Host.AddRecordAsync(call.Request.Id, body, cancel));
        MapUpload(BackupApi.RestoreShare, (_, body, cancel) => Host.TransferShareAsync(ImportIn(body.Span), cancel), MaxShareBytes);
    }

    private static List<SignedText> DescriptionsIn(ReadOnlySpan<byte> body) =>
    [
        .. (ApiJson.TryRead<ChainResponse>(body) ?? throw Malformed()).Descriptions.Take(ChainPage.CountMax)
            .Select(text => SignedText.TryParse(text, out var signed) ? signed : throw Malformed()),
    ];

    private static ShareTransfer ImportIn(ReadOnlySpan<byte> body) =>
        ApiJson.TryRead<ShareTransfer>(body) is { IsImport: true } transfer ? transfer : throw Malformed();

    private static InvalidDataException Malformed() => new("the body is malformed");

    private async Task AddEventsAsync(ApiCall<CopyRequest> call, ReadOnlyMemory<byte> body, CancellationToken cancel)
    {
        var healing = ledger!.Healing ?? throw new FileNotFoundException("this core has no archive");
        if (!call.Scope.Tenant.IsDefault)
            healing = ledger.Archives?.Find(call.Scope.Tenant.Number)?.Healing ?? throw new IOException("its archive is not open");
        var span = CopySource.SpanOf(call.Request);
        var copy = ArchiveCopy.Read(body, span) ?? throw Malformed();
        await api.SendJsonAsync(call.Context, await healing.Uploads.AddAsync(span with { First = copy.First }, copy, cancel), cancel);
    }

    private async Task WithholdAsync(ApiCall<Empty> call, ReadOnlyMemory<byte> body, CancellationToken cancel)
    {
        var erasure = EventErasure.Parse(Encoding.UTF8.GetString(body.Span), new()) ?? throw Malformed();
        if (ledger!.Archives is null) throw new FileNotFoundException("this core has no archive");
        var (epoch, position) = await call.Model.GetFeedRestartAsync(cancel);
        if (epoch != ledger.Domain.Epoch || erasure.Batches.Any(batch => batch.Position > position))
            throw new InvalidDataException("only a restore can hide events, and only those from before it");
        var archive = ledger.ArchiveOf(call.Scope.Tenant.Name) ?? throw new IOException("its archive is not open");
        var events = erasure.Batches.SelectMany(batch => batch.Indexes, (batch, index) => (batch.Position, (int)index));
        archive.Erasures.Withhold(ErasedSet.Of(events));
    }

    private async Task SendAsync(HttpContext context, ReadOnlyMemory<byte> bytes)
    {
        (context.Response.ContentType, context.Response.ContentLength) = (BackupApi.State.MediaType, bytes.Length);
        await SlowClient.WriteAsync(context.Response, bytes, api.Limits.ReadTimeout);
    }

    // One large body at a time bounds the memory.
    private async Task AloneAsync(Func<Task> transfer)
    {
        if (Interlocked.Exchange(ref _transfers, 1) == 1) throw new IOException("another transfer is in progress; try again");
        try
        {
            await transfer();
        }
        finally
        {
            Volatile.Write(ref _transfers, 0);
        }
    }

    private void MapUpload<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint,
        Func<ApiCall<TRequest>, ReadOnlyMemory<byte>, CancellationToken, Task> add,
        int maxBytes = BackupApi.MaxUploadBytes)
        where TRequest : class
        where TResponse : class =>
        Map(endpoint, (call, cancel) => AloneAsync(async () =>
            await add(call, await RequestBody.ReadAsync(call.Context, maxBytes, cancel), cancel)));

    private void Map<TRequest, TResponse>(
        ApiEndpoint<TRequest, TResponse> endpoint, Func<ApiCall<TRequest>, CancellationToken, Task> handle)
        where TRequest : class
        where TResponse : class => api.Map(endpoint, async call =>
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(call.Context.RequestAborted);
            timeout.CancelAfter(Longest);
            try
            {
                if (host is null) throw new FileNotFoundException(LedgerApi.NeedsUpgrade);
                if (endpoint.MediaType is null) call.Context.Response.StatusCode = StatusCodes.Status202Accepted;
                await handle(call, timeout.Token);
            }
            catch (Exception failure) when (failure is IOException or InvalidDataException && !call.Context.Response.HasStarted)
            {
                api.CountRejection("backup");
                var status = failure switch
                {
                    BadHttpRequestException tooLarge => tooLarge.StatusCode,
                    FileNotFoundException => StatusCodes.Status404NotFound,
                    InvalidDataException => StatusCodes.Status409Conflict,
                    _ => StatusCodes.Status503ServiceUnavailable,
                };
                await ApiAnswers.ErrorAsync(call.Context, status, failure.Message);
            }
        });
}
