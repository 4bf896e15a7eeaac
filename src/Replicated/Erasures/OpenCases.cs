using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Replicated.Alarms;
using Massif.Replicated.Casework;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Erasures;

/// <summary>The incidents of a tenant on which somebody is working, at one moment.</summary>
internal sealed class OpenCases(ModuleSet state)
{
    private readonly AlarmTriage _triage = state.Get<AlarmTriage>();
    private readonly IncidentBook _book = state.Get<AgreedIncidents>().Book;

    private List<CaseFile> Files => field ??= ListFiles(state.Get<CaseFiles>());

    // The store of cases can be full, so the triage counts too.
    private HashSet<string> Incidents => field ??=
    [
        .. Files.Select(file => file.Incident),
        .. _triage.Cases.Where(one => one.IsWorkedOn()).Select(one => CaseDesk.IdOf(one.Alarm)).Where(_triage.Store.Has).Select(IncidentOf),
    ];

    private List<(string Incident, List<Alarm> Revisions)> Alarms => field ??= Incidents.Count == 0
        ? []
        : [.. _triage.Store.ListIds().Where(Has).Select(id => (IncidentOf(id), _triage.Store.ReadRevisions(id)))];

    private List<(string Incident, EventId Id)> Events => field ??=
    [
        .. from file in Files
           from listed in file.Attachments().SelectMany(attachment => attachment.ListedEvents())
           select (file.Incident, EventId.TryParse(listed, out var id) ? id : default),
    ];

    /// <summary>Returns why something of an open case is not erased.</summary>
    public static string RefusalFor(string incident, string what) =>
        $"the open case {incident} needs {what}; close it first: massif incident close {incident}";

    /// <summary>Returns the incident of an alarm, or else the alarm's own ID.</summary>
    public string IncidentOf(AlarmId alarm) => $"{_book.IncidentOf(alarm) ?? alarm}";

    public bool Has(string incident) => Incidents.Contains(incident);

    public bool Has(AlarmId alarm) => Has(IncidentOf(alarm));

    /// <summary>Returns why a redaction must be refused; null if it takes no attached event, and none from their alarms.</summary>
    /// <remarks>Only a client can run the attached searches.</remarks>
    public string? FindRefusal(AgreedRedaction redaction)
    {
        var finder = new QuoteFinder([redaction]);
        var incident = Alarms.Find(one => finder.HasEvent(one.Revisions)).Incident ?? Events.Find(one => finder.IsErased(one.Id)).Incident;
        return incident is null ? null : RefusalFor(incident, "these events");
    }

    private static List<CaseFile> ListFiles(CaseFiles files) =>
    [
        .. files.Parts.Select(part => part.File.Incident).Distinct().Select(files.Join)
            .Where(file => file is { Closed: false, Entries.Count: > 0 }),
    ];
}
