using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Source;

/// <summary>The messages of a <see cref="DeliveredCheck"/>: which batches of an ending incarnation the replicas delivered (R0).</summary>
internal sealed class DeliveredQuery(DeliveredCheck check, Spool spool, InitialBuilder initials, Func<ulong> nextNonce)
{
    private readonly List<NamedBatch> _batches = [];
    private ulong _number;

    public DeliveredCheck Check => check;

    /// <summary>Gets the last seq that came from a backup; 0 for none.</summary>
    /// <remarks>The original machine had those batches, so it has sent no others under their seqs.</remarks>
    public ulong LastRestored { get; init; }

    /// <summary>Returns the body of the query if it must be sent now; else null.</summary>
    public byte[]? Next(StreamIncarnation incarnation, bool isLinked, Instant now)
    {
        var before = check.First;
        var isDue = check.MustAsk(isLinked, now);
        if (_batches.Count == 0 || before != check.First) NameBatches();
        return isDue ? DeliveredBodies.BuildQuestion(incarnation, _number, _batches) : null;
    }

    public void OnResponse(ReplicaId from, ReadOnlySpan<byte> body)
    {
        var response = DeliveredBodies.ReadAnswer(body, out var number);
        if (number != _number || response.Length != _batches.Count) return; // Of another stream, or late.
        var delivered = new List<ulong>();
        for (var i = 0; i < response.Length; i++)
            if (Confirms((DeliveredAnswer)response[i], _batches[i].Seq)) delivered.Add(_batches[i].Seq);
        check.OnAnswer(from, delivered);
    }

    private static Digest DigestOf(ReadOnlyMemory<byte> initial) => Digest.Of(InitialBuilder.Read(initial.Span).HeaderBytes);

    private bool Confirms(DeliveredAnswer answer, ulong seq) =>
        answer == DeliveredAnswer.Yes || (answer == DeliveredAnswer.Forgotten && seq <= LastRestored);

    /// <summary>A batch from before a change of the domain can be known with its old or its new header.</summary>
    private void NameBatches()
    {
        _number = nextNonce();
        _batches.Clear();
        for (var seq = check.First; seq <= check.Last; seq++)
        {
            var initial = spool.Read(seq);
            var (stored, current) = (DigestOf(initial), DigestOf(initials.OfThisEpoch(initial)));
            _batches.Add(new(seq, current));
            if (stored != current) _batches.Add(new(seq, stored));
        }
    }
}
