using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Posts;
using Massif.Vault.Custody;

namespace Massif.Replicated.Custody;

/// <summary>Runs <see cref="CustodyBook"/> as an ordered application.</summary>
public sealed class AgreedCustody(DomainDescription domain) : CustodyBook(domain), IOrderedApplication, IPostHandler
{
    /// <inheritdoc />
    public string Name => "custody";

    /// <inheritdoc />
    public string Topic => CustodyPost.Topic;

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
    public void Decide(SignedText decision, long time)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Stored.Version > 0) Encoding.UTF8.GetBytes(ApiJson.Write(Stored), destination);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => Stored = state.IsEmpty
        ? CustodyState.None
        : ApiJson.TryRead<CustodyState>(state) ?? throw new FormatException("The state of the shared key cannot be read.");
}
