using System.Buffers;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Replicated.Evidence;
using Massif.Vault.Custody;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Returns a core's piece of a record; empty if it has none.</summary>
public delegate ReadOnlyMemory<byte> PieceReader(string id, RecordHeader header);

/// <summary>Serves resilient storage.</summary>
internal sealed class EvidenceRoutes(ApiRouter api, PieceReader? pieces)
{
    public void Map()
    {
        api.MapJson(EvidenceApi.List, async call => await ReadAsync((table, custody) => table.Page(call.Request, custody), call.Cancel));
        api.MapJson(EvidenceApi.Status, async call => (await GetTableAsync(call.Cancel)).Status());
        api.MapJson(EvidenceApi.Get, call => ReadAsync((table, custody) => table.Describe(call.Request.Id, custody), call.Cancel));
        api.MapJson(EvidenceApi.Risk, async call => (await GetTableAsync(call.Cancel)).RiskWithout(call.Request.Without.Split(',')));
        api.Map(EvidenceApi.Piece, call => ServePieceAsync(call, needsRead: true));
        api.Map(BackupApi.Piece, call => ServePieceAsync(call, needsRead: false));
    }

    private Task<EvidenceTable> GetTableAsync(CancellationToken cancel) =>
        api.Model.QueryAsync(state => state.Evidence?.Table ?? new(), cancel);

    // After a key was replaced, each record costs a proof check, which must not run on the host's thread.
    private async Task<T> ReadAsync<T>(Func<EvidenceTable, CustodyBook, T> read, CancellationToken cancel)
    {
        var (table, custody) = await api.Model.QueryAsync(state => (state.Evidence?.Table ?? new(), state.Custody.Copy()), cancel);
        return read(table, custody);
    }

    private async Task ServePieceAsync(ApiCall<RecordRequest> call, bool needsRead)
    {
        var (context, id, table) = (call.Context, call.Request.Id, await GetTableAsync(call.Cancel));
        var client = ApiClients.Of(context);
        var reader = client.Operator + (context.Request.Headers.TryGetValue(ApiEndpoint.UserHeader, out var user) ? $"/{user}" : "");
        var header = table.Find(id)?.Info.Header;
        if (needsRead && header is not null && !client.IsCore && !table.MayRead(reader, id, TimeProvider.System.GetUtcNow()))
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
            if (header is null || pieces?.Invoke(id, header) is not { IsEmpty: false } piece)
                throw new FileNotFoundException("this core has no intact piece of this record");
            body.Write(piece.Span);
            return ValueTask.CompletedTask;
        }
    }
}
