using System.Buffers;
using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

internal sealed class ScanModule : CoreModule
{
    public override IEnumerable<ApiEndpoint> Polls => [ScanApi.Summary, ScanApi.Records];

    public override void Map(ApiRouter api)
    {
        api.MapQuery(ScanApi.Summary, (state, _) => new ScansResponse(state.Scans.Revision, state.Scans.Table.Bytes));
        api.MapJson(ScanApi.Records, async call =>
        {
            var (version, records) =
                await call.Model.QueryAsync(state => Tuple.Create(state.Scans.Revision, state.Scans.Table.Records), call.Cancel);
            if (version != call.Request.Version) return null;
            var (page, next) = (new ArrayBufferWriter<byte>(), call.Request.From);
            while (next < records.Count && page.WrittenCount < ScanEdit.RecordBytesMax) page.Write(records[next++].Bytes.Span);
            return new ScanPage(Convert.ToBase64String(page.WrittenSpan), next < records.Count ? next : null);
        });
    }
}
