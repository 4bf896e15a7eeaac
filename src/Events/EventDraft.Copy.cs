using System.Numerics;

namespace Massif.Events;

/// <content>Continues an event that was encoded.</content>
public sealed partial class EventDraft
{
    /// <summary>Fills the draft with an event that a draft has encoded, except for its words; the old contents are removed.</summary>
    internal void Set(in EventView view)
    {
        Reset(view.Raw);
        (TimeObserved, Quality, ErrorMicros, Time, TimeOffsetMinutes) =
            (view.TimeObserved, view.Quality, view.ErrorMicros, view.Time, view.TimeOffsetMinutes);
        (Facility, Severity, Count, Flags) = (view.Facility, view.Severity, view.Count, view.Flags);
        (Category, Outcome) = (view.Category, view.Outcome);
        (Parser, ParserVersion, ConfidencePercent, Transport) =
            (view.Parser, view.ParserVersion, view.ConfidencePercent, view.Transport);

        // A draft writes tags, channel and attributes last, and here they have memory of their own.
        view.Tags.CopyTo(_tags);
        _tagsLength = view.Tags.Length;
        _channel = view.IsOfDefaultChannel ? default : view.Channel.ToArray();
        var values = view.Values;
        var attributes = view.AttributeBytes;
        if (_attributes.Length < attributes.Length) _attributes = new byte[attributes.Length];
        attributes.CopyTo(_attributes);
        _attributesLength = attributes.Length;
        _index.Forget();
        var texts = values[..^(_tagsLength + _channel.Length + attributes.Length)];
        texts.CopyTo(_area.AsSpan(_rawLength));
        _areaLength = _rawLength + texts.Length;

        _mask = view.Mask & ~EventFormat.LastFields;
        _fieldBytes = _tagsLength + _channel.Length + _attributesLength;
        var entry = 0;
        for (var rest = _mask; rest != 0; rest &= rest - 1, entry++)
        {
            var field = BitOperations.TrailingZeroCount(rest);
            var (first, second) = view.Entry(entry);
            if ((rest & (~rest + 1) & EventFormat.NumberFields) == 0)
            {
                first = first < values.Length ? first + (uint)_rawLength : first - (uint)values.Length;
                _fieldBytes += (int)second;
            }

            (_first[field], _second[field]) = (first, second);
        }
    }
}
