using System.Globalization;
using Massif.Cep;
using Massif.Client;
using Massif.Events;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>Selects alarms with a condition on their rule, their severity and the fields of their key.</summary>
internal static class AlarmQuery
{
    /// <summary>The field with the severity.</summary>
    public const string Severity = "massif.alarm.severity";

    private static readonly RecordField<AlarmInfo>[] Fields =
    [
        .. AlarmFields.All.Where(one => one.Name == Severity || FieldNames.TryParse(one.Name, out _))
            .Select(one => FieldOf(one.Name, one.Kind) with { Words = one.Words }),
    ];

    /// <summary>Parses a condition; a blank one matches all alarms. An invalid one matches none.</summary>
    public static (Predicate<AlarmInfo> Matches, string? Error) Parse(string? where)
    {
        if (string.IsNullOrWhiteSpace(where)) return (_ => true, null);
        var labels = Panel.LabelName.Matches(where).Select(label => FieldOf(label.Value, FieldKind.Text));
        return RecordFilter.TryParse<AlarmInfo>(where, [.. Fields, .. labels], out var matches, out var error)
            ? (matches, null)
            : (_ => false, error);
    }

    /// <summary>Returns the matching alarms whose last event is in a time range.</summary>
    public static IEnumerable<AlarmInfo> Select(IEnumerable<AlarmInfo> alarms, string? where, SearchSpan span)
    {
        var (matches, since, until) = (Parse(where).Matches, Sortable(span.Since), Sortable(span.Until));
        return alarms.Where(alarm =>
            string.CompareOrdinal(alarm.Last, since) >= 0 && string.CompareOrdinal(alarm.Last, until) < 0 && matches(alarm));
    }

    /// <summary>Returns the value of a field; null if the alarm lacks it.</summary>
    public static string? ValueOf(AlarmInfo alarm, string name) => name switch
    {
        "rule.id" => alarm.Rule,
        "rule.name" => alarm.Title,
        Severity => alarm.Severity,
        _ when alarm.Target is { } target && target.Field == name => target.Value,
        _ => alarm.Key.FirstOrDefault(part => part.Key == name).Value is { Length: > 0 } value ? value : null,
    };

    private static RecordField<AlarmInfo> FieldOf(string name, FieldKind kind) =>
        new(name, kind, alarm => ValueOf(alarm, name) is { } value ? [value] : []);

    // Alarms have nine decimals, so their times can be compared without parsing them.
    private static string Sortable(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fffffff'00Z'", CultureInfo.InvariantCulture);
}
