using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Definitions;

namespace Massif.Admin;

/// <summary>The <c>fields</c> of an example's line. Unlike a parser, an example can also set addresses, times and the header.</summary>
internal sealed class ExampleFields
{
    private readonly FieldValues _values = new() { HasAnyTags = true };
    private readonly List<(EventField Field, JsonElement Value)> _others = [];
    private long? _first, _last;

    /// <summary>Returns the fields of a line, or null and the first error.</summary>
    public static ExampleFields? Of(ExampleLine line, out string? error)
    {
        var fields = new ExampleFields();
        error = line.Fields.Select(field => fields.Add(field.Key, field.Value)).FirstOrDefault(wrong => wrong is not null);
        return error is null ? fields : null;
    }

    public void Apply(EventDraft draft)
    {
        _values.Apply(draft);
        foreach (var (field, value) in _others) EventJsonReader.Set(field, value, draft);
        if ((_first ?? _last) is { } first) draft.SetSpan(first, _last ?? first);
    }

    // The reader of JSON ignores or truncates what a field cannot hold.
    private static bool Holds(EventField field, JsonElement json, string value)
    {
        var (draft, encoded, text) = (new EventDraft(), new EncodedEvent(), new byte[256]);
        try
        {
            draft.Reset([]);
            EventJsonReader.Set(field, json, draft);
            encoded.Set(draft);
            return encoded.View.TryFormat(field, text, out var length) && Encoding.UTF8.GetString(text, 0, length) == value;
        }
        catch (Exception wrong) when (wrong is FormatException or ArgumentException or InvalidOperationException)
        {
            return false;
        }
    }

    private string? Add(string name, string value)
    {
        if (!FieldNames.TryParse(name, out var field)) return _values.Add(name, value);
        var (kind, json) = (FieldNames.KindOf(field), JsonElement.Parse($"\"{JsonEncodedText.Encode(value)}\""));
        switch (field)
        {
            case EventField.Original: return $"'{name}' is the line itself";
            case EventField.Late: return $"'{name}' follows from @timestamp and event.created; set those";
            case EventField.Attributes: return "set each label by its name, such as labels.team";
            case var _ when kind == FieldKind.Address:
                if (!IpAddress.TryParse(value, out _)) return $"{name}: '{value}' is not an IP address";
                break;
            case var _ when kind == FieldKind.Time:
                if (!Rfc3339.TryParse(value, out var time)) return $"{name}: '{value}' is not a time such as 2026-12-01T08:00:00Z";
                if (field == EventField.TimeFirst) _first = time;
                if (field == EventField.TimeLast) _last = time;
                break;
            case < EventField.Channel or EventField.Category or EventField.Outcome or EventField.Action or EventField.Dataset
                or EventField.Level or EventField.Flags:
                return _values.Add(name, value);
            default:
                if (kind == FieldKind.Number && long.TryParse(value, CultureInfo.InvariantCulture, out var number))
                    json = JsonElement.Parse(value = number.ToString(CultureInfo.InvariantCulture));
                if (!Holds(field, json, value)) return $"'{value}' is not a value of {name}";
                break;
        }

        _others.Add((field, json));
        return null;
    }
}
