using System.Buffers.Binary;
using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>Returns whole batches in their binary form, for an archive or an audit.</summary>
/// <remarks>
/// <c>/v1/batches/EDGE/INCARNATION?after=SEQ</c> answers with application/octet-stream. For each batch from SEQ + 1 on, it has the
/// seq (8 bytes), the length of the packed batch and its unpacked length (4 bytes each), and the packed bytes. Numbers are
/// little-endian. The answer ends at the first batch that this replica does not have, because it is not delivered yet or retention
/// has deleted it.
/// </remarks>
internal sealed class BatchExport(CoreApiLimits limits)
{
    private const int HeadBytes = 16;

    /// <summary>Answers one request.</summary>
    public async Task AnswerAsync(ApiCall<BatchesRequest> call)
    {
        var (context, (edge, incarnation, after)) = (call.Context, call.Request);
        var cancel = context.RequestAborted;
        context.Response.ContentType = "application/octet-stream";
        var head = new byte[HeadBytes];
        for (var seq = after + 1; await call.Model.FindBatchAsync(edge, incarnation, seq, cancel) is { } found; seq++)
        {
            var batch = found.Batch.WithoutColumns(); // Clients of this route know only LZ4.
            BinaryPrimitives.WriteUInt64LittleEndian(head, seq);
            BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(8), batch.Bytes.Length);
            BinaryPrimitives.WriteInt32LittleEndian(head.AsSpan(12), batch.UnpackedLength);
            await SlowClient.WriteAsync(context.Response, head, limits.ReadTimeout);
            await SlowClient.WriteAsync(context.Response, batch.Bytes, limits.ReadTimeout); // Waits while the client does not read.
        }
    }
}
