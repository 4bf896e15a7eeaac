using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Intel;

/// <summary>The indicator lists as replicated state.</summary>
/// <param name="domain">The domain.</param>
/// <param name="changed">Receives the lists after each change and restore.</param>
public sealed class AgreedIntel(DomainDescription domain, Action<ImmutableArray<IndicatorList>> changed)
    : StoredState("intel", Format, domain.FeatureLevel), IOrderedApplication
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.PascalCase)
        .With<IntelResponse>("version lists")
        .With<IntelList>("name revision indicators bytes updated updated_by complete expires");

    /// <summary>Gets the current lists.</summary>
    public IntelTable Table
    {
        get;
        internal set
        {
            field = value;
            changed(value.Lists);
        }
    } = IntelTable.Empty;

    /// <inheritdoc />
    /// <remarks>The kernel would copy the whole state to find out whether it is empty.</remarks>
    public override bool IsStoredWhenEmpty => Table.Version > 0;

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (Table.Version == 0) return;
        LengthPrefix.Write(destination, part => Json.Write(part, Table.Summary));
        foreach (var list in Table.All)
            for (var bucket = 0; bucket < IndicatorSet.Buckets; bucket++) destination.Write(list.Entries.RecordsOf(bucket));
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        try
        {
            Table = state.IsEmpty ? IntelTable.Empty : ReadTable(state, json);
        }
        catch (ArgumentOutOfRangeException invalid)
        {
            throw new FormatException("The indicator lists cannot be read.", invalid);
        }
    }

    private static IntelTable ReadTable(ReadOnlySpan<byte> state, StateJson json)
    {
        var offset = sizeof(int) + BinaryPrimitives.ReadInt32LittleEndian(state);
        var summary = json.Read<IntelResponse>(state[sizeof(int)..offset]);
        var lists = new List<StoredList>();
        foreach (var info in summary.Lists)
        {
            // In chunks, because an edit takes several times the memory of its record.
            var chunks = Indicator.ReadAll(state.Slice(offset, info.Bytes).ToArray()).Chunk(32_768);
            lists.Add(new(info, chunks.Aggregate(IndicatorSet.Empty, (set, chunk) => set.With(chunk))));
            offset += info.Bytes;
        }

        return new(summary.Version, [.. lists]);
    }
}
