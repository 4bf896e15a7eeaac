using System.Globalization;
using Massif.Cep;
using Massif.Events;

namespace Massif.Outputs.Formats.Idmef;

/// <summary>The contents of a record that both IDMEF versions can express.</summary>
/// <param name="Id">The record ID.</param>
/// <param name="Classification">For an alarm, the rule ID.</param>
/// <param name="Time">Nanoseconds since 1970 UTC.</param>
/// <param name="Severity">The syslog severity.</param>
/// <param name="Text">A one-sentence summary.</param>
internal sealed record IdmefAlert(string Id, string Classification, long Time, int Severity, string Text)
{
    public long Start { get; init; } = Time;

    public string Note { get; init; } = "";

    public IdmefEndpoint? Source { get; init; }

    public IdmefEndpoint? Target { get; init; }

    public IReadOnlyList<(string Id, string Url)> Techniques { get; init; } = [];

    /// <summary>Gets the record IDs of the first and the previous revision.</summary>
    public IReadOnlyList<string> Replaces { get; init; } = [];

    public bool IsAlarm { get; init; }

    public string? Withdrawal { get; init; }

    public static IdmefAlert Of(Alarm alarm)
    {
        const int Informational = 6;
        var fields = alarm.Target is { } target ? alarm.Key.Add(target) : alarm.Key;
        var (first, isWithdrawn) = (Descriptions.FindingOf(alarm), Descriptions.IsWithdrawn(alarm));
        var severity = isWithdrawn ? Informational : Scales.SyslogOf(alarm.Severity);
        var techniques = EcsAlarm.TechniquesOf(alarm).Concat(EcsAlarm.SubtechniquesOf(alarm));
        return new IdmefAlert(Descriptions.IdOf(alarm), alarm.RuleId, alarm.Last, severity, Descriptions.TextOf(alarm))
        {
            Start = alarm.First,
            Note = alarm.Description,
            Techniques = [.. techniques.Select(id => (id, $"https://attack.mitre.org/techniques/{id.Replace('.', '/')}/"))],
            Replaces = alarm.Revision switch { 1 => [], 2 => [first], _ => [first, $"{first}/{alarm.Revision - 1}"] },
            IsAlarm = true,
            Withdrawal = isWithdrawn ? Descriptions.WithdrawalOf(alarm) : null,
        }.WithEndpoints(wanted => fields.FirstOrDefault(one => FieldNames.TryParse(one.Field, out var known) && known == wanted).Value);
    }

    public static IdmefAlert Of(in EventView view, EventId id)
    {
        var fields = new Dictionary<EventField, string>();
        foreach (var field in FieldNames.All)
        {
            if (!view.Has(field)) continue;
            var kind = FieldNames.KindOf(field);
            if (kind == FieldKind.Text) fields[field] = EventText.Decode(view.Text(field));
            else if (view.TryGetAddress(field, out var address)) fields[field] = address.ToString();
            else if (view.TryGetNumber(field, out var number)) fields[field] = number.ToString(CultureInfo.InvariantCulture);
        }

        var name = fields.GetValueOrDefault(EventField.RuleName) ?? (view.Action.IsEmpty ? "event" : EventText.Decode(view.Action));
        return new IdmefAlert(id.ToString(), name, view.TimeObserved, view.Severity, fields.GetValueOrDefault(EventField.Message, ""))
        {
            Start = view.EventTime,
        }.WithEndpoints(field => fields.GetValueOrDefault(field));
    }

    // user.name is the account under attack, unless another field names that: then it is the one that acted.
    private IdmefAlert WithEndpoints(Func<EventField, string?> value)
    {
        var (user, changed) = (value(EventField.UserName), value(EventField.DestinationUser));
        var address = value(EventField.DestinationAddress);
        return this with
        {
            Source = IdmefEndpoint.Of(
                value(EventField.SourceAddress), value(EventField.SourceHost), value(EventField.SourcePort),
                value(EventField.SourceUser) ?? (changed is null ? null : user)),
            Target = IdmefEndpoint.Of(
                address, value(EventField.DestinationHost) ?? (address is null ? value(EventField.Host) : null),
                value(EventField.DestinationPort), changed ?? user),
        };
    }
}

/// <summary>The source or target of an alert.</summary>
internal sealed record IdmefEndpoint(IpAddress? Address, string? Host, int? Port, string? User)
{
    /// <summary>Returns null if nothing is known. A rule can fill its key from any field, so addresses and ports are validated.</summary>
    public static IdmefEndpoint? Of(string? address, string? host, string? port, string? user)
    {
        var endpoint = new IdmefEndpoint(
            address is not null && IpAddress.TryParse(address, out var parsed) ? parsed : null, host,
            ushort.TryParse(port, CultureInfo.InvariantCulture, out var number) ? number : null, user);
        return endpoint is (null, null, null, null) ? null : endpoint;
    }
}
