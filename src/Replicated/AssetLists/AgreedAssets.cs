using System.Buffers;
using System.Text;
using Massif.Analysis;
using Massif.Cep;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Replicated.AssetLists;

/// <summary>The assets, zones and trust relationships of the domain.</summary>
public sealed class AgreedAssets : IOrderedApplication
{
    private byte[] _snapshot = [];

    /// <summary>Gets the assets. A change replaces this object.</summary>
    public Assets Current { get; private set; } = Assets.None;

    /// <summary>Gets the text as it was signed.</summary>
    public AssetsResponse Source { get; private set; } = new(0, "");

    /// <summary>Gets the number of the last change in the history; 0 if there is none.</summary>
    public long Revision => Source.Revision;

    /// <inheritdoc />
    public string Name => "assets";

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
        if (state.IsEmpty) (Source, Current, _snapshot) = (new(0, ""), Assets.None, []);
        else if (ApiJson.TryRead<AssetsResponse>(state) is { } source && AssetReader.ParsePacked(source.Text, new()) is { } assets)
            Replace(source, assets);
        else throw new FormatException("The assets cannot be read.");
    }

    internal void Replace(AssetsResponse source, Assets assets) =>
        (Source, Current, _snapshot) = (source, assets, Encoding.UTF8.GetBytes(ApiJson.Write(source)));
}
