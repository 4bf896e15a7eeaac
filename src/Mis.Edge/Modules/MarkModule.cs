using Massif.Domain;
using Massif.Mis.Edge.Marks;
using Massif.Reb.Kernel;
using Massif.Reb.Marks;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Modules;

/// <summary>Deposits the source marks with the cores, and takes them back at a start, so that a restore repeats no line (R20).</summary>
internal sealed class MarkModule(SourceParts parts, EdgeStreams streams) : EdgeModule
{
    private readonly MarkRecall _recall = new(streams.Bulk.Source, parts);
    private readonly List<MarkDepositor> _depositors = []; // In the order of the streams.
    private SourceParts _parts = parts;

    internal override Instant? NextDeadline
    {
        get
        {
            var earliest = _recall.NextDeadline;
            foreach (var depositor in _depositors) earliest = Instant.Earlier(earliest, depositor.NextDeadline);
            return earliest;
        }
    }

    /// <inheritdoc cref="MarkRecall.Await" />
    public void Await(long question, Instant now) => _recall.Await(question, _parts, now);

    /// <inheritdoc cref="MarkRecall.TryTakeAnswered" />
    public bool TryTakeAnswered(out long question) => _recall.TryTakeAnswered(out question);

    internal override void Register(EnvelopeHandlers handlers) =>
        handlers.Add(EnvelopeContent.MarkResponse, OnResponse, Feature.SourceMarks);

    internal override void ChangeDomain(SourceParts parts, Instant now)
    {
        _parts = parts;
        _recall.ChangeDomain(parts, now);
        foreach (var depositor in _depositors) depositor.OnNewCore();
    }

    internal override void OnLinkUp(Instant now)
    {
        _recall.OnLinkUp(now);
        foreach (var depositor in _depositors) depositor.OnNewCore();
    }

    internal override void EndTurn(EdgeReports reports, in ClockReading now)
    {
        if (!_parts.Domain.Has(Feature.SourceMarks)) return;
        if (_recall.EndTurn(now.Now) is { } votes) Adopt(votes);
        while (_depositors.Count < streams.All.Count) _depositors.Add(Follow(streams.All[_depositors.Count]));
        foreach (var depositor in _depositors) depositor.EndTurn(now.Now);
    }

    private static MarkDepositor Follow(EdgeStream stream)
    {
        var depositor = new MarkDepositor(stream.Source);
        stream.MarksPublished = depositor.OnPublished;
        return depositor;
    }

    private void Adopt(MarkVotes votes)
    {
        if (!votes.IsComplete) _parts.Counters.Of("massif_source_marks_unconfirmed_total").Add();
        foreach (var stream in streams.All) stream.Source.AdoptMarks(votes.Count(stream.Source.Incarnation.Stream.Class));
    }

    private void OnResponse(ReplicaId from, ReadOnlySpan<byte> body, in ClockReading now)
    {
        if (MarkResponse.Read(body) is { } response) _recall.OnResponse(from, response);
        else _parts.Counters.Of("massif_frames_refused_total{reason=\"malformed_status\"}").Add();
    }
}
