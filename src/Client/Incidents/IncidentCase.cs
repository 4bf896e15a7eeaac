using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>An incident with all that was done about it. Its texts are untrusted.</summary>
/// <param name="Info">The incident and its state.</param>
/// <param name="File">Its case. Where the cores have none, it is made from the notes on its alarms.</param>
public sealed record IncidentCase(IncidentInfo Info, CaseFile File)
{
    private const string Automatic = "the cores"; // No user has a name with a space.

    /// <summary>Gets the commands about its alarms and addresses, with their state in words.</summary>
    public IReadOnlyList<(CommandRecord Command, string State)> Blocks { get; init; } = [];

    /// <summary>Gets the records in which it is kept.</summary>
    public IReadOnlyList<EvidenceRecord> Records { get; init; } = [];

    /// <summary>Gets the attachments; the first events come with their message.</summary>
    public IReadOnlyList<(CaseAttachment Item, string? Message)> Attachments { get; init; } = [];

    /// <summary>Gets what could not be read, one sentence each.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Gets the alarms that only the case remembers.</summary>
    public IEnumerable<CaseAlarm> Evicted => File.Alarms.ExceptBy(Info.Incident.Alarms.Select(one => one.Id), one => one.Id);

    /// <summary>Returns the incident of a case whose alarms are all evicted.</summary>
    public static IncidentInfo InfoOf(CaseFile file, Assets assets)
    {
        var alarms = file.Alarms.Select(one => new IncidentAlarm(
            one.Id, one.Rule, one.Title, (AlarmSeverity)one.Severity, [.. one.Key.Select(key => new AlarmKeyField(key.Key, key.Value))],
            one.First, one.Last, one.Count));
        var state = file.Closed ? AlarmState.Closed : file.Owner is null ? AlarmState.Open : AlarmState.Acknowledged;
        var incident = Incidents.Join(alarms.Select(one => one with { Incident = file.Incident }), assets)[0];
        return new(incident, state, file.Owner is null ? [] : [file.Owner]);
    }

    /// <summary>Adds the notes that only the alarms of a case have: automatic ones, and those from before an upgrade or a split.</summary>
    public static IncidentCase Of(IncidentInfo info, CaseFile file, AlarmWork work)
    {
        var triaged = info.Incident.Alarms.Select(alarm => work.Triage.GetValueOrDefault(alarm.Id)).OfType<AlarmCase>().ToList();
        var known = file.Entries.Select(entry => (entry.Time, entry.By)).ToHashSet();
        var others = from one in triaged
                     from note in one.Notes
                     where note.By is null || !known.Contains((note.Time, note.By))
                     group (one.Alarm, note.Action) by (note.Time, By: note.By ?? Automatic, note.Did, Text: TextOf(note)) into same
                     let first = same.First()
                     select new CaseEntry(
                         same.Key.Time, same.Key.By, first.Action ?? Change.Of(same.Key.Did), same.Key.Text, first.Alarm, same.Count());
        if (file.Entries.Count == 0 && triaged.Count > 0)
        {
            var owner = triaged.OrderBy(one => one.State == AlarmState.Closed).FirstOrDefault(one => one.Assignee is not null)?.Assignee;
            file = file with { Owner = owner, Omitted = triaged.Max(one => one.NotesOmitted) };
        }

        return new(info, file with { Entries = [.. file.Entries.Concat(others).OrderBy(entry => entry.Time)] });

        static string? TextOf(AlarmNote note) => ChangeWording.Of(note.Cause, note.Text);
    }

    /// <summary>Returns what was done, with the decisions of one action as one entry.</summary>
    public IReadOnlyList<CaseEntry> Actions()
    {
        var actions = new List<CaseEntry>();
        foreach (var (index, entry) in File.Entries.Index())
        {
            if (index == 0 || !entry.Continues(File.Entries[index - 1])) actions.Add(entry);
            else actions[^1] = actions[^1] with { Alarms = actions[^1].Alarms + entry.Alarms };
        }

        return actions;
    }

    /// <summary>Returns the parts that are not empty. Each item is a line, and a text that may have several.</summary>
    public ILookup<string, (string Line, string? Text)> Sections(Func<DateTimeOffset, string> time)
    {
        List<(string Title, string Line, string? Text)> items =
        [
            .. Actions().Select(one => ("Notes and actions", $"{time(one.Time)}  {one.By} {Did(one)}", one.Text)),
            .. Attachments.Select(one => ("Attachments", $"{one.Item}", one.Message)),
            .. Blocks.Select(one => ("Blocks", $"{Order(one.Command)}: {one.State}", (string?)null)),
            .. Records.Select(one => ("Kept records", $"{one.Id}: {YamlMap.Word(one.State)}, until {time(one.Until)}", (string?)null)),
            .. JoiningLinks.Of(Info.Incident)
                .Select(one => ("Links", $"{one.Name} = {one.Address} ({one.Source}{Period(one)})", (string?)null)),
            .. Evicted.Select(one => ("Evicted alarms", $"{one.Id}: {one.Title}, {string.Join(' ', one.Key.Values)}", (string?)null)),
        ];
        return items.ToLookup(one => one.Title, one => (one.Line, one.Text));

        string Period(EntityLink link) => link.Last == 0 ? ""
            : At(link.First) == At(link.Last) ? $", seen {At(link.Last)}" : $", first seen {At(link.First)}, last seen {At(link.Last)}";

        string At(long nanoseconds) => time(DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / 100));

        string Order(CommandRecord one) => $"{one.Id} {YamlMap.Word(one.Action)} {one.Target} by {one.By} until {time(one.Until)}";

        string Did(CaseEntry one) => ChangeWording.Of(one.Action) + (one.Alarm is null || one.Alarms >= Info.Incident.Alarms.Count ? ""
            : one.Alarms == 1 ? $" (alarm {one.Alarm[..8]})" : Invariant($" ({one.Alarms:N0} alarms)"));
    }
}
