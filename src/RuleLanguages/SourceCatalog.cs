using System.Collections.Frozen;

namespace Massif.RuleLanguages;

/// <summary>Which fields the parsers give to the events of each dataset. It decides whether a rule can ever raise an alarm.</summary>
public sealed class SourceCatalog
{
    // What the header of a line gives, or the edge itself, whatever the parser for the message finds.
    private static readonly FrozenSet<string> OfEveryEvent = new[]
    {
        "@timestamp", "event.created", "event.dataset", "event.module", "event.original", "host.name", "log.level", "log.source.address",
        "log.syslog.appname", "log.syslog.facility.code", "log.syslog.hostname", "log.syslog.procid", "log.syslog.severity.code",
        "massif.channel", "massif.count", "massif.parser.name", "message", "process.name", "tags",
    }.ToFrozenSet(StringComparer.Ordinal);

    private readonly Dictionary<string, HashSet<string>> _fields = new(StringComparer.Ordinal);

    /// <summary>Gets the names of the datasets, in alphabetical order.</summary>
    public IEnumerable<string> Datasets => _fields.Keys.Order(StringComparer.Ordinal);

    /// <summary>Returns whether an event can have a field whichever parser reads its message.</summary>
    public static bool IsOfEveryEvent(string field) => OfEveryEvent.Contains(field);

    /// <summary>Adds fields of a dataset (<c>source.ip</c>, <c>labels.NAME</c>).</summary>
    public void Add(string dataset, IEnumerable<string> fields)
    {
        if (!_fields.TryGetValue(dataset, out var known)) _fields.Add(dataset, known = new(StringComparer.Ordinal));
        known.UnionWith(fields);
    }

    /// <summary>Returns whether the events of a dataset have a label for each Windows EventData value.</summary>
    public bool GivesEventData(string dataset) => Gives(dataset, "winlog.event_data.*");

    /// <summary>Returns whether events of a dataset can have the field.</summary>
    public bool Gives(string dataset, string field) =>
        OfEveryEvent.Contains(field) || (_fields.TryGetValue(dataset, out var fields)
            && (fields.Contains(field) || (field.StartsWith("labels.", StringComparison.Ordinal) && fields.Contains("labels.*"))));
}
