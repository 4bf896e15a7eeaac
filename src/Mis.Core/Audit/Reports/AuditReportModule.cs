using System.Buffers;
using System.Text.Json;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Ledgers;
using Massif.Query.Results;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Serves <see cref="AuditReportApi"/>. A requester supplies no figure, only the period and what the cores have signed.</summary>
internal sealed class AuditReportModule(LedgerModule ledger, SearchModule search) : CoreModule
{
    private NodeConfig? _config;

    private CoreLedger? Ledger => _config?.Domain.Has(Feature.AuditReports) == true ? ledger.Ledger : null;

    public override void Open(CoreContext core) => _config = core.Config;

    public override void Map(ApiRouter api)
    {
        api.Map(AuditReportApi.Storage, call => Ledger is null ? RefuseAsync(call.Context) : StateAsync(api, call));
        api.Map(AuditReportApi.Report, call => Ledger is { } copy ? ReportAsync(api, call, copy) : RefuseAsync(call.Context));
    }

    private static Task RefuseAsync(HttpContext context) =>
        ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, AuditReportApi.NeedsUpgrade);

    private static string? FindError(AuditReportRequest request) =>
        Math.Abs(request.Now - TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds()) > CoreStorage.MaxAge.TotalMilliseconds
            ? "the client's clock differs from this core's by more than five minutes"
            : request.Since >= request.Until || request.Until > request.Now ? "the period must end after its start, and not in the future"
            : request.Since < 0 ? "the period must not begin before 1970"
            : request.Size == 0 ? "size must be that of a checkpoint"
            : null;

    private async Task StateAsync(ApiRouter api, ApiCall<Empty> call)
    {
        var storage = new CoreStorage(_config!.Self.Id, call.Scope.Tenant.Name, TimeProvider.System.GetUtcNow(), []);
        try
        {
            if (search.Losses is { } reporter)
            {
                var archive = search.ArchiveOf(call.Scope.Tenant) ?? throw new IOException("the archive of this replica is not open");
                var losses = await reporter.ListOwnAsync(call.Scope.Tenant, call.Cancel);
                storage = storage with
                {
                    Channels = CoreStorage.ChannelsOf(archive),
                    Expired = $"{archive.Range.Expired}",
                    LastEviction = archive.Usage.LastEviction,
                    Losses = losses.Losses,
                    HasMoreLosses = losses.HasMore,
                };
            }
        }
        catch (IOException failure)
        {
            await ApiAnswers.ErrorAsync(call.Context, StatusCodes.Status503ServiceUnavailable, failure.Message);
            return;
        }

        await api.SendJsonAsync(call.Context, storage.Sign(_config.Domain, _config.Keys.Signature), call.Cancel);
    }

    private async Task ReportAsync(ApiRouter api, ApiCall<AuditReportRequest> call, CoreLedger copy)
    {
        var (context, request, tenant, domain) = (call.Context, call.Request, call.Scope.Tenant, copy.Domain);
        if (ApiClients.Of(context).IsCore)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "only operators may request a report");
            return;
        }

        if (FindError(request) is { } error)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status400BadRequest, error);
            return;
        }

        if (await new SearchRoutes(api, null).RunAsync(context, call.Scope, Run, isSlice: true) is { } answer)
        {
            void Write(Utf8JsonWriter json) => json.WriteRawValue(answer.WrittenSpan, skipInputValidation: true);
            await api.Responses.AnswerAsync(context, Write, context.RequestAborted);
        }

        // The search reads the body and the state, so that the limit on searches also bounds their memory.
        ArrayBufferWriter<byte> Run(ISearchTurn turn, CancellationToken cancel)
        {
            turn.Release();
            var maxBytes = domain.Replicas.Count * (AuditReportApi.MaxStatementLength + 2);
            var body = RequestBody.TryReadAsync(context, maxBytes, cancel).GetAwaiter().GetResult() ?? default;
            var now = DateTimeOffset.FromUnixTimeMilliseconds(request.Now);
            var storage = CoreStorage.Verify(ApiJson.TryRead<List<SignedStorage?>>(body.Span) ?? [], domain, tenant.Name, now);
            // With fewer, a requester and one faulty core could choose the figures.
            if (storage.Count <= 2 * domain.Quorums.Faults)
                throw new SearchException("the request lacks recent statements of 2f + 1 cores");
            var state = AgreedFacts.ReadAsync(api.Model, tenant, cancel).GetAwaiter().GetResult();
            var (since, until) =
                (DateTimeOffset.FromUnixTimeMilliseconds(request.Since), DateTimeOffset.FromUnixTimeMilliseconds(request.Until));
            var run = new AuditReportRun(new(domain, tenant, since, until, storage), copy, turn, cancel);
            var bytes = new ArrayBufferWriter<byte>();
            using var json = new Utf8JsonWriter(bytes, ApiAnswers.Readable);
            JsonSerializer.Serialize(json, run.Create(request.Size, now, state, search.ArchiveOf(tenant)), ApiJson.Options);
            return bytes;
        }
    }
}
