using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Marks;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Mis.Core.Marks;

/// <summary>Keeps the source marks of edges once their batches are ordered, and returns them to an edge that starts (R20).</summary>
internal sealed class MarkProtocol : IProtocol
{
    // Each write costs the journal's next sync one more file.
    private const int WriteMilliseconds = 250;

    private readonly IKernel _kernel;
    private readonly TotalOrder _order;
    private readonly DepositedMarks _marks;
    private readonly VerdictCounters _verdicts;
    private readonly WaitingDeposits _waiting;
    private readonly Dictionary<NodeIndex, Instant> _nextResponse = [];
    private ulong? _checkedHeight; // Null if a deposit has arrived since the last check.
    private Instant _nextWrite;
    private uint _path;

    /// <summary>Opens the log, or continues with that of the previous epoch, whose last records may not be durable yet.</summary>
    public MarkProtocol(IKernel kernel, TotalOrder order, MarkProtocol? ended)
    {
        (_kernel, _order) = (kernel, order);
        _marks = ended?._marks ?? new(kernel.Parts.Disk, kernel.Parts.Domain);
        _marks.ChangeDomain(kernel.Parts.Domain);
        _waiting = new(_marks);
        _verdicts = kernel.VerdictsOn("source_marks");
    }

    public string Name => "source marks";

    public IReadOnlyCollection<EnvelopeContent> Contents => [EnvelopeContent.MarkDeposit, EnvelopeContent.MarkRequest];

    public Instant? NextDeadline => _marks.HasUnwritten ? _nextWrite : null;

    public bool OnEnvelope(in Envelope envelope, ReadOnlyMemory<byte> frame, in ClockReading now)
    {
        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;
        if (_kernel.Parts.Domain[envelope.Source].Role != NodeRole.Edge) _verdicts.Count(Verdict.NotEntitled);
        else if (envelope.Content == EnvelopeContent.MarkDeposit) _verdicts.Count(OnDeposit(envelope.Source, envelope.Body));
        else _verdicts.Count(OnRequest(envelope.Source, envelope.Body, now.Now));
        return true;
    }

    public void EndTurn(in ClockReading now)
    {
        if (!_waiting.IsEmpty && _checkedHeight != _order.Agreed.Height) _waiting.KeepOrdered(_order.Agreed.OrderedOf);
        _checkedHeight = _order.Agreed.Height;
        if (!_marks.HasUnwritten || now.Now < _nextWrite) return;
        _marks.Write();
        _nextWrite = now.Now.PlusMilliseconds(WriteMilliseconds);
    }

    public void AddTo(MemoryBound bound) =>
        bound.Add("source marks of edges, with those that wait", 2L * DepositedMarks.MarksMax, MarkTable.BytesPerMark);

    private Verdict OnDeposit(NodeIndex edge, ReadOnlySpan<byte> body)
    {
        if (MarkDeposit.Read(body) is not { } deposit) return Verdict.NotEntitled;
        _checkedHeight = null;
        return _waiting.Add(edge.Value, deposit) ? Verdict.Accepted : Verdict.Early;
    }

    private Verdict OnRequest(NodeIndex edge, ReadOnlySpan<byte> body, Instant now)
    {
        if (MarkRequest.Read(body) is not { } request) return Verdict.NotEntitled;
        if ((request.Answered & (1UL << _kernel.Self.Index)) != 0) return Verdict.Duplicate;
        if (_nextResponse.TryGetValue(edge, out var next) && now < next) return Verdict.Early;
        _nextResponse[edge] = now.PlusMilliseconds(MarkRequest.RepeatMilliseconds / 2);
        foreach (var streamClass in Enum.GetValues<StreamClass>())
        {
            var response = new MarkResponse(request.Nonce, streamClass, _marks.Of(new(edge.Value, streamClass)));
            _kernel.SendToEdge(edge, EnvelopeContent.MarkResponse, response.ToBytes(), _path);
        }

        _path++;
        return Verdict.Accepted;
    }
}
