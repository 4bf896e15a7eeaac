using System.Buffers;
using System.Buffers.Binary;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Mis.Core;

/// <summary>The progress of every incarnation: chained digests of its delivered batches, by which clients compare replicas.</summary>
public sealed class DeliveredBatches : IApplication
{
    private const int EntryLength = 19 + Digest.Length;

    private readonly DomainDescription _domain;
    private readonly Dictionary<StreamIncarnation, IncarnationProgress> _incarnations = [];

    /// <summary>Makes one without state.</summary>
    public DeliveredBatches(DomainDescription domain) => _domain = domain;

    /// <inheritdoc />
    public string Name => "deliveries";

    /// <inheritdoc />
    public byte Version => 1;

    /// <summary>Gets or sets an observer of the delivered batches.</summary>
    internal Action<BatchHeader, ReadOnlyMemory<byte>>? Delivered { get; set; }

    /// <summary>Returns the highest seq delivered of an incarnation; 0 when none is.</summary>
    public ulong Applied(StreamIncarnation incarnation) => _incarnations.TryGetValue(incarnation, out var progress) ? progress.Seq : 0;

    /// <summary>Returns the chained digests behind the last batches of an incarnation, ascending; empty when it is unknown.</summary>
    public IReadOnlyCollection<(ulong Seq, Digest Chain)> RecentChain(StreamIncarnation incarnation) =>
        _incarnations.TryGetValue(incarnation, out var progress) ? progress.Recent : [];

    /// <summary>Returns the name of a stream's incarnation as clients see it.</summary>
    public SourceStream StreamOf(StreamIncarnation incarnation) => StreamNames.Of(_domain, incarnation);

    /// <inheritdoc />
    public void Apply(in BatchHeader header, in Digest digest, ReadOnlyMemory<byte> payload)
    {
        var (incarnation, seq) = (header.Instance.Incarnation, header.Instance.Seq);
        ProgressOf(incarnation).Advance(seq, digest);
        Delivered?.Invoke(header, payload);
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        foreach (var (incarnation, progress) in _incarnations)
        {
            var entry = destination.GetSpan(EntryLength);
            BinaryPrimitives.WriteUInt16LittleEndian(entry, incarnation.Stream.Source);
            entry[2] = (byte)incarnation.Stream.Class;
            BinaryPrimitives.WriteUInt64LittleEndian(entry[3..], incarnation.Number);
            BinaryPrimitives.WriteUInt64LittleEndian(entry[11..], progress.Seq);
            progress.Chain.Write(entry[19..]);
            destination.Advance(EntryLength);
        }
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        _incarnations.Clear();
        for (; !state.IsEmpty; state = state[EntryLength..])
        {
            var stream = new StreamId(BinaryPrimitives.ReadUInt16LittleEndian(state), (StreamClass)state[2]);
            var incarnation = new StreamIncarnation(stream, BinaryPrimitives.ReadUInt64LittleEndian(state[3..]));
            _incarnations.Add(incarnation, new(BinaryPrimitives.ReadUInt64LittleEndian(state[11..]), Digest.Read(state[19..])));
        }
    }

    /// <inheritdoc />
    /// <remarks>Empty: seq and chain stand in every checkpoint.</remarks>
    public void Checkpoint(StreamIncarnation incarnation, IBufferWriter<byte> destination)
    {
    }

    /// <inheritdoc />
    public bool TryJump(StreamIncarnation incarnation, ulong seq, in Digest chain, ReadOnlySpan<byte> state)
    {
        if (!state.IsEmpty) return false;
        ProgressOf(incarnation).Jump(seq, chain);
        return true;
    }

    /// <inheritdoc />
    public void Begin(StreamIncarnation incarnation, ulong seq, in Digest chain) => ProgressOf(incarnation).Jump(seq, chain);

    private IncarnationProgress ProgressOf(StreamIncarnation incarnation)
    {
        if (!_incarnations.TryGetValue(incarnation, out var progress)) _incarnations.Add(incarnation, progress = new());
        return progress;
    }
}
