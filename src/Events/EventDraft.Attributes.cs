using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events;

/// <content>The attributes. Each name is there once, and what a sender writes cannot take the room of those of the edge.</content>
public sealed partial class EventDraft
{
    /// <summary>Most bytes of attributes of inputs and parsers. What does not fit is cut or left out, and the event is flagged.</summary>
    public const int AttributeBytesMax = 16 * 1024;

    /// <summary>Bytes of the labels of a pipeline that always fit, each with <see cref="AttributeHeadBytes"/>.</summary>
    public const int PipelineLabelBytesMax = 2_560;

    /// <summary>Bytes of an attribute besides its name and its value.</summary>
    public const int AttributeHeadBytes = AttributeReader.HeadLength;

    // With the labels of a pipeline, the mark of a replacement, the name of a parser at its limit, and how far a time was ahead.
    private const int AllAttributeBytesMax = AttributeBytesMax + (4 * 1024);
    private const int AttributeBytesSpare = 2 * 1024;

    private AttributeIndex _index;

    private ReadOnlySpan<byte> AttributeBytes => _attributes.AsSpan(0, _attributesLength);

    /// <summary>Adds a text attribute; names are 1..255 bytes. If the name is taken, it gets one of <see cref="LabelNames"/>.</summary>
    public void AddAttribute(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value) =>
        AddAttribute(AttributeReader.TextKind, name, value);

    /// <summary>Adds a number attribute, with the same rules for its name.</summary>
    public void AddAttribute(ReadOnlySpan<byte> name, long value)
    {
        Span<byte> bytes = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, value);
        AddAttribute(AttributeReader.NumberKind, name, bytes);
    }

    /// <summary>Returns how many bytes a new text attribute can have without being cut.</summary>
    public int RoomForAttribute(ReadOnlySpan<byte> name) =>
        ShareOf(AttributeBytesMax - _attributesLength - AttributeReader.HeadLength - name.Length, AttributeBytesSpare);

    /// <summary>Sets a text attribute of the edge itself, in place of another one with this name; names are 1..255 bytes.</summary>
    public void SetAttribute(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value) => SetAttribute(AttributeReader.TextKind, name, value);

    /// <summary>Sets a number attribute of the edge itself in the same way.</summary>
    public void SetAttribute(ReadOnlySpan<byte> name, long value)
    {
        Span<byte> bytes = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, value);
        SetAttribute(AttributeReader.NumberKind, name, bytes);
    }

    /// <summary>Removes the attribute with this name, if there is one.</summary>
    public void RemoveAttribute(ReadOnlySpan<byte> name)
    {
        if (!name.IsEmpty && _index.Find(AttributeBytes, name) is >= 0 and var at) RemoveAttribute(at);
    }

    /// <summary>Gives another name to attributes that would be shown with the name of a field of this event.</summary>
    public void RenameAttributesLikeFields()
    {
        if (Has(EventField.Method)) Demote("method"u8);
        if (Has(EventField.InvalidUser)) Demote("invalid_user"u8);
    }

    /// <summary>Adds an attribute of a finished event, which can be one of the edge. Its name is not checked.</summary>
    internal void CopyAttribute(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        AppendAttribute(kind, name, value);
        _index.Forget();
    }

    private void SetAttribute(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        RemoveAttribute(name);
        AppendAttribute(kind, name, value);
        KeepFieldLimit();
    }

    /// <summary>Gives an attribute, if there is one, the name of a further value.</summary>
    public void Demote(ReadOnlySpan<byte> name)
    {
        if (_index.Find(AttributeBytes, name) is not (>= 0 and var at)) return;
        var (kind, value) = (_attributes[at], ValueAt(at).ToArray());
        RemoveAttribute(at);
        AddFurther(kind, name, value);
        KeepFieldLimit();
    }

    private void AddAttribute(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (name.IsEmpty) Flags |= EventFlags.FieldOverLimit;
        else if (!TryAdd(kind, name, value)) AddFurther(kind, name, value);
    }

    private void AddFurther(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        for (var number = 2; number <= LabelNames.ValuesMax; number++)
            if (TryAdd(kind, LabelNames.Further(name, number), value)) return;
        Flags |= EventFlags.FieldOverLimit;
    }

    /// <summary>Returns false if the name has another value.</summary>
    private bool TryAdd(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        if (_index.Find(AttributeBytes, name) is >= 0 and var at) return _attributes[at] == kind && ValueAt(at).SequenceEqual(value);
        var left = AttributeBytesMax - _attributesLength - AttributeReader.HeadLength - name.Length;
        var most = kind == AttributeReader.TextKind ? ShareOf(left, AttributeBytesSpare) : left;
        if (value.Length > most)
        {
            Flags |= EventFlags.FieldOverLimit;
            if (kind != AttributeReader.TextKind || most <= CutText.Mark.Length) return true;
            value = CutText.Of(value, most);
        }

        AppendAttribute(kind, name, value);
        return true;
    }

    private ReadOnlySpan<byte> ValueAt(int at) =>
        AttributeBytes.Slice(at, AttributeIndex.LengthAt(AttributeBytes, at))[(AttributeReader.HeadLength + _attributes[at + 1])..];

    private void RemoveAttribute(int at)
    {
        var length = AttributeIndex.LengthAt(AttributeBytes, at);
        AttributeBytes[(at + length)..].CopyTo(_attributes.AsSpan(at));
        _attributesLength -= length;
        _fieldBytes -= length;
        _index.Forget();
    }

    private void AppendAttribute(byte kind, ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        var length = AttributeReader.HeadLength + name.Length + value.Length;
        if (name.Length is 0 or > byte.MaxValue || _attributesLength + length > AllAttributeBytesMax)
        {
            Flags |= EventFlags.FieldOverLimit;
            return;
        }

        var at = _attributesLength;
        if (at + length + Vector256<byte>.Count > _attributes.Length) Array.Resize(ref _attributes, _attributes.Length + length + 512);
        BinaryPrimitives.WriteInt32LittleEndian(_attributes.AsSpan(at), kind | (name.Length << 8) | (value.Length << 16));
        CopyToAttributes(name, at + AttributeReader.HeadLength);
        CopyToAttributes(value, at + AttributeReader.HeadLength + name.Length);
        _attributesLength += length;
        _fieldBytes += length;
    }

    // Spare bytes follow the line, so a short part of it can be copied as one vector.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CopyToAttributes(ReadOnlySpan<byte> text, int at)
    {
        ref var source = ref MemoryMarshal.GetReference(text);
        var isInLine = (nuint)Unsafe.ByteOffset(in _area[0], in source) < (nuint)_rawLength;
        if (isInLine && text.Length <= Vector256<byte>.Count) Vector256.LoadUnsafe(ref source).StoreUnsafe(ref _attributes[at]);
        else text.CopyTo(_attributes.AsSpan(at));
    }
}
