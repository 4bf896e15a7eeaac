namespace Massif.Events;

/// <content>The words of a pipeline in <c>tags</c>. They have room of their own, which no field and no attribute can take.</content>
public sealed partial class EventDraft
{
    private readonly byte[] _tags = new byte[EventTags.BytesMax];
    private int _tagsLength;

    private ReadOnlySpan<byte> Tags => _tags.AsSpan(0, _tagsLength);

    /// <summary>Adds a word to <c>tags</c>. Returns false if it is there already, or has no room; the event is flagged then.</summary>
    /// <remarks>It is only for the edge itself. No input and no parser may pass on a word of a sender.</remarks>
    public bool AddTag(EventWord word)
    {
        if (EventTags.Contains(Tags, word.Utf8)) return false;
        var at = _tagsLength == 0 ? 0 : _tagsLength + 1;
        if (at + word.Utf8.Length > _tags.Length)
        {
            Flags |= EventFlags.FieldOverLimit;
            return false;
        }

        if (at > 0) _tags[at - 1] = EventTags.Separator;
        word.Utf8.CopyTo(_tags.AsSpan(at));
        _fieldBytes += at + word.Utf8.Length - _tagsLength;
        _tagsLength = at + word.Utf8.Length;
        return true;
    }
}
