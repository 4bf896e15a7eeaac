using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>The types of values, in the order in which they sort.</summary>
internal enum FieldType : byte
{
    Null,
    Number,
    Time,
    Address,
    Boolean,
    Text,
    Array,

    /// <summary>The JSON of a whole event, which no stage can read.</summary>
    Event,
}

/// <summary>A value in a row. One from a label keeps its text, so that the versions 1.1 and 1.10 remain two groups.</summary>
internal readonly struct FieldValue
{
    /// <summary>The size of the structure.</summary>
    public const int Bytes = 48;

    /// <summary>The bytes that are written before the text of a value: its type and length.</summary>
    public const int HeadBytes = 1 + sizeof(int);

    private readonly object? _content;

    private FieldValue(FieldType type, object? content, long integer = 0, ExactNumber number = default) =>
        (Type, _content, Integer, Number) = (type, content, integer, number);

    public FieldType Type { get; }

    /// <summary>Gets the nanoseconds of a time, 1 for true, or the estimated size of an event.</summary>
    public long Integer { get; }

    /// <summary>Gets the value of a number.</summary>
    public ExactNumber Number { get; private init; }

    /// <summary>Gets whether it keeps the text that it was read from.</summary>
    public bool HasSpelling => _content is string;

    /// <summary>Gets whether <see cref="Ordered"/> parses its text each time, which <see cref="WithOrder"/> ends.</summary>
    public bool NeedsParsing => Type is FieldType.Text or FieldType.Address && KnownKind is null;

    /// <summary>Gets its place in the natural order.</summary>
    public OrderedValue Ordered => Type switch
    {
        FieldType.Number => new(OrderKind.Number, Number),
        FieldType.Time => new(OrderKind.Time, new(Integer)),
        FieldType.Text or FieldType.Address => KnownKind is { } kind ? new(kind, Number) : OrderedValue.Of(Text),
        _ => new(OrderKind.Text),
    };

    public bool IsNull => Type == FieldType.Null;

    public bool IsTrue => Type == FieldType.Boolean && Integer != 0;

    /// <summary>Gets the items of an array, which has at least one, and neither nulls nor arrays.</summary>
    public FieldValue[] Items => _content as FieldValue[] ?? (IsNull ? [] : [this]);

    public byte[] EventJson => _content as byte[] ?? [];

    /// <summary>Gets the events behind a row, if this is the value of its <see cref="OriginTrace.Slot"/>.</summary>
    public RowOrigin? Origin => _content as RowOrigin;

    public string Text => _content as string ?? Type switch
    {
        FieldType.Number => Number.ToString(),
        FieldType.Time => Rfc3339.ToString(Integer),
        FieldType.Array => string.Join(", ", Items.Select(item => item.Text)),
        _ => "",
    };

    /// <summary>Gets about the bytes that it occupies. It is the same after encoding, because limits depend on it.</summary>
    public long Weight => Bytes + Type switch
    {
        FieldType.Null or FieldType.Time or FieldType.Boolean => 0,
        FieldType.Event => Integer,
        FieldType.Array => Items.Sum(item => item.Weight),
        _ => 24 + (2L * Text.Length),
    };

    private OrderKind? KnownKind { get; init; }

    public static FieldValue Of(string text) => new(FieldType.Text, text);

    public static FieldValue Of(bool truth) => new(FieldType.Boolean, truth ? "true" : "false", truth ? 1 : 0);

    public static FieldValue Of(long number) => Of(new ExactNumber(number));

    public static FieldValue Of(ExactNumber number) => new(FieldType.Number, null, 0, number);

    public static FieldValue Of(IpAddress address) => new(FieldType.Address, address.ToString());

    public static FieldValue Of(IEnumerable<FieldValue> items) =>
        items.SelectMany(item => item.Items).ToArray() is [_, ..] all ? new(FieldType.Array, all) : default;

    public static FieldValue Of(RowOrigin origin) => new(FieldType.Event, origin, origin.Weight);

    public static FieldValue OfTime(long nanoseconds) => new(FieldType.Time, null, nanoseconds);

    public static FieldValue OfEvent(long size, byte[]? json) => new(FieldType.Event, json, size);

    /// <summary>Returns the type that a label's text has.</summary>
    public static FieldType TypeOf(ReadOnlySpan<byte> text) =>
        LabelItems.TryOpen(text, out _) ? FieldType.Array : ScalarTypeOf(text, out _);

    /// <summary>Reads a label's text as the type that it has.</summary>
    public static FieldValue Infer(ReadOnlySpan<byte> text)
    {
        if (!LabelItems.TryOpen(text, out var items)) return InferScalar(text);
        var all = new List<FieldValue>();
        while (items.MoveNext()) all.Add(InferScalar(items.Current));
        return all.Count > 0 ? new(FieldType.Array, all.ToArray()) : default;
    }

    /// <summary>Reads part of a text as a number, address, boolean or text.</summary>
    public static FieldValue InferScalar(string text) => InferScalar(Encoding.UTF8.GetBytes(text));

    public static FieldValue Read(ref BinaryFormReader reader, bool isItem = false)
    {
        switch ((FieldType)reader.ReadByte())
        {
            case FieldType.Null: return default;
            case FieldType.Time: return OfTime(reader.ReadInt64());
            case FieldType.Boolean: return Of(reader.ReadFlag());
            case FieldType.Event: return OfEvent(reader.ReadInt64(), reader.ReadBytes().ToArray());
            case FieldType.Array when isItem: throw new FormatException("An array contains an array.");
            case FieldType.Array:
                var items = new FieldValue[reader.ReadCount(1)];
                foreach (ref var item in items.AsSpan()) item = Read(ref reader, isItem: true);
                return new(FieldType.Array, items);
            case FieldType.Number:
                var digits = reader.ReadBytes();
                return new(FieldType.Number, EventText.Decode(digits), 0, ExactNumber.ParseResult(digits));
            case var type: return new(type, reader.ReadText());
        }
    }

    /// <summary>Writes what a number, an address or a text with these bytes would, and returns the length.</summary>
    public static int Write(FieldType type, ReadOnlySpan<byte> text, Span<byte> destination)
    {
        destination[0] = (byte)type;
        BinaryPrimitives.WriteInt32LittleEndian(destination[1..], text.Length);
        text.CopyTo(destination[HeadBytes..]);
        return HeadBytes + text.Length;
    }

    /// <summary>Writes bytes that are equal exactly if two values belong to one group.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        destination.WriteByte((byte)Type);
        switch (Type)
        {
            case FieldType.Null: break;
            case FieldType.Time: destination.WriteInt64(Integer); break;
            case FieldType.Boolean: destination.WriteFlag(IsTrue); break;
            case FieldType.Event:
                destination.WriteInt64(Integer);
                destination.WriteBytes(EventJson);
                break;
            case FieldType.Array:
                destination.WriteInt32(Items.Length);
                foreach (var item in Items) item.Write(destination);
                break;
            default:
                var text = Text;
                var length = Encoding.UTF8.GetByteCount(text);
                destination.WriteInt32(length);
                destination.Advance(Encoding.UTF8.GetBytes(text, destination.GetSpan(length)));
                break;
        }
    }

    public void Write(Utf8JsonWriter json)
    {
        switch (Type)
        {
            case FieldType.Null: json.WriteNullValue(); break;
            case FieldType.Boolean: json.WriteBooleanValue(IsTrue); break;
            case FieldType.Number: json.WriteRawValue(Text); break;
            case FieldType.Array:
                json.WriteStartArray();
                foreach (var item in Items) item.Write(json);
                json.WriteEndArray();
                break;
            default: json.WriteStringValue(Text); break;
        }
    }

    /// <summary>Returns the same value, which remembers <see cref="Ordered"/>.</summary>
    public FieldValue WithOrder() => NeedsParsing && Ordered is var ordered
        ? this with { KnownKind = ordered.Kind, Number = ordered.Number }
        : this;

    /// <summary>Reads it as a number. That includes text which is not shown as one, such as <c>007</c> or an event code.</summary>
    public NumberForm AsNumber(out ExactNumber number)
    {
        number = Number;
        return Type == FieldType.Number ? NumberForm.Exact : Type == FieldType.Text ? ExactNumber.Parse(Text, out number) : NumberForm.None;
    }

    /// <inheritdoc cref="InferScalar(string)"/>
    public static FieldValue InferScalar(ReadOnlySpan<byte> text) => ScalarTypeOf(text, out var number) switch
    {
        FieldType.Boolean => Of(text[0] == 't'),
        var type => new(type, EventText.Decode(text), 0, number),
    };

    private static FieldType ScalarTypeOf(ReadOnlySpan<byte> text, out ExactNumber number)
    {
        if (ExactNumber.Parse(text, out number) == NumberForm.Exact) return IsShownAsNumber(text) ? FieldType.Number : FieldType.Text;
        if (text.SequenceEqual("true"u8) || text.SequenceEqual("false"u8)) return FieldType.Boolean;
        var mayBeAddress = text.Length <= IpAddress.TextLengthMax && text.ContainsAny((byte)'.', (byte)':');
        return mayBeAddress && IpAddress.TryParse(text, out _) ? FieldType.Address : FieldType.Text;
    }

    // JSON's grammar, without what may be a hexadecimal ID, such as 12e45.
    private static bool IsShownAsNumber(ReadOnlySpan<byte> text)
    {
        if (text[0] == '-') text = text[1..];
        if (!IsDigit(text, 0) || (text[0] == '0' && IsDigit(text, 1))) return false;
        if (text.IndexOf((byte)'.') is >= 0 and var point) return IsDigit(text, point + 1);
        return text.IndexOfAny((byte)'e', (byte)'E') is var mark && (mark <= 1 || !IsDigit(text, mark + 1));

        static bool IsDigit(ReadOnlySpan<byte> text, int at) => at < text.Length && char.IsAsciiDigit((char)text[at]);
    }
}
