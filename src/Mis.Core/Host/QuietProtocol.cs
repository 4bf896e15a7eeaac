using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Core;

/// <summary>Tells the edges what the rules can match and which watermark is needed, while any of them holds events or needs one.</summary>
/// <param name="kernel">The kernel.</param>
/// <param name="order">The total order.</param>
/// <param name="outlines">What the rules can match, for each edge.</param>
internal sealed class QuietProtocol(IKernel kernel, TotalOrder order, EdgeOutlines outlines) : IProtocol
{
    private const int RepeatMs = 400;
    private const long SkewNanoseconds = 1_000_000_000;

    private readonly VerdictCounters _verdicts = kernel.VerdictsOn("quiet_request");
    private readonly Dictionary<NodeIndex, Instant> _nextOutline = [];
    private long _watermark;
    private (long Outlines, long Watermark) _sent;
    private Instant? _activeUntil, _nextRepeat;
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
        order.MayUseSkippedCuts = now.Now < _activeUntil && now.WallNanoseconds < _watermark + SkewNanoseconds;
        if (!(now.Now < _activeUntil) || !outlines.TryUpdate() || (outlines.Version, _watermark) == _sent) return;
        _sent = (outlines.Version, _watermark);
        _nextRepeat = now.Now.PlusMilliseconds(RepeatMs);
        foreach (var edge in kernel.Parts.Domain.Edges) Send(edge.Index, new(outlines.Of(edge, isRequested: false).Digest, _watermark));
        _path++;
    }

    private Verdict Take(NodeIndex edge, in QuietRequest request, in ClockReading now)
    {
        if (kernel.Parts.Domain[edge].Role != NodeRole.Edge) return Verdict.NotEntitled;
        if (!outlines.TryUpdate()) return Verdict.Early;

        // Only times near this clock count, so a faulty edge causes neither a flood of notices nor a lasting effect.
        var watermark = Math.Min(Math.Max(_watermark, request.Watermark), now.WallNanoseconds + SkewNanoseconds);
        if (watermark > now.WallNanoseconds - SkewNanoseconds) _watermark = QuietRequest.RoundUp(watermark);
        if (request.WantsToHold || PromiseBody.IsUsedIn(kernel.Parts.Domain))
            _activeUntil = now.Now.PlusMilliseconds(2 * QuietNotice.LifetimeMilliseconds);
        if (request.WantsToHold && now.Now >= _nextRepeat) _sent = default;

        var outline = outlines.Of(kernel.Parts.Domain[edge], isRequested: true);
        if (request.Known == outline.Digest) return Verdict.Accepted;
        if (_nextOutline.TryGetValue(edge, out var next) && now.Now < next) return Verdict.Duplicate;
        _nextOutline[edge] = now.Now.PlusMilliseconds(RepeatMs);
        Send(edge, new(outline.Digest, _watermark, outline.Bytes));
        return Verdict.Accepted;
    }

    private void Send(NodeIndex edge, QuietNotice notice) => kernel.SendToEdge(edge, EnvelopeContent.QuietNotice, notice.ToBytes(), _path);
}
