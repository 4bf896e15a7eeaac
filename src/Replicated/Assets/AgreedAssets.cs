using System.Buffers;
using Massif.Analysis;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated;

/// <summary>The assets, zones and trust relationships of the domain.</summary>
public sealed class AgreedAssets(DomainDescription domain) : StoredState("assets", Format, domain.FeatureLevel), IOrderedApplication
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api).With<AssetsResponse>("revision text");

    /// <summary>Gets the assets. A change replaces this object.</summary>
    public Assets Current { get; private set; } = Assets.None;

    /// <summary>Gets the text as it was signed.</summary>
    public AssetsResponse Source { get; private set; } = new(0, "");

    /// <summary>Gets the number of the last change in the history; 0 if there is none.</summary>
    public long Revision => Source.Revision;

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination) => destination.Write(Revision == 0 ? [] : Json.ToCachedBytes(Source));

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        var source = state.IsEmpty ? new(0, "") : json.ReadCached<AssetsResponse>(state);
        var assets = state.IsEmpty ? Assets.None : AssetReader.ParsePacked(source.Text, new());
        Replace(source, assets ?? throw new FormatException("This version cannot read the assets."));
    }

    internal void Replace(AssetsResponse source, Assets assets) => (Source, Current) = (source, assets);
}
