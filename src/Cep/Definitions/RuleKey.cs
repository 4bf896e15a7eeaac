using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Reads the values by which a rule tells entities apart: for each field one length byte and the value as text.</summary>
public sealed class RuleKey
{
    /// <summary>The room that <see cref="Fold"/> needs.</summary>
    internal const int FoldedBytesMax = 2 * KeyReader.BytesMax;

    /// <summary>The most keys under which one event counts.</summary>
    internal const int MaxKeysOfEvent = 32;

    private readonly ImmutableArray<Part> _parts;

    private RuleKey(ImmutableArray<Part> parts)
    {
        _parts = parts;
        Names = [.. parts.Select(part => part.Field.Name)];
        BytesMax = parts.Sum(part => part.Field.IsLabel ? 1 + KeyReader.ValueBytesMax : KeyReader.LongestOf([part.Field.Field]));
        ReadsTexts = parts.Any(part => part.Field.Kind == FieldKind.Text);
        NameParts = parts.Index().Sum(part => WindowsNames.IgnoresCase(part.Item.Field) ? 1 << part.Index : 0);
    }

    /// <summary>Gets the names of the fields.</summary>
    public ImmutableArray<string> Names { get; }

    /// <summary>Gets the length of the longest key in bytes.</summary>
    public int BytesMax { get; }

    /// <summary>Gets whether it reads texts, which may be in the raw line.</summary>
    public bool ReadsTexts { get; }

    /// <summary>Gets a bit for each field whose letter case does not count in the events of Windows.</summary>
    internal int NameParts { get; }

    /// <summary>Reads the names; a name that ends with <c>?</c> is of a field that an event need not have.</summary>
    /// <param name="names">The names.</param>
    /// <param name="dialect">What the text means.</param>
    /// <param name="report">Takes each mistake.</param>
    public static RuleKey Parse(IReadOnlyList<string> names, Dialect dialect, Action<string> report)
    {
        if (names.Count is 0 or > RuleDefinition.KeyFieldsMax) report($"must have 1 to {RuleDefinition.KeyFieldsMax} fields");
        var parts = ImmutableArray.CreateBuilder<Part>(names.Count);
        foreach (var written in names)
        {
            var isOptional = written.EndsWith('?');
            var name = isOptional ? written[..^1] : written;
            if (!ConditionField.TryParse(name, dialect, out var field))
                report($"there is no field '{name}'");
            else if (field.IsLabel ? field.Sources is { IsUnion: true } : !KeyReader.CanRead(field.Field))
                report($"'{name}' cannot be part of a key; use a text, keyword, address or number field");
            else if (parts.Any(part => part.Field.Name == field.Name))
                report($"'{name}' is listed twice");
            else
                parts.Add(new(field, Encoding.UTF8.GetBytes(field.Label), isOptional));
        }

        return new(parts.ToImmutable());
    }

    /// <summary>Writes the key and returns its length; -1 if the event lacks one of the fields.</summary>
    public int Read(in EventView view, Span<byte> key)
    {
        var end = 0;
        foreach (var part in _parts)
        {
            if (!part.TryRead(view, key.Slice(end + 1, KeyReader.ValueBytesMax), out var length) && !part.IsOptional) return -1;
            key[end] = (byte)length;
            end += 1 + length;
        }

        return end;
    }

    /// <summary>Returns a key for each distinct combination of the items of its arrays; null if the event has no array there.</summary>
    /// <param name="view">The event.</param>
    /// <param name="whole">Its key as <see cref="Read"/> has written it.</param>
    internal List<byte[]>? Split(in EventView view, ReadOnlySpan<byte> whole)
    {
        if (!whole.Contains((byte)'[')) return null;
        List<byte[]> keys = [[]];
        var hasArray = false;
        foreach (var part in _parts)
        {
            var items = part.ItemsOf(view);
            hasArray |= items is not null;
            items ??= [whole[..(1 + whole[0])].ToArray()];
            whole = whole[(1 + whole[0])..];
            keys = [.. keys.SelectMany(_ => items, byte[] (start, item) => [.. start, .. item]).Take(MaxKeysOfEvent)];
        }

        return hasArray ? keys : null;
    }

    /// <summary>Returns bytes that are equal for the keys whose <see cref="NameParts"/> differ only in letter case.</summary>
    internal static ReadOnlySpan<byte> Fold(ReadOnlySpan<byte> key, int nameParts, Span<byte> folded)
    {
        var end = 0;
        for (; !key.IsEmpty; key = key[(1 + key[0])..], nameParts >>= 1)
        {
            var value = key.Slice(1, key[0]);
            var target = folded[(end + sizeof(ushort))..];
            value.CopyTo(target);
            var length = (nameParts & 1) == 0 ? value.Length : WindowsNames.Fold(value, target);
            BinaryPrimitives.WriteUInt16LittleEndian(folded[end..], (ushort)length);
            end += sizeof(ushort) + length;
        }

        return folded[..end];
    }

    private readonly record struct Part(ConditionField Field, byte[] Label, bool IsOptional)
    {
        public bool TryRead(in EventView view, Span<byte> value, out int length)
        {
            if (!Field.IsLabel) return KeyReader.TryReadValue(view, Field.Field, value, out length);
            Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
            length = 0;
            if (!FieldText.TryRead(view, Field, Label, buffer, out var text)) return false;
            length = Math.Min(text.Length, value.Length);
            text[..length].CopyTo(value);
            return length > 0;
        }

        /// <summary>Returns the distinct items as parts of a key; null if the value is no array. An empty one counts as missing.</summary>
        public List<byte[]>? ItemsOf(in EventView view)
        {
            Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
            if (!Field.IsLabel || !FieldText.TryRead(view, Field, Label, buffer, out var text)) return null;
            if (!LabelItems.TryOpen(text, out var items)) return null;
            var (found, known) = (new List<byte[]>(), new HashSet<byte[]>(new KeyComparer()));
            while (found.Count < MaxKeysOfEvent && items.MoveNext())
            {
                var value = items.Current[..Math.Min(items.Current.Length, KeyReader.ValueBytesMax)];
                byte[] part = [(byte)value.Length, .. value];
                if (!value.IsEmpty && known.Add(part)) found.Add(part);
            }

            return found is [] && IsOptional ? [[0]] : found;
        }
    }
}
