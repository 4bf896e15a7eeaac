using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated.Evidence;
using Massif.Vault.Custody;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

internal sealed class EvidenceModule(LedgerModule ledger) : CoreModule
{
    /// <summary>Gets this core's pieces; null without the feature.</summary>
    public CoreEvidence? Evidence { get; private set; }

    public override IEnumerable<ApiEndpoint> Polls => [EvidenceApi.List, EvidenceApi.Status, EvidenceApi.Risk, EvidenceApi.Get];

    public override void Open(CoreContext core)
    {
        core.Memory.Add("a kept record that is being built or rebuilt", 8, EvidenceLimits.MaxRecordBytes);
        if (!core.Domain.Has(Feature.Evidence)) return;
        core.Resources.Push(Evidence = new(core.Config, core.Model, ledger.Ledger!, core.Logger));
        core.Services.Add(new("evidence", Evidence.RunAsync) { ShowsInHealth = false });
        core.Metrics.Add(Evidence.Metrics);
    }

    public override void Map(ApiRouter api)
    {
        api.MapJson(EvidenceApi.List, async call =>
            await ReadAsync(api, (table, keys) => table.Page(call.Request, keys, call.Scope.Tenant), call.Cancel));
        api.MapJson(EvidenceApi.Status, async call => (await GetTableAsync(api, call.Cancel)).Status(call.Scope.Tenant));
        api.MapJson(EvidenceApi.Get, call => ReadAsync(
            api,
            (table, keys) => table.Find(call.Request.Id, call.Scope.Tenant) is null
                ? null
                : table.Describe(call.Request.Id, keys),
            call.Cancel));
        api.MapJson(EvidenceApi.Risk, async call => (await GetTableAsync(api, call.Cancel)).RiskWithout(call.Request.Without.Split(',')));
        api.Map(EvidenceApi.Piece, call => ServePieceAsync(api, call, needsRead: true));
        api.Map(BackupApi.Piece, call => ServePieceAsync(api, call, needsRead: false));
    }

    private static Task<EvidenceTable> GetTableAsync(ApiRouter api, CancellationToken cancel) =>
        api.Model.QueryAsync(state => state.Evidence?.Table ?? new(), cancel);

    // After a key was replaced, each record costs a proof check, which must not run on the host's thread.
    private static async Task<T> ReadAsync<T>(ApiRouter api, Func<EvidenceTable, CustodyBook, T> read, CancellationToken cancel)
    {
        var (table, custody) = await api.Model.QueryAsync(state => (state.Evidence?.Table ?? new(), state.Custody.Copy()), cancel);
        return read(table, custody);
    }

    private async Task ServePieceAsync(ApiRouter api, ApiCall<RecordRequest> call, bool needsRead)
    {
        var (context, id, table) = (call.Context, call.Request.Id, await GetTableAsync(api, call.Cancel));
        var client = ApiClients.Of(context);
        var reader = client.Signer + (context.Request.Headers.TryGetValue(ApiEndpoint.UserHeader, out var user) ? $"/{user}" : "");
        var isOfReader = needsRead && !client.IsCore; // The other cores and a backup need the pieces of all tenants.
        var header = (isOfReader ? table.Find(id, call.Scope.Tenant) : table.Find(id))?.Info.Header;
        if (isOfReader && header is not null && !table.MayRead(reader, id, TimeProvider.System.GetUtcNow()))
        {
            api.CountRejection("read_limit");
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status403Forbidden, "no read of this record by this client is on record");
            return;
        }

        try
        {
            await api.Responses.AnswerBytesAsync(context, EvidenceApi.Piece.MediaType!, Write, call.Cancel);
        }
        catch (FileNotFoundException missing)
        {
            await ApiAnswers.ErrorAsync(context, StatusCodes.Status404NotFound, missing.Message);
        }

        ValueTask Write(IBufferWriter<byte> body)
        {
            if (header is null || Evidence?.Store.Serve(id, header) is not { IsEmpty: false } piece)
                throw new FileNotFoundException("this core has no intact piece of this record");
            body.Write(piece.Span);
            return ValueTask.CompletedTask;
        }
    }
}
