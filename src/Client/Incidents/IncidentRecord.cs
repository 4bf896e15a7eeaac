using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Massif.Query;

namespace Massif.Client;

/// <summary>An incident, as <c>massif incident ls --json</c> prints it.</summary>
/// <param name="Id">32 hex digits.</param>
/// <param name="Tenant">Its tenant, in a list of all tenants.</param>
/// <param name="Title">What happened.</param>
/// <param name="Severity"><c>low</c>, <c>medium</c>, <c>high</c> or <c>critical</c>.</param>
/// <param name="Risk">From 0 to 100.</param>
/// <param name="State"><c>open</c>, <c>acknowledged</c>, <c>snoozed</c>, <c>closed</c> or <c>unknown</c>.</param>
/// <param name="Assignees">Who works on its alarms.</param>
/// <param name="First">Time of the first event, RFC 3339.</param>
/// <param name="Last">Time of the last event.</param>
/// <param name="Count">The sum of what its rules have counted.</param>
/// <param name="Techniques">The techniques of ATT&amp;CK.</param>
/// <param name="Entities">The addresses, hosts and accounts that it concerns.</param>
/// <param name="Alarms">Its alarms.</param>
/// <param name="Links">Which names and addresses belong together. Only a single incident has this and the following members.</param>
/// <param name="Owner">Who owns the case.</param>
/// <param name="Notes">The comments.</param>
/// <param name="Actions">What was done.</param>
/// <param name="Attachments">The attached events and searches.</param>
/// <param name="Blocks">The commands about its addresses.</param>
/// <param name="Records">The kept records.</param>
/// <param name="EvictedAlarms">The IDs of alarms that only the case remembers.</param>
/// <param name="Warnings">What could not be read.</param>
public sealed record IncidentRecord(
    string Id, string? Tenant, string Title, string Severity, int Risk, string State, IReadOnlyList<string> Assignees, string First,
    string Last, long Count, IEnumerable<string> Techniques, IEnumerable<IncidentEntity> Entities, IEnumerable<IncidentMember> Alarms,
    IEnumerable<AlarmLink>? Links = null, string? Owner = null, IEnumerable<IncidentNote>? Notes = null,
    IEnumerable<IncidentStep>? Actions = null, IEnumerable<CaseAttachment>? Attachments = null, IEnumerable<IncidentBlock>? Blocks = null,
    IEnumerable<IncidentKeptRecord>? Records = null, IEnumerable<string>? EvictedAlarms = null, IReadOnlyList<string>? Warnings = null)
{
    /// <summary>Describes an incident. A single one can have its case, and the log lines of its alarms.</summary>
    public static IncidentRecord Of(
        IncidentInfo info, AlarmWork work, Assets assets, IncidentCase? whole = null, IReadOnlyDictionary<string, AlarmLines>? lines = null)
    {
        var (incident, state, assignees) = info;
        var record = new IncidentRecord(
            incident.Id, null, incident.Title, YamlMap.Word(incident.Severity), incident.Risk, work.WordOf(state), assignees,
            Rfc3339.ToString(incident.First), Rfc3339.ToString(incident.Last), incident.Count,
            incident.Alarms.SelectMany(alarm => alarm.Techniques).Distinct().Order(StringComparer.Ordinal),
            incident.Entities.Select(entity => Describe(entity, assets.Find(entity))),
            incident.Alarms.Select(alarm => Describe(alarm, work, lines?.GetValueOrDefault(alarm.Id))));
        return whole is null ? record : record with
        {
            Links = incident.Links().Select(Describe),
            Owner = whole.File.Owner,
            Notes = whole.Actions().Where(one => one.Text is not null)
                .Select(one => new IncidentNote(one.Time.UtcDateTime, one.By, one.Text!)),
            Actions = whole.Actions()
                .Select(one => new IncidentStep(one.Time.UtcDateTime, one.By, ChangeWording.Of(one.Action), one.Ledger)),
            Attachments = whole.Attachments.Select(one => one.Item),
            Blocks = whole.Blocks.Select(one => Describe(one.Command, one.State)),
            Records = whole.Records.Select(one => new IncidentKeptRecord(one.Id, YamlMap.Word(one.State), one.Until.UtcDateTime)),
            EvictedAlarms = whole.Evicted.Select(one => one.Id),
            Warnings = whole.Warnings,
        };
    }

    private static IncidentBlock Describe(CommandRecord one, string detail) =>
        new(one.Id, YamlMap.Word(one.Action), one.Target, BlockEnforcement.WordOf(one), detail);

    private static AlarmLink Describe(EntityLink link) => link.Last == 0
        ? new(link.Name, link.Address, link.Source)
        : new(link.Name, link.Address, link.Source, First: Rfc3339.ToString(link.First), Last: Rfc3339.ToString(link.Last));

    private static IncidentEntity Describe(AlarmKeyField entity, Asset? asset) =>
        new(entity.Field, entity.Value, asset?.Name, asset?.Worth, asset is { Owner.Length: > 0 } ? asset.Owner : null);

    private static IncidentMember Describe(IncidentAlarm alarm, AlarmWork work, AlarmLines? lines) => new(
        alarm.Id, alarm.Rule, alarm.Title, YamlMap.Word(alarm.Severity), alarm.Key.ToDictionary(field => field.Field, field => field.Value),
        Rfc3339.ToString(alarm.First), Rfc3339.ToString(alarm.Last), alarm.Timing.LateSeconds > 0 ? alarm.Timing.LateSeconds : null,
        TimingWording.WordOf(alarm.Timing.Withdrawal), alarm.Count, alarm.Target is var (name, value) ? new(name, value) : null,
        work.Triage.GetValueOrDefault(alarm.Id)?.Verdict is { } verdict ? YamlMap.Word(verdict) : null,
        lines?.Lines, lines?.Note);
}

/// <summary>An address, host or account in an incident.</summary>
/// <param name="Field">The field that names it.</param>
/// <param name="Value">The value of that field.</param>
/// <param name="Asset">The name of its asset.</param>
/// <param name="Worth">What that asset is worth.</param>
/// <param name="Owner">Who owns that asset.</param>
public sealed record IncidentEntity(string Field, string Value, string? Asset, int? Worth, string? Owner);

/// <summary>An alarm in an incident.</summary>
/// <param name="Id">32 hex digits.</param>
/// <param name="Rule">ID of the rule.</param>
/// <param name="Title">Title of the rule.</param>
/// <param name="Severity">Its severity.</param>
/// <param name="Key">The fields that all events have in common.</param>
/// <param name="First">Time of the first event, RFC 3339.</param>
/// <param name="Last">Time of the last event.</param>
/// <param name="LateSeconds">How long after <c>last</c> the rules got that event.</param>
/// <param name="Withdrawn"><c>merged</c> or <c>refuted</c>, if late events have withdrawn it.</param>
/// <param name="Count">What the rule has counted.</param>
/// <param name="Target">The attacked machine, if the key names none.</param>
/// <param name="Verdict">The verdict with which it was closed.</param>
/// <param name="Lines">Some of its log lines.</param>
/// <param name="LinesNote">Which lines are left out.</param>
public sealed record IncidentMember(
    string Id, string Rule, string Title, string Severity, IReadOnlyDictionary<string, string> Key, string First, string Last,
    long? LateSeconds, string? Withdrawn, long Count, AlarmTarget? Target, string? Verdict, IEnumerable<AlarmLine>? Lines,
    string? LinesNote);

/// <summary>A comment on an incident.</summary>
/// <param name="Time">When it was made.</param>
/// <param name="By">Who made it.</param>
/// <param name="Text">The comment.</param>
public sealed record IncidentNote(DateTime Time, string? By, string Text);

/// <summary>Something that was done with an incident.</summary>
/// <param name="Time">When it was done.</param>
/// <param name="By">Who did it.</param>
/// <param name="Did">What was done.</param>
/// <param name="Ledger">The index of the decision in the ledger.</param>
public sealed record IncidentStep(DateTime Time, string? By, string Did, long? Ledger);

/// <summary>A command about an address of an incident.</summary>
/// <param name="Id">16 hex digits.</param>
/// <param name="Action">What it does, such as <c>deny</c>.</param>
/// <param name="Target">The address or network.</param>
/// <param name="State">Its state in one word.</param>
/// <param name="Detail">Its state as a phrase.</param>
public sealed record IncidentBlock(string Id, string Action, string Target, string State, string Detail);

/// <summary>A kept record of an incident's events.</summary>
/// <param name="Id">32 hex digits.</param>
/// <param name="State">Its state.</param>
/// <param name="Until">Until when it is kept.</param>
public sealed record IncidentKeptRecord(string Id, string State, DateTime Until);
