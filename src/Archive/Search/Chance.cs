using System.Collections;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Events.Columns;
using Massif.Query;

namespace Massif.Archive.Search;

/// <summary>
/// Whether a condition may be true for an event of a block or of a batch. If not, nothing of it has to be read. The default is yes.
/// </summary>
internal abstract class Chance
{
    /// <summary>Returns whether an event of the block may match.</summary>
    public virtual bool In(IBlockIndex block) => true;

    /// <summary>Returns whether an event of the unpacked batch may match.</summary>
    public virtual bool In(ReadOnlySpan<byte> batch) => true;

    /// <summary>Returns the rows of a columnar chunk that may match; null for all.</summary>
    public virtual BitArray? In(ColumnFinder chunk) => null;
}

/// <summary>Translates a condition into what is known before events are read.</summary>
internal sealed class ChanceMaker : IFilterTranslator<Chance>
{
    private const int ScansMax = 16; // To scan a chunk for more alternatives costs more than to test each event.

    private static readonly Chance Always = new AllOf([]);

    public Chance All(IReadOnlyList<Chance> parts) => new AllOf(parts);

    public Chance Any(IReadOnlyList<Chance> parts) => new AnyOf(parts);

    public Chance Not(Chance part) => Always;

    public Chance Exists(EventField field) => Always;

    public Chance HasFlag(EventFlags flag) => Always;

    public Chance TextIn(EventField field, IReadOnlyList<string> values)
    {
        if (FieldNames.KindOf(field) != FieldKind.Text) return Always; // Words are numbers in an event.
        return new AnyOf([.. values.Select(value => InText(field, value))]);
    }

    public Chance TextStartsWith(EventField field, string value) => TextContains(field, value);

    // The index of texts does not have the words of the headers, nor the name of the default channel.
    public Chance TextContains(EventField field, string value) =>
        FieldNames.IsInHeader(field) || field == EventField.Channel ? Always : new Part(value);

    public Chance OtherWith(EventField field, IReadOnlyList<byte[]> parts) =>
        FieldNames.IsInHeader(field) || field == EventField.Channel ? Always : new AnyOf([.. parts.Select(part => new CaselessPart(part))]);

    public Chance AddressIn(EventField field, IReadOnlyList<IpAddress> values) =>
        new AnyOf([.. values.Select(value => new Address(field, value))]);

    public Chance NumberIn(EventField field, IReadOnlyList<long> values) => Always;

    public Chance NumberBetween(EventField field, long least, long most) => Always;

    public Chance Other() => Always;

    private static Chance InText(EventField field, string value)
    {
        if (field == EventField.Channel) return new InChannel(value);
        var part = FieldNames.IsInHeader(field) ? Always : new Part(value);
        return IBlockIndex.Has(field) ? new AllOf([new Value(field, value), part]) : part;
    }

    private sealed class AllOf(IReadOnlyList<Chance> parts) : Chance
    {
        public override bool In(IBlockIndex block) => parts.All(part => part.In(block));

        public override bool In(ReadOnlySpan<byte> batch)
        {
            foreach (var part in parts)
                if (!part.In(batch)) return false;
            return true;
        }

        public override BitArray? In(ColumnFinder chunk)
        {
            BitArray? rows = null;
            for (var i = 0; i < parts.Count && rows?.HasAnySet() is not false; i++)
                if (parts[i].In(chunk) is { } some) rows = rows?.And(some) ?? some;
            return rows;
        }
    }

    private sealed class AnyOf(IReadOnlyList<Chance> parts) : Chance
    {
        public override bool In(IBlockIndex block) => parts.Any(part => part.In(block));

        public override bool In(ReadOnlySpan<byte> batch)
        {
            foreach (var part in parts)
                if (part.In(batch)) return true;
            return false;
        }

        public override BitArray? In(ColumnFinder chunk)
        {
            if (parts.Count > ScansMax) return null;
            BitArray? rows = null;
            foreach (var part in parts)
            {
                if (part.In(chunk) is not { } some) return null;
                rows = rows?.Or(some) ?? some;
            }

            return rows;
        }
    }

    private sealed class Value(EventField field, string value) : Chance
    {
        private readonly byte[] _value = Encoding.UTF8.GetBytes(value);

        public override bool In(IBlockIndex block) => block.MayHave(field, _value);
    }

    private sealed class Address(EventField field, IpAddress value) : Chance
    {
        public override bool In(IBlockIndex block) => block.MayHave(field, value);

        public override BitArray In(ColumnFinder chunk)
        {
            Span<byte> bytes = stackalloc byte[16];
            return chunk.WithValue(bytes[..value.Write(bytes)]);
        }
    }

    private sealed class InChannel(string name) : Chance
    {
        private readonly Chance _part = name == EventChannel.DefaultName ? Always : new Part(name); // No event stores the default one.

        public override bool In(IBlockIndex block) => block.Channels?.Contains(name) ?? _part.In(block);

        public override bool In(ReadOnlySpan<byte> batch) => _part.In(batch);

        public override BitArray? In(ColumnFinder chunk) => _part.In(chunk);
    }

    /// <summary>A text that must occur in the bytes of the event, in upper or lower case.</summary>
    private sealed class CaselessPart(byte[] value) : Chance
    {
        public override bool In(IBlockIndex block) => block.MayHaveInAnyCase(value);

        public override BitArray? In(ColumnFinder chunk) => chunk.WithText(value, ignoresCase: true);
    }

    /// <summary>A text that must occur in the bytes of the event.</summary>
    private sealed class Part(string value) : Chance
    {
        private readonly byte[] _value = Encoding.UTF8.GetBytes(value);

        public override bool In(IBlockIndex block) => block.MayHave(_value);

        public override bool In(ReadOnlySpan<byte> batch) => batch.IndexOf(_value) >= 0;

        public override BitArray? In(ColumnFinder chunk) => chunk.WithText(_value, ignoresCase: false);
    }
}
