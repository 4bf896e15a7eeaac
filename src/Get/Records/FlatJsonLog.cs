using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Records;

/// <summary>
/// A shortcut for the most common JSON log line: a flat object without escapes that has one message and a level. It allocates nothing
/// and gives the same event as <see cref="JsonLogParser"/>, which reads everything else.
/// </summary>
internal static class FlatJsonLog
{
    private const int LabelsMax = 24;

    /// <summary>Reads an object into the draft. If it has another form, returns false and changes nothing.</summary>
    /// <exception cref="JsonException">The text is not valid JSON.</exception>
    public static bool TryRead(ReadOnlySpan<byte> json, scoped in ReceiveContext context, EventDraft draft)
    {
        if (json.Contains((byte)'\\')) return false;
        Span<(Range Name, Range Value)> labels = stackalloc (Range, Range)[LabelsMax];
        var reader = new Utf8JsonReader(json);
        var count = 0;
        var found = new Found { App = draft.Text(EventField.App), ProcId = draft.Text(EventField.ProcId) };
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.ValueSpan;
            var nameAt = RangeOf(reader);
            if (name.Length > RecordFields.NameBytesMax || MessageLabel.IsReserved(name) || !reader.Read()) return false;
            if (reader.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray or JsonTokenType.Null) return false;
            var value = reader.ValueSpan;
            if (IsTextName(name))
            {
                if (reader.TokenType != JsonTokenType.String || value.IsEmpty || !found.Text.IsEmpty) return false;
                found.Text = value;
            }
            else if (!found.TrySet(name.SequenceEqual("host"u8) ? Fact.None : FactNames.Of(name), value) && !name.IsEmpty && !value.IsEmpty)
            {
                if (count == LabelsMax) return false;
                labels[count++] = (nameAt, RangeOf(reader));
            }
        }

        if (!json[(int)reader.BytesConsumed..].TrimStart((byte)' ').IsEmpty || found.Text.IsEmpty || found.Severity is null) return false;
        found.Set(json, context, draft);
        foreach (var (name, value) in labels[..count]) draft.AddAttribute(json[name], json[value]);
        return true;
    }

    private static Range RangeOf(in Utf8JsonReader reader)
    {
        var from = (int)reader.TokenStartIndex + (reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName ? 1 : 0);
        return from..(from + reader.ValueSpan.Length);
    }

    private static bool IsTextName(ReadOnlySpan<byte> name)
    {
        foreach (var known in JsonLogParser.TextNames)
            if (known.Length == name.Length && Ascii.Equals(name, known)) return true;
        return false;
    }

    /// <summary>The values that do not become labels. The first valid one of each kind counts, as in <see cref="RecordFields"/>.</summary>
    private ref struct Found
    {
        public ReadOnlySpan<byte> Text;
        public ReadOnlySpan<byte> App;
        public ReadOnlySpan<byte> ProcId;
        public int? Severity;

        private ReadOnlySpan<byte> _host;
        private ReadOnlySpan<byte> _firstTime;
        private bool _hasTimeField;
        private long? _time;

        public bool TrySet(Fact fact, ReadOnlySpan<byte> value)
        {
            if (fact == Fact.Time && !_hasTimeField)
            {
                _firstTime = value;
                _hasTimeField = true;
            }

            return fact switch
            {
                Fact.Host => TrySetName(ref _host, value),
                Fact.App => TrySetName(ref App, value),
                Fact.ProcId => TrySetName(ref ProcId, value),
                Fact.Time => _time is null && (_time = FactValues.Time(value)) is not null,
                Fact.Severity => Severity is null && (Severity = FactValues.Severity(value)) is not null,
                Fact.Level => Severity is null && (Severity = FactValues.Level(value)) is not null,
                _ => false,
            };
        }

        public readonly void Set(ReadOnlySpan<byte> json, scoped in ReceiveContext context, EventDraft draft)
        {
            draft.SetText(EventField.Message, json.Slice(json.IndexOf(Text), Text.Length));
            ControlCharacters.Mark(Text, draft);
            draft.Severity = Severity.GetValueOrDefault();
            if (draft.Time is null && _time is { } time) JsonLogParser.SetTime(time, _firstTime, context, draft);
            JsonLogParser.SetOrigin(_host, App, ProcId, draft);
        }

        private static bool TrySetName(scoped ref ReadOnlySpan<byte> known, ReadOnlySpan<byte> value)
        {
            if (!known.IsEmpty || value.Length is 0 or > RecordFields.NameBytesMax) return false;
            known = value;
            return true;
        }
    }
}
