using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>Finds alarms and incidents about something that people name: a host, a person, an address, a network, or a rule.</summary>
public sealed class AlarmFilter
{
    private readonly string _about;
    private readonly AssetNetwork? _network;
    private readonly AlarmFilter[] _words; // Empty unless there are several.

    /// <summary>Makes the filter.</summary>
    /// <param name="about">
    /// An address or a network, in which an address of the key is; or a part of the name or title of the rule, or of a value of the key,
    /// in upper or lower case.
    /// </param>
    public AlarmFilter(string about)
    {
        _about = about.Trim();
        _network = AssetNetwork.TryParse(_about, out var network) ? network : null;
        var words = _about.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        _words = words.Length > 1 ? [.. words.Distinct().Select(word => new AlarmFilter(word))] : [];
    }

    /// <summary>Gets whether a name also matches targets. Scripts that close the alarms of a scanner must not get those.</summary>
    public bool MatchesTargets { get => field && _network is null; init; }

    /// <summary>Gets whether an address also matches the alarms of its holder. For incidents, it always does.</summary>
    public bool FollowsAddresses { get; init; }

    /// <summary>Returns whether an alarm is about it.</summary>
    public bool Holds(AlarmInfo alarm)
    {
        var key = alarm.Key.Select(field => new AlarmKeyField(field.Key, field.Value));
        // A script that closes the alarms of a scanner's address must not get a break-in on that machine.
        var links = _network is null || FollowsAddresses ? alarm.Links : [];
        return Holds(alarm.Rule, alarm.Title, alarm.Target is { } target && MatchesTargets ? [.. key, target] : [.. key], links);
    }

    /// <summary>Returns whether the title or an alarm of an incident is about it, or about each of its words.</summary>
    /// <remarks>A name always matches targets.</remarks>
    public bool Holds(Incident incident)
    {
        if (_words.Length > 0 && Array.TrueForAll(_words, word => word.Holds(incident))) return true;
        if (_network is null && incident.Title.Contains(_about, StringComparison.OrdinalIgnoreCase)) return true;
        return incident.Alarms.Any(alarm => Holds(alarm.Rule, alarm.Title, _network is null ? alarm.Fields : alarm.Key, alarm.Links));
    }

    /// <summary>Returns fields, followed by the names and addresses that are linked to them.</summary>
    public static IEnumerable<AlarmKeyField> WithLinked(IReadOnlyList<AlarmKeyField> fields, IReadOnlyList<EntityLink> links) =>
        fields.Concat(links.SelectMany(link => fields.Select(link.Across)).OfType<AlarmKeyField>());

    private bool Holds(string rule, string title, IReadOnlyList<AlarmKeyField> fields, IReadOnlyList<EntityLink> links)
    {
        var all = WithLinked(fields, _network is { Bits: < 128 } ? [] : links).ToList();
        return Holds(rule, title, all.Select(field => field.Value)) || all.Exists(field => EntityName.Names(field, _about));
    }

    private bool Holds(string rule, string title, IEnumerable<string> values) => _network is { } network
        ? values.Any(value => IpAddress.TryParse(value, out var address) && network.Has(address))
        : values.Append(rule).Append(title).Any(text => text.Contains(_about, StringComparison.OrdinalIgnoreCase));
}
