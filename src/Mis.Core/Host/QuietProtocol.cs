using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Core;

/// <summary>Tells all edges which watermark one of them needs (H4).</summary>
/// <param name="kernel">The kernel.</param>
/// <param name="order">The total order.</param>
internal sealed class QuietProtocol(IKernel kernel, TotalOrder order) : IProtocol
{
    private const long SkewNanoseconds = 1_000_000_000;

    private readonly VerdictCounters _verdicts = kernel.VerdictsOn("quiet_request");
    private long _watermark, _sent;
    private uint _path = kernel.Self.Index;

    public string Name => "quiet edges";

    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.QuietRequest];

    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash || QuietRequest.Read(envelope.Body) is not { } request) return false;
        _verdicts.Count(Take(envelope.Source, request, now));
        return true;
    }

    public void EndTurn(in ClockReading now)
    {
        order.MayUseSkippedCuts = now.WallNanoseconds < _watermark + SkewNanoseconds;
        if (_watermark == _sent) return;
        _sent = _watermark;
        var notice = new QuietNotice(Digest: default, _watermark).ToBytes();
        foreach (var edge in kernel.Parts.Domain.Edges) kernel.SendToEdge(edge.Index, EnvelopeContent.QuietNotice, notice, _path);
        _path++;
    }

    private Verdict Take(NodeIndex edge, in QuietRequest request, in ClockReading now)
    {
        var domain = kernel.Parts.Domain;
        if (domain[edge].Role != NodeRole.Edge || !PromiseBody.IsUsedIn(domain)) return Verdict.NotEntitled;

        // Only times near this clock count, so a faulty edge causes neither a flood of notices nor a lasting effect.
        var watermark = Math.Min(Math.Max(_watermark, request.Watermark), now.WallNanoseconds + SkewNanoseconds);
        if (watermark > now.WallNanoseconds - SkewNanoseconds) _watermark = QuietRequest.RoundUp(watermark);
        return Verdict.Accepted;
    }
}
