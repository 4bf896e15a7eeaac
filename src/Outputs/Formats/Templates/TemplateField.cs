using System.Text;
using Massif.Events;

namespace Massif.Outputs.Formats.Templates;

/// <summary>A field that a template names, with an optional conversion.</summary>
internal sealed class TemplateField
{
    private const string LabelPrefix = "labels.";

    private static readonly byte[] Version = Encoding.ASCII.GetBytes(Scales.Version);

    private readonly string _name;
    private readonly string? _conversion;
    private readonly EventField? _field;
    private readonly FieldKind _kind = FieldKind.Text;
    private readonly byte[]? _label;

    /// <summary>Looks up a field.</summary>
    /// <exception cref="FormatException">The field is unknown, or the conversion does not apply to it.</exception>
    public TemplateField(string name, string? conversion)
    {
        (_name, _conversion) = (name, conversion);
        if (FieldNames.TryParse(name, out var field) && field != EventField.Attributes)
            (_field, _name, _kind) = (field, FieldNames.NameOf(field), FieldNames.KindOf(field));
        else if (name.StartsWith(LabelPrefix, StringComparison.Ordinal) && name.Length > LabelPrefix.Length)
            _label = Encoding.UTF8.GetBytes(name[LabelPrefix.Length..]);
        else if (PodLabels.Names.Contains(name))
            _label = Encoding.UTF8.GetBytes(name);
        else if (!RecordFields.OwnNames.Contains(name))
            throw new FormatException($"names the unknown field \"{name}\"");

        var needs = conversion switch
        {
            null => null,
            "epoch" or "epoch_ms" => _kind == FieldKind.Time ? null : "a time field",
            "ipv4" or "ipv6" => _kind == FieldKind.Address ? null : "an address field",
            "cef_severity" => _field == EventField.Severity ? null : FieldNames.NameOf(EventField.Severity),
            _ => throw new FormatException(
                $"has the unknown filter \"{conversion}\"; use epoch, epoch_ms, ipv4, ipv6, cef_severity or the name of an escaping"),
        };
        if (needs is not null) throw new FormatException($"applies {conversion} to {name}, but it requires {needs}");
    }

    /// <summary>Returns the value in an event.</summary>
    /// <param name="view">The event.</param>
    /// <param name="id">Its ID.</param>
    /// <param name="buffer">Holds a formatted value; <see cref="TemplateValue.BufferBytes"/> long.</param>
    public TemplateValue Read(scoped in EventView view, EventId id, Span<byte> buffer)
    {
        if (_label is not null) return ReadLabel(view, buffer);
        if (_field is not { } field)
        {
            return _name switch
            {
                "event.id" => new(Descriptions.IdOf(id, buffer)),
                "event.kind" => new("event"u8),
                "observer.version" => new(Version),
                "massif.pipeline_tags" when view.HasTags => new(view.Tags),
                OrderMark.Name when view.Placement != EventPlacement.InOrder => new(OrderMark.Of(view)),
                "massif.summary" when view.Has(EventField.Message) => new(view.Text(EventField.Message)),
                _ => default,
            };
        }

        if (field == EventField.Time) return Convert(view.Time ?? view.TimeObserved, buffer);
        if (!view.Has(field)) return default;
        if (view.TryGetNumber(field, out var number)) return Convert(number, buffer);
        if (view.TryGetAddress(field, out var address))
        {
            address.TryFormat(buffer, out var length);
            return IsWanted(address) ? new(buffer[..length]) : default;
        }

        if (_kind != FieldKind.Set) return new(view.Text(field));
        return string.Join(',', EventTags.NamesOf(view)) is { Length: > 0 } tags ? new(Encoding.UTF8.GetBytes(tags)) : default;
    }

    /// <summary>Returns the value in a record that is not an event; see <see cref="RecordFields"/>.</summary>
    public TemplateValue Read(Dictionary<string, object> fields, Span<byte> buffer) => fields.GetValueOrDefault(_name) switch
    {
        long number => Convert(number, buffer),
        string text when _conversion is null || (IpAddress.TryParse(text, out var address) && IsWanted(address)) =>
            new(Encoding.UTF8.GetBytes(text)),
        _ => default,
    };

    private bool IsWanted(IpAddress address) => _conversion is null || _conversion == (address.IsIPv4 ? "ipv4" : "ipv6");

    private TemplateValue Convert(long number, Span<byte> buffer) => _conversion switch
    {
        "epoch" => TemplateValue.OfNumber(number / 1_000_000_000, buffer),
        "epoch_ms" => TemplateValue.OfNumber(Scales.Milliseconds(number), buffer),
        "cef_severity" => TemplateValue.OfNumber(Scales.TenOf((int)number), buffer),
        _ => _kind == FieldKind.Time ? TemplateValue.OfTime(number, buffer) : TemplateValue.OfNumber(number, buffer),
    };

    private TemplateValue ReadLabel(scoped in EventView view, Span<byte> buffer)
    {
        for (var labels = view.Attributes; labels.MoveNext();)
            if (labels.Name.SequenceEqual(_label)) return labels.IsNumber ? Convert(labels.Number, buffer) : new(labels.Value);
        return default;
    }
}
