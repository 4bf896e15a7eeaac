namespace Massif.Contracts;

/// <summary>An event. Field names follow the Elastic Common Schema, or start with <c>massif.</c>. Unset fields are omitted.</summary>
/// <remarks>It has no properties, because its fields are defined by the event schema.</remarks>
public sealed record EventRecord;

/// <summary>A revision of an alarm. An alarm represents one attack, and gets new revisions while the attack continues.</summary>
/// <param name="Id">32 hex digits, equal for all revisions.</param>
/// <param name="Revision">Number of the revision, from 1.</param>
/// <param name="Rule">ID of the rule.</param>
/// <param name="Version">Version of the rule.</param>
/// <param name="Title">Title of the rule.</param>
/// <param name="Severity"><c>low</c>, <c>medium</c>, <c>high</c> or <c>critical</c>.</param>
/// <param name="Edge">The edge of the last event; empty for an alarm without events.</param>
/// <param name="Class"><c>bulk</c> or <c>urgent</c>.</param>
/// <param name="Edges">All edges that contributed events.</param>
/// <param name="Channels">All channels that contributed events.</param>
/// <param name="Replayed">Whether the events were replayed from old log files.</param>
/// <param name="Key">The fields that all events have in common.</param>
/// <param name="First">Time of the first event: RFC 3339, UTC, with nanoseconds.</param>
/// <param name="Last">Time of the last event.</param>
/// <param name="Closes">When the alarm closes unless another event arrives.</param>
/// <param name="Count">The cumulative value that the rule measures: a number of events or distinct values, or a sum.</param>
/// <param name="Events">IDs of the events since the previous revision.</param>
/// <param name="EventsOmitted">Number of additional events not listed.</param>
/// <param name="Target">The attacked machine, if the key names none. Absent if unknown, and at feature level 1.</param>
/// <param name="Process">The finding, if the rule is a process.</param>
/// <param name="Lists">The indicator lists that matched. Absent if none did, and below feature level 3.</param>
/// <param name="Incident">ID of its incident. Absent below feature level 3.</param>
/// <param name="Moves">How often this revision has changed its incident or links, if it has. Each change lists it again.</param>
/// <param name="Related">Further addresses, hosts and accounts of the event that raised it.</param>
/// <param name="Links">The other names and addresses that its entities had.</param>
/// <param name="LateSeconds">How long after <c>last</c> the rules got that event. Absent below two minutes.</param>
/// <param name="Withdrawn"><c>merged</c> or <c>refuted</c>, if late events have withdrawn the alarm.</param>
public sealed record AlarmRecord(
    string Id,
    int Revision,
    string Rule,
    int Version,
    string Title,
    string Severity,
    string Edge,
    string Class,
    IReadOnlyList<string> Edges,
    IReadOnlyList<string> Channels,
    bool Replayed,
    OrderedDictionary<string, string> Key,
    string First,
    string Last,
    string Closes,
    long Count,
    IReadOnlyList<string> Events,
    int EventsOmitted,
    AlarmTarget? Target = null,
    AlarmFinding? Process = null,
    IReadOnlyList<string>? Lists = null,
    string? Incident = null,
    int? Moves = null,
    OrderedDictionary<string, string>? Related = null,
    IReadOnlyList<AlarmLink>? Links = null,
    long? LateSeconds = null,
    string? Withdrawn = null);

/// <summary>An address that a host or an account had, or from which it logged in.</summary>
/// <param name="Name">The host or account.</param>
/// <param name="Address">The address.</param>
/// <param name="Source"><c>asset</c>, <c>scan</c>, <c>dhcp</c>, <c>vpn</c>, <c>host</c>, <c>sender</c> or <c>login</c>.</param>
/// <param name="Channel">The channel of the events that showed it. Absent for an asset or scan, as are the times.</param>
/// <param name="First">When it was first seen, RFC 3339.</param>
/// <param name="Last">When it was last seen before the alarm was raised.</param>
public sealed record AlarmLink(
    string Name, string Address, string Source, string? Channel = null, string? First = null, string? Last = null);

/// <summary>What a process found in a case.</summary>
/// <param name="Kind"><c>deviated</c>, <c>violated</c>, <c>inevitable</c>, <c>possible</c> or <c>due_soon</c>.</param>
/// <param name="Goal">Name of the goal; empty for a deviation.</param>
/// <param name="Activity">The latest activity of the case.</param>
/// <param name="Steps">The fewest activities to the violation when it was predicted; 0 if that does not apply.</param>
/// <param name="Withdrawn">Whether the prediction no longer holds.</param>
/// <param name="CameTrue">Whether the predicted violation occurred.</param>
public sealed record AlarmFinding(string Kind, string Goal, string Activity, int Steps, bool Withdrawn, bool CameTrue);

/// <summary>The destination, or else the host, of the event that raised an alarm.</summary>
/// <param name="Field"><c>destination.ip</c> or <c>host.name</c>.</param>
/// <param name="Value">The value of that field.</param>
public sealed record AlarmTarget(string Field, string Value);
