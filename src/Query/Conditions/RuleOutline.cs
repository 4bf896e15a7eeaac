using System.Buffers;
using System.Text;
using Massif.Events;

namespace Massif.Query;

/// <summary>A weakened form of conditions, which shows an edge the events that no rule can match.</summary>
/// <remarks>
/// It has no negations, addresses or indicators, and texts only as hashes. It is evaluated in its binary form, so an edge compiles nothing.
/// </remarks>
public static class RuleOutline
{
    /// <summary>The largest size. A larger outline is replaced by one that excludes nothing.</summary>
    public const int BytesMax = 128 * 1024;

    private const int StepsMax = 32 * 1024, StepsOfTest = 8; // For one event, in bytes hashed. After that, every test is true.
    private const int Multiplier = 16_777_619;

    private enum Kind : byte
    {
        All,
        Any,
        Exists,
        Flag,
        Tagged,
        Word,
        Range,
        Text,
    }

    internal static byte[] Everything => All([]);

    internal static byte[] Tagged => [(byte)Kind.Tagged];

    /// <summary>Returns false only if the outlined condition is false for the event.</summary>
    /// <param name="outline">An outline that a correct core has made.</param>
    /// <param name="view">A valid event.</param>
    public static bool MayMatch(ReadOnlySpan<byte> outline, in EventView view)
    {
        var steps = StepsMax;
        return Holds(outline, view, ref steps);
    }

    internal static byte[] All(IEnumerable<byte[]> parts) => Group(Kind.All, parts.Where(part => part is not [(byte)Kind.All]));

    internal static byte[] Any(IEnumerable<byte[]> parts) => Group(Kind.Any, parts);

    internal static byte[] Exists(EventField field) => [(byte)Kind.Exists, (byte)field];

    internal static byte[] Flag(EventFlags flag) => Node([(byte)Kind.Flag], to => to.WriteUInt64((ulong)flag));

    internal static byte[] Word(EventField field, ulong numbers) => Node([(byte)Kind.Word, (byte)field], to => to.WriteUInt64(numbers));

    internal static byte[] Range(EventField field, long least, long most) => Node([(byte)Kind.Range, (byte)field], to =>
    {
        to.WriteInt64(least);
        to.WriteInt64(most);
    });

    /// <summary>The field contains one of the texts, in upper or lower case. Without texts, it only has to exist.</summary>
    internal static byte[] Text(ConditionField field, IEnumerable<byte[]> texts) => Node([(byte)Kind.Text, (byte)field.Field], to =>
    {
        to.WriteBytes(Encoding.UTF8.GetBytes(field.Label));
        foreach (var text in texts.DefaultIfEmpty([]))
        {
            to.WriteVariable((ulong)text.Length);
            to.WriteInt32(Hash(text, out _));
        }
    });

    private static byte[] Group(Kind kind, IEnumerable<byte[]> parts) => Node([(byte)kind], to =>
    {
        foreach (var part in parts.Distinct(new KeyComparer())) to.WriteBytes(part);
    });

    private static byte[] Node(ReadOnlySpan<byte> head, Action<IBufferWriter<byte>> write)
    {
        var body = new ArrayBufferWriter<byte>();
        write(body);
        return [.. head, .. body.WrittenSpan];
    }

    private static bool Holds(ReadOnlySpan<byte> node, in EventView view, ref int steps)
    {
        if ((steps -= StepsOfTest) < 0) return true;
        var reader = new BinaryFormReader(node);
        var kind = (Kind)reader.ReadByte();
        if (kind is Kind.All or Kind.Any)
        {
            while (!reader.AtEnd)
                if (Holds(reader.ReadBytes(), view, ref steps) == (kind == Kind.Any)) return kind == Kind.Any;
            return kind == Kind.All;
        }

        return kind switch
        {
            Kind.Exists => view.Has((EventField)reader.ReadByte()),
            Kind.Flag => ((ulong)view.Flags & reader.ReadUInt64()) != 0,
            Kind.Tagged => view.HasTags,
            Kind.Word => ((1UL << view.WordNumber((EventField)reader.ReadByte())) & reader.ReadUInt64()) != 0,
            Kind.Range => view.TryGetNumber((EventField)reader.ReadByte(), out var number)
                && number >= reader.ReadInt64() && number <= reader.ReadInt64(),
            Kind.Text => HasText(reader, view, ref steps),
            _ => true,
        };
    }

    private static bool HasText(BinaryFormReader reader, in EventView view, ref int steps)
    {
        var field = (EventField)reader.ReadByte();
        var label = reader.ReadBytes();
        Span<byte> buffer = stackalloc byte[FieldText.BytesMax];
        // A label is found by its bytes, so any name marks the field as one.
        if (!FieldText.TryRead(view, new(field, label.IsEmpty ? "" : nameof(label)), label, buffer, out var text)) return false;
        if (!label.IsEmpty && text is [(byte)'[', ..]) steps -= text.Length;
        if (!label.IsEmpty && AnyItem.HidesNeedles(text)) return true;
        while (!reader.AtEnd)
            if ((steps -= text.Length + 1) < 0 || Contains(text, (int)reader.ReadVariable(), reader.ReadInt32())) return true;
        return false;
    }

    /// <summary>The search of Rabin and Karp, without its final comparison.</summary>
    private static bool Contains(ReadOnlySpan<byte> text, int length, int wanted)
    {
        if (length > text.Length) return false;
        var hash = Hash(text[..length], out var power);
        for (var end = length; hash != wanted && end < text.Length; end++)
            hash = unchecked((hash * Multiplier) + ByteText.Lower(text[end]) - (power * ByteText.Lower(text[end - length])));
        return hash == wanted;
    }

    private static int Hash(ReadOnlySpan<byte> text, out int power)
    {
        var hash = 0;
        power = 1;
        foreach (var one in text) (hash, power) = unchecked(((hash * Multiplier) + ByteText.Lower(one), power * Multiplier));
        return hash;
    }
}
