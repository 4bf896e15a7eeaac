using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated;

namespace Massif.Mis.Core;

/// <summary>Passes the promises of idle edges to the total order, and requests a cut if a batch waits for nothing else.</summary>
internal sealed class PromiseProtocol(IKernel kernel, TotalOrder order, ReplicatedState state) : IProtocol
{
    private readonly VerdictCounters _verdicts = kernel.VerdictsOn("idle_promise");
    private ulong? _checkedHeight; // Null if a promise has arrived since the last check.

    public string Name => "idle promises";

    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.IdlePromise];

    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash || PromiseBody.Read(envelope.Body) is not { } body) return false;
        var isEdge = kernel.Parts.Domain[envelope.Source].Role == NodeRole.Edge;
        var stream = new StreamIncarnation(new(envelope.Source.Value, StreamClass.Bulk), body.Incarnation);
        _verdicts.Count(isEdge ? order.Promises.Add(stream, body.LastSeq, body.Time, body.IsPaired, now.Now) : Verdict.NotEntitled);
        _checkedHeight = null;
        return true;
    }

    public void EndTurn(in ClockReading now)
    {
        // Batches that are not ordered yet cause a cut anyway, and its reports carry the promises.
        if (order.HasWork || _checkedHeight == order.Agreed.Height) return;
        _checkedHeight = order.Agreed.Height;
        var promises = order.Promises.InEffect(order.Agreed.OrderedOf, now.Now);
        if (state.Correlation.WouldRelease(promises) || state.Get<AgreedTenants>().WouldRelease(promises)) order.RequestCut(now.Now);
    }
}
