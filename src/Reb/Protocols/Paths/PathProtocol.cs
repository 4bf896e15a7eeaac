using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Protocols.Paths;

/// <summary>The latest report of an edge about the paths of one stream.</summary>
/// <param name="Edge">The edge.</param>
/// <param name="Report">What it says.</param>
/// <param name="At">When it arrived.</param>
public sealed record ReceivedPaths(NodeIndex Edge, PathReport Report, Instant At);

/// <summary>Accepts the probes of edges, and keeps their latest path reports in memory. Requires feature level 2.</summary>
public sealed class PathProtocol(IKernel kernel) : IProtocol
{
    private const int OutdatedMs = 10_000; // Then any report replaces it, since the clock of an edge can be set back.

    private readonly Dictionary<(NodeIndex Edge, byte Machine, StreamClass Class), ReceivedPaths> _reports = [];

    /// <inheritdoc />
    public string Name => "paths";

    /// <inheritdoc />
    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.PathProbe, EnvelopeContent.PathReport];

    /// <summary>Gets the latest report of each edge, machine and stream. An edge repeats it every five seconds.</summary>
    public IReadOnlyCollection<ReceivedPaths> Reports => _reports.Values;

    /// <inheritdoc />
    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        var domain = kernel.Parts.Domain;
        if (Digest.Of(envelope.Body) != envelope.BodyHash || domain[envelope.Source].Role != NodeRole.Edge) return false;
        if (envelope.Content == EnvelopeContent.PathProbe) return true;
        if (PathReport.Read(envelope.Body, domain) is not { } report) return false;
        var key = (envelope.Source, report.Machine, report.Class);
        if (!_reports.TryGetValue(key, out var known) || report.Time > known.Report.Time || now.Now > known.At.PlusMilliseconds(OutdatedMs))
            _reports[key] = new(envelope.Source, report, now.Now);
        return true;
    }
}
