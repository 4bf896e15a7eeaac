namespace Massif.Events;

/// <summary>The words in the header of an event, as objects.</summary>
/// <param name="Action">The action; null if it is unknown.</param>
/// <param name="Dataset">The kind of source.</param>
/// <param name="ParserName">The name of the parser; null if none read the message.</param>
public readonly record struct HeaderWords(EventWord? Action, EventWord Dataset, EventWord? ParserName);

/// <summary>
/// A copy of one event in its binary form, outside of a batch: its header, its fields and its raw line. Conditions can test it, and a draft
/// can continue with it. The memory is reused for the next event; not thread-safe.
/// </summary>
public sealed class EncodedEvent
{
    private byte[] _bytes = [];
    private int _at;
    private int _fieldsLength;
    private int _rawLength;
    private long _timeObserved;
    private long _time;

    /// <summary>Creates an empty one.</summary>
    public EncodedEvent()
    {
    }

    /// <summary>Creates one whose bytes are in a memory that it shares with others.</summary>
    internal EncodedEvent(byte[] shared) => _bytes = shared;

    /// <summary>Gets the size of the copy in bytes.</summary>
    public int Length => EventFormat.HeaderLength + _fieldsLength + _rawLength;

    /// <summary>Gets the action, as the draft had it.</summary>
    public EventWord? Action { get; private set; }

    /// <summary>Gets the kind of source, as the draft had it.</summary>
    public EventWord Dataset { get; private set; } = Datasets.Generic;

    /// <summary>Gets the name of the parser, as the draft had it.</summary>
    public EventWord? ParserName { get; private set; }

    /// <summary>Gets the event, valid until this copy gets another one.</summary>
    public EventView View => new(
        _bytes.AsSpan(_at, EventFormat.HeaderLength),
        _bytes.AsSpan(_at + EventFormat.HeaderLength, _fieldsLength),
        _bytes.AsSpan(_at + EventFormat.HeaderLength + _fieldsLength, _rawLength),
        _rawLength,
        _timeObserved,
        _time);

    /// <summary>Copies the event of a draft.</summary>
    public void Set(EventDraft draft)
    {
        if (TrySet(draft, 0)) return;
        _bytes = new byte[Length];
        TrySet(draft, 0);
    }

    /// <summary>Copies another event. The memory is reused unless it is too small or much too large.</summary>
    public void Set(EncodedEvent other)
    {
        const int Alignment = 32;
        var bytes = other._bytes.AsSpan(other._at, other.Length);
        if (bytes.Length > _bytes.Length || bytes.Length + (2 * Alignment) < _bytes.Length)
            _bytes = new byte[(bytes.Length + Alignment - 1) / Alignment * Alignment];
        bytes.CopyTo(_bytes);
        (_at, _fieldsLength, _rawLength) = (0, other._fieldsLength, other._rawLength);
        (_timeObserved, _time) = (other._timeObserved, other._time);
        (Action, Dataset, ParserName) = (other.Action, other.Dataset, other.ParserName);
    }

    /// <summary>Returns a copy that stays when this one changes.</summary>
    public EncodedEvent Copy() => new(_bytes.AsSpan(_at, Length).ToArray())
    {
        _fieldsLength = _fieldsLength,
        _rawLength = _rawLength,
        _timeObserved = _timeObserved,
        _time = _time,
        Action = Action,
        Dataset = Dataset,
        ParserName = ParserName,
    };

    /// <summary>Fills a draft with the event; its old contents are removed.</summary>
    public void CopyTo(EventDraft draft)
    {
        draft.Set(View);
        (draft.Action, draft.Dataset, draft.ParserName) = (Action, Dataset, ParserName);
    }

    /// <summary>Copies an event that was opened without its raw line to a place in the memory. False if it does not fit.</summary>
    internal bool TrySet(in EventView view, ReadOnlySpan<byte> raw, in HeaderWords words, int at)
    {
        (_at, _fieldsLength, _rawLength) = (at, view.FieldBytes.Length, raw.Length);
        if (Length > _bytes.Length - at) return false;
        (Action, Dataset, ParserName) = words;
        (_timeObserved, _time) = (view.TimeObserved, view.TimeStored);
        var bytes = _bytes.AsSpan(at);
        view.HeaderBytes.CopyTo(bytes);
        view.FieldBytes.CopyTo(bytes[EventFormat.HeaderLength..]);
        raw.CopyTo(bytes[(EventFormat.HeaderLength + _fieldsLength)..]);
        return true;
    }

    /// <summary>Copies the event of a draft to a place in the memory. If it does not fit, only <see cref="Length"/> is valid.</summary>
    internal bool TrySet(EventDraft draft, int at)
    {
        var raw = draft.Raw;
        (_at, _fieldsLength, _rawLength) = (at, draft.FieldsLength, raw.Length);
        if (Length > _bytes.Length - at) return false;
        (Action, Dataset, ParserName) = (draft.Action, draft.Dataset, draft.ParserName);
        (_timeObserved, _time) = (draft.TimeObserved, draft.Time.GetValueOrDefault());
        var bytes = _bytes.AsSpan(at);
        draft.WriteHeader(bytes);
        draft.WriteFields(bytes.Slice(EventFormat.HeaderLength, _fieldsLength));
        raw.CopyTo(bytes[(EventFormat.HeaderLength + _fieldsLength)..]);
        return true;
    }
}
