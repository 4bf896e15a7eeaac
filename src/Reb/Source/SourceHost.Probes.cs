using Massif.Domain;
using Massif.Reb.Overlay;

namespace Massif.Reb.Source;

/// <content>Shows a replica without a direct link that this edge is running (T16).</content>
public sealed partial class SourceHost
{
    private bool IsProbe(in Envelope envelope) =>
        envelope.Content == EnvelopeContent.Probe && _domain.FeatureLevel >= FeatureLevels.Level2 && envelope.Body.Length == sizeof(ulong);

    /// <summary>Echoes the nonce over every path. All streams of an edge see the probe, and the first one responds.</summary>
    private void RespondToProbe(in Envelope probe)
    {
        if (_isCopy || _parts.Beside is not null) return;
        for (var path = 0; path < Paths.Count; path++)
            _sender.Send(EnvelopeContent.ProbeResponse, probe.BodyHash, probe.Body, [probe.Source], path, _output);
    }
}
