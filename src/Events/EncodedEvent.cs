namespace Massif.Events;

/// <summary>
/// A copy of one event in its binary form, outside of a batch. Conditions can test it, and a draft can continue with it. The memory is
/// reused for the next event; not thread-safe.
/// </summary>
public sealed class EncodedEvent
{
    private byte[] _bytes = [];
    private EventOutline _outline;

    /// <summary>Gets the size of the copy in bytes.</summary>
    public int Length => _outline.Length;

    /// <summary>Gets the action, as the draft had it.</summary>
    public EventWord? Action => _outline.Action;

    /// <summary>Gets the kind of source, as the draft had it.</summary>
    public EventWord Dataset => _outline.Dataset;

    /// <summary>Gets the name of the parser, as the draft had it.</summary>
    public EventWord? ParserName => _outline.ParserName;

    /// <summary>Gets the event, valid until this copy gets another one.</summary>
    public EventView View
    {
        get
        {
            var fields = _bytes.AsSpan(EventFormat.HeaderLength);
            return new(
                _bytes.AsSpan(0, EventFormat.HeaderLength),
                fields[.._outline.FieldsLength],
                fields.Slice(_outline.FieldsLength, _outline.RawLength),
                _outline.RawLength,
                _outline.TimeObserved,
                _outline.Time);
        }
    }

    /// <summary>Copies the event of a draft.</summary>
    public void Set(EventDraft draft)
    {
        ArgumentNullException.ThrowIfNull(draft);
        _outline.Set(draft);
        if (_bytes.Length < Length) _bytes = new byte[Length];
        _outline.Write(draft, _bytes);
    }

    /// <summary>Returns a copy that stays when this one changes.</summary>
    public EncodedEvent Copy() => new() { _bytes = _bytes.AsSpan(0, Length).ToArray(), _outline = _outline };

    /// <summary>Fills a draft with the event; its old contents are removed.</summary>
    public void CopyTo(EventDraft draft)
    {
        ArgumentNullException.ThrowIfNull(draft);
        draft.Set(View);
        (draft.Action, draft.Dataset, draft.ParserName) = (Action, Dataset, ParserName);
    }

    internal void Set(in EventOutline outline, ReadOnlySpan<byte> bytes)
    {
        _outline = outline;
        if (_bytes.Length < bytes.Length) _bytes = new byte[bytes.Length];
        bytes.CopyTo(_bytes);
    }
}

/// <summary>What an encoded event has besides its bytes, which are its header, its fields and its raw line.</summary>
internal struct EventOutline
{
    public EventWord? Action { get; private set; }

    public EventWord Dataset { get; private set; }

    public EventWord? ParserName { get; private set; }

    public long TimeObserved { get; private set; }

    public long Time { get; private set; }

    public int FieldsLength { get; private set; }

    public int RawLength { get; private set; }

    public readonly int Length => EventFormat.HeaderLength + FieldsLength + RawLength;

    public void Set(EventDraft draft)
    {
        (Action, Dataset, ParserName) = (draft.Action, draft.Dataset, draft.ParserName);
        (TimeObserved, Time) = (draft.TimeObserved, draft.Time.GetValueOrDefault());
        (FieldsLength, RawLength) = (draft.FieldsLength, draft.Raw.Length);
    }

    /// <summary>Writes the <see cref="Length"/> bytes of the draft that <see cref="Set"/> got last.</summary>
    public readonly void Write(EventDraft draft, Span<byte> destination)
    {
        draft.WriteHeader(destination[..EventFormat.HeaderLength]);
        draft.WriteFields(destination.Slice(EventFormat.HeaderLength, FieldsLength));
        draft.Raw.CopyTo(destination[(EventFormat.HeaderLength + FieldsLength)..]);
    }
}
