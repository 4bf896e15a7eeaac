using System.Globalization;
using System.Numerics;

namespace Massif.Events;

/// <summary>Reads what a word is searched in: the line of an event, the fields that are not a part of it, and the labels.</summary>
/// <remarks>
/// It leaves out what the edge says about the event and its sender, such as the channel and the words of the header, so that a record
/// has the same values by every input. Rules depend on it, so a change requires a new feature level.
/// </remarks>
public ref struct EventValues
{
    /// <summary>The room for the text of an address or a number.</summary>
    public const int BufferBytes = 48;

    private static readonly EventField[] OfEdge =
    [
        EventField.TimestampText, EventField.PeerAddress, EventField.PeerPort, EventField.PeerSubject, EventField.InvalidUser,
        EventField.TimeFirst, EventField.TimeLast, EventField.Channel, EventField.Attributes,
    ];

    private readonly EventView _view;
    private readonly Span<byte> _buffer;
    private AttributeReader _labels;
    private ulong _fieldsLeft;
    private bool _hasBegun;
    private int _labelsRead;

    /// <summary>Begins before the line of a valid event.</summary>
    public EventValues(EventView view, Span<byte> buffer)
    {
        _view = view;
        _buffer = buffer;
        _labels = view.Attributes;
        _fieldsLeft = view.Mask & FieldMask;
    }

    /// <summary>Gets all that it reads.</summary>
    public static FieldSet Reads { get; } = FieldSet.Of([.. FieldNames.All.Where(field => (int)field < 64), EventField.Original]);

    /// <summary>Gets the current value as text.</summary>
    public ReadOnlySpan<byte> Current { get; private set; }

    /// <summary>Gets whether the current value is the line or a label, which can be in JSON or another format.</summary>
    public bool MayHaveEscapes { get; private set; }

    /// <summary>Gets a bit for each field of the table that it reads.</summary>
    internal static ulong FieldMask { get; } =
        FieldNames.All.Except(OfEdge).Where(field => (int)field < 64).Aggregate(0UL, (all, field) => all | (1UL << (int)field));

    /// <summary>Moves to the next value; false at the end.</summary>
    public bool MoveNext()
    {
        if (!_hasBegun)
        {
            _hasBegun = MayHaveEscapes = true;
            Current = _view.Raw;
            return true;
        }

        while (_fieldsLeft != 0)
        {
            var field = (EventField)BitOperations.TrailingZeroCount(_fieldsLeft);
            _fieldsLeft &= _fieldsLeft - 1;
            Current = TextOf(_view, field, _buffer);
            MayHaveEscapes = false;
            if (!Current.IsEmpty && !Current.Overlaps(_view.Raw)) return true;
        }

        while (_labels.MoveNext())
        {
            if (IsOfEdge(_view, _labels.Name, isFirst: _labelsRead++ == 0)) continue;
            Current = TextOf(_labels, _buffer);
            MayHaveEscapes = true;
            return true;
        }

        return false;
    }

    /// <summary>Returns whether a label names the sender, or the file or topic that a local input reads and puts first.</summary>
    internal static bool IsOfEdge(in EventView header, ReadOnlySpan<byte> label, bool isFirst) =>
        label.SequenceEqual("sender"u8) || label.SequenceEqual("sender_subject"u8)
        || (isFirst && header.Transport == EventTransport.None && (label.SequenceEqual("file"u8) || label.SequenceEqual("topic"u8)));

    internal static ReadOnlySpan<byte> TextOf(EventView view, EventField field, Span<byte> buffer)
    {
        if (FieldNames.KindOf(field) == FieldKind.Text) return view.Text(field);
        return view.TryFormat(field, buffer, out var length) ? buffer[..length] : [];
    }

    internal static ReadOnlySpan<byte> TextOf(AttributeReader label, Span<byte> buffer) =>
        label.IsNumber && label.Number.TryFormat(buffer, out var length, default, CultureInfo.InvariantCulture)
            ? buffer[..length]
            : label.Value;
}
