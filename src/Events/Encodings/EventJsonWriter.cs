using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Runtime.Intrinsics;
using System.Text.Json;

namespace Massif.Events;

/// <summary>
/// Writes events as <see cref="EventJson"/> does, byte for byte, in a fraction of the time: what events with equal headers share is
/// text that is made once.
/// </summary>
/// <remarks>Used by one thread at a time.</remarks>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It is empty then.")]
public sealed class EventJsonWriter
{
    private const int TemplatesMax = 256; // A faulty edge can use another header for each event.

    private readonly Dictionary<HeaderKey, EventJsonTemplate> _templates = [];
    private readonly ArrayBufferWriter<byte> _members = new();
    private readonly Utf8JsonWriter _json;
    private readonly TimeText _timeInLine = new();
    private readonly TimeText _otherTime = new();
    private EventJsonTemplate? _last;
    private HeaderKey _lastKey;
    private EventId _batch; // Whose id begins with _idStart.
    private byte[] _idStart = [];

    /// <summary>Makes a writer.</summary>
    public EventJsonWriter() => _json = new(_members, new() { SkipValidation = true });

    /// <summary>Writes one event as an object, with <paramref name="more"/> members that each begin with a comma.</summary>
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id, ReadOnlySpan<byte> more = default)
    {
        var text = new JsonText(destination);
        text.Add("{\"event.id\":\""u8);
        text.Add(IdStartOf(id));
        text.Add(id.Index);
        text.Add("\""u8);
        if (!more.IsEmpty) text.Add(more);
        var template = TemplateOf(view);
        foreach (ref readonly var part in template.Parts.AsSpan())
        {
            text.Add(part.Before);
            switch (part.Kind)
            {
                case JsonValue.Text: text.AddEscaped(view.BytesAt(part.Entry)); break;
                case JsonValue.Number: text.Add(view.NumberAt(part.Entry)); break;
                case JsonValue.Address: text.Add(AddressOf(view.BytesAt(part.Entry))); break;
                case JsonValue.Raw: text.AddEscaped(view.Raw); break;
                case JsonValue.Time: AddTime(ref text, view, part.Field); break;
                case JsonValue.Late: text.Add(Lateness.MillisecondsOf(view)); break;
                default: AddMembers(ref text, view, part.Field); break;
            }
        }

        text.Add(template.End);
        text.Flush();
    }

    private EventJsonTemplate TemplateOf(in EventView view)
    {
        var key = HeaderKey.Of(view.HeaderBytes, view.Has(EventField.Late));
        if (_last is not null && key == _lastKey) return _last;
        if (!_templates.TryGetValue(key, out var template))
        {
            if (_templates.Count == TemplatesMax) _templates.Clear();
            _templates.Add(key, template = new(view, _json));
        }

        (_last, _lastKey) = (template, key);
        return template;
    }

    /// <summary>Returns the id without the index, in JSON; all events of a batch have it in common.</summary>
    private byte[] IdStartOf(EventId id)
    {
        if (_idStart.Length > 0 && _batch == id with { Index = 0 }) return _idStart;
        _batch = id with { Index = 0 };
        var start = string.Create(CultureInfo.InvariantCulture, $"{id.Edge}/{id.Incarnation}/{id.Seq}/");
        return _idStart = JsonEncodedText.Encode(start).EncodedUtf8Bytes.ToArray();
    }

    private static IpAddress AddressOf(ReadOnlySpan<byte> bytes)
    {
        IpAddress.TryRead(bytes, out var address); // The batch was checked when it was opened.
        return address;
    }

    private void AddTime(ref JsonText text, in EventView view, EventField field)
    {
        if (!view.TryGetNumber(field, out var time)) time = view.TimeObserved; // ECS requires @timestamp.
        text.Add((field == EventField.Time ? _timeInLine : _otherTime).Of(time));
    }

    /// <summary>Adds what one field makes several members of, or an object: that is rare.</summary>
    private void AddMembers(ref JsonText text, in EventView view, EventField field)
    {
        _members.ResetWrittenCount();
        _json.Reset(_members);
        _json.WriteStartObject();
        EventJson.WriteField(_json, view, field);
        _json.WriteEndObject();
        _json.Flush();
        var members = _members.WrittenSpan[1..^1];
        if (members.IsEmpty) return;
        text.Add(","u8);
        text.Add(members);
    }

    /// <summary>A time as a value. Most events have the time of the one before, or are of the same second.</summary>
    private sealed class TimeText
    {
        private readonly byte[] _text = [(byte)'"', .. new byte[Rfc3339.Length], (byte)'"'];
        private long? _time;
        private long _second;

        public ReadOnlySpan<byte> Of(long time)
        {
            if (time == _time) return _text;
            var second = Math.DivRem(time, 1_000_000_000, out var fraction);
            if (_time >= 0 && fraction >= 0 && second == _second) Rfc3339.FormatFraction(fraction, _text.AsSpan(1));
            else Rfc3339.Format(time, _text.AsSpan(1));
            (_time, _second) = (time, second);
            return _text;
        }
    }

    /// <summary>The header of an event without the lengths of its texts, and whether the event is late.</summary>
    private readonly record struct HeaderKey(
        ulong Flags, ulong Mask, ulong ErrorAndCount, uint Others, ulong Numbers,
        Vector256<byte> Action, Vector256<byte> Dataset, Vector256<byte> ParserName, bool IsLate)
    {
        public static HeaderKey Of(ReadOnlySpan<byte> header, bool isLate) => new(
            BinaryPrimitives.ReadUInt64LittleEndian(header[EventFormat.FlagsAt..]),
            BinaryPrimitives.ReadUInt64LittleEndian(header[EventFormat.MaskAt..]),
            BinaryPrimitives.ReadUInt64LittleEndian(header[EventFormat.ErrorAt..]),
            BinaryPrimitives.ReadUInt32LittleEndian(header[EventFormat.OffsetMinutesAt..]),
            BinaryPrimitives.ReadUInt64LittleEndian(header[EventFormat.QualityAt..]),
            Vector256.Create(EventFormat.WordAt(header, EventFormat.ActionAt)),
            Vector256.Create(EventFormat.WordAt(header, EventFormat.DatasetAt)),
            Vector256.Create(EventFormat.WordAt(header, EventFormat.ParserNameAt)),
            isLate);
    }
}
