using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Replicated.Signing;

/// <summary>The threshold key that signs exports. Earlier keys are only in the ledger.</summary>
public sealed class AgreedSigning : IOrderedApplication
{
    private byte[] _snapshot = [];

    /// <summary>Gets the key. A change replaces this object.</summary>
    public SigningResponse Current { get; private set; } = new(0, 0, null);

    /// <inheritdoc />
    public string Name => "signing";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <inheritdoc />
    public void BeginCut(long time)
    {
    }

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination) => destination.Write(_snapshot);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        if (state.IsEmpty) (Current, _snapshot) = (new(0, 0, null), []);
        else Replace(ApiJson.TryRead<SigningResponse>(state) ?? throw new FormatException("The signing key cannot be read."));
    }

    internal void Replace(SigningResponse key) => (Current, _snapshot) = (key, Encoding.UTF8.GetBytes(ApiJson.Write(key)));
}
