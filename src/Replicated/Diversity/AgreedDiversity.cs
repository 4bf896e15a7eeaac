using System.Buffers;
using System.Text;
using Massif.Analysis.Diversity;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Custody;

namespace Massif.Replicated.Diversity;

/// <summary>Runs <see cref="DrawBook"/> as an ordered application.</summary>
public sealed class AgreedDiversity(Func<IReadOnlyList<CoreRenewal>> renewals, AgreedCustody custody)
    : DrawBook(renewals, custody.Toss, custody.CoinOf), IOrderedApplication
{
    private (DiversityState State, byte[] Bytes) _snapshot = (DiversityState.None, []);

    /// <inheritdoc />
    public string Name => "diversity";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Current.Version == 0) return;
        if (!ReferenceEquals(_snapshot.State, Current)) _snapshot = (Current, Encoding.UTF8.GetBytes(ApiJson.Write(Current)));
        destination.Write(_snapshot.Bytes);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => Current = state.IsEmpty
        ? DiversityState.None
        : ApiJson.TryRead<DiversityState>(state) ?? throw new FormatException("The image pool cannot be read.");
}
