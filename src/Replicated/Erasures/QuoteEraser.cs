using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;
using Massif.Replicated.Alarms;
using Massif.Replicated.Casework;
using Massif.Replicated.Detection;
using Massif.Replicated.Holds;
using Massif.Replicated.Modules;
using Massif.Replicated.Schedules;
using Massif.Replicated.Tables;
using Massif.Replicated.Topics;

namespace Massif.Replicated.Erasures;

/// <summary>Removes what the replicated state of a tenant has derived from some erased events.</summary>
/// <remarks>
/// An alarm without other events is deleted. Any other loses what it has taken from single events, and the names in its key:
/// its other events may spell them differently, or have expired.
/// </remarks>
internal sealed class QuoteEraser(ModuleSet state, IReadOnlyList<AgreedRedaction> agreed, OpenCases? spared = null)
{
    private readonly QuoteFinder _finder = new(agreed);
    private readonly AlarmStore _store = state.Get<AlarmTriage>().Store;
    private readonly AgreedIncidents _incidents = state.Get<AgreedIncidents>();
    private readonly Correlation _correlation = state.Get<Correlation>();
    private readonly HeldAlarms _held = new(state.Get<AlarmTriage>().Store, state.Get<AgreedHolds>());
    private readonly bool _erasesNames = state.Domain.Has(Feature.ErasedNames);
    private readonly Dictionary<AlarmId, IReadOnlyList<AlarmKeyField>> _shortenedKeys = []; // Empty for a deleted alarm.
    private readonly List<(AlarmId, bool HasLostEvents)> _unlinked = [];

    /// <summary>Returns the changed alarms of which some revision may list no erased event.</summary>
    public List<(AlarmId Id, bool HasLostEvents)> Run()
    {
        _incidents.EraseLinks(_finder.IsSupplied);
        foreach (var id in _store.ListIds()) EraseFrom(id);
        EraseKeysElsewhere();
        EraseResultsInCases();
        if (_erasesNames) RemoveLookedUpTables();
        state.Get<AgreedSchedules>().RunAgain();
        var places = agreed.SelectMany(one => one.Redaction.Indexes, (one, index) => (one.Redaction.Position, index)).ToHashSet();
        state.Get<AgreedRetained>().Erase(origin => places.Contains((origin.Position, origin.Index)));
        return _unlinked;
    }

    /// <summary>Returns the most alarms that <see cref="Run"/> would return. It changes nothing.</summary>
    public int CountUnlinked() => _store.ListIds().Select(_store.ReadRevisions).Count(revisions => _finder.HasEvent(revisions)
        ? !IsEvident(revisions)
        : HasLookedUpName(revisions[^1]) || HasErasedLeaseOrLogin(revisions));

    /// <summary>Removes all values from some alarms that are not on hold, and from their copies in cases. Returns those alarms.</summary>
    public List<(AlarmId Id, bool HasLostEvents)> Clear(IEnumerable<string> alarms)
    {
        foreach (var id in alarms.Select(CaseDesk.IdOf).Distinct().Where(_store.Has)) Clear(id, _store.ReadRevisions(id));
        EraseKeysElsewhere();
        return _unlinked;
    }

    private static Alarm WithLinks(Alarm alarm, IEnumerable<EntityLink> links) =>
        alarm.Incident is { } incident ? alarm.MovedTo(incident, [.. links]) : alarm;

    private bool IsErased(EventId id) => _finder.IsErased(id);

    private void EraseFrom(AlarmId id)
    {
        var revisions = _store.ReadRevisions(id);
        if (_finder.HasEvent(revisions))
        {
            if (!IsEvident(revisions)) _unlinked.Add((id, HasLostEvents: true));
            EraseEvents(id, revisions);
        }
        else if (HasLookedUpName(revisions[^1]))
        {
            Clear(id, revisions);
        }
        else if (_finder.HasLink(revisions))
        {
            if (HasErasedLeaseOrLogin(revisions)) _unlinked.Add((id, HasLostEvents: false));
            _store.Replace(revisions.ConvertAll(one => WithLinks(one, one.Links.RemoveAll(_finder.IsSupplied))));
            _incidents.ForgetEntities(id);
        }
    }

    // The ledger and the outputs recognize a revision that lists an erased event by themselves.
    private bool IsEvident(List<Alarm> revisions) => revisions is [{ Revision: 1 } only] && only.Events.Any(IsErased);

    private bool HasLookedUpName(Alarm alarm) => _erasesNames && LooksUp(alarm) && _finder.NamesUser(alarm);

    private bool HasErasedLeaseOrLogin(List<Alarm> revisions) => revisions.Exists(one => one.Links.Any(IsErasedLeaseOrLogin));

    private bool LooksUp(Alarm alarm) => _correlation.Rules.Find(alarm.RuleId)?.Search is ScheduledSearch { Lookups.IsEmpty: false };

    private void Clear(AlarmId id, List<Alarm> revisions)
    {
        if (_held.Contains(revisions[^1])) return;
        if (spared?.Has(id) == true) return;
        _store.Replace(revisions.ConvertAll(one => WithLinks(one.Without(IsErased, keepsAddresses: false), [])));
        _incidents.ForgetEntities(id);
        _shortenedKeys[id] = [];
        _unlinked.Add((id, HasLostEvents: true));
    }

    private void EraseKeysElsewhere()
    {
        foreach (var id in _correlation.Erase(IsErased, _shortenedKeys.Keys.ToHashSet())) _incidents.ForgetEntities(id);
        EraseCopiesInCases();
    }

    // The rules that read such a table then wait until it is filled again. Its old rows would put the name into new alarms.
    private void RemoveLookedUpTables()
    {
        var tables = state.Get<AgreedTables>();
        var searches = _correlation.Rules.Rules.Select(rule => rule.Search).OfType<ScheduledSearch>()
            .Where(search => !_correlation.IsDisabled(search.Definition.Id)).ToList();
        foreach (var filler in searches)
        {
            if (filler.Schedule.Into is not { } name || tables.Current.Find(name) is not { Info.Rule: not null }) continue;
            if (!filler.Lookups.Contains(name) && searches.Exists(reader => reader.Lookups.Contains(name))) tables.Remove(name);
        }
    }

    // A host shows its own name in every event, so its other events have that too.
    private bool IsErasedLeaseOrLogin(EntityLink link) => link.Source is "dhcp" or "vpn" or "login" && _finder.IsSupplied(link);

    private void EraseEvents(AlarmId id, List<Alarm> revisions)
    {
        var listed = revisions.SelectMany(one => one.Events).ToList();
        if (listed.Count > 0 && listed.TrueForAll(IsErased))
        {
            _store.Remove(id);
            _shortenedKeys[id] = [];
            return;
        }

        var keepsAddresses = _correlation.Rules.IsKeyedByEachEvent(revisions[0].RuleId);
        var remaining = revisions.ConvertAll(one => WithLinks(one.Without(IsErased, keepsAddresses), []));
        if (remaining[^1].Key.Length < revisions[^1].Key.Length) _shortenedKeys[id] = remaining[^1].Key;
        _store.Replace(remaining);
        _incidents.ForgetEntities(id);
    }

    // The copy itself stays, because a case is found through it.
    private void EraseCopiesInCases()
    {
        var files = state.Get<CaseFiles>();
        var keys = _shortenedKeys.ToDictionary(one => $"{one.Key}", one => one.Value.Select(part => part.Field).ToHashSet());
        foreach (var (id, _, file) in files.Parts.Where(part => part.File.Alarms.Any(copy => keys.ContainsKey(copy.Id))).ToList())
        {
            var copies = file.Alarms.Select(copy => keys.TryGetValue(copy.Id, out var fields)
                ? copy with { Key = new(copy.Key.Where(part => fields.Contains(part.Key))), Title = TitleOf(copy) }
                : copy);
            files.Put(id, file with { Alarms = [.. copies] });
        }

        string TitleOf(CaseAlarm copy) =>
            copy.Rule == BuiltInRule.Manual.Id && state.Domain.Has(Feature.ManualCases) ? BuiltInRule.Manual.Title : copy.Title;
    }

    // It is unknown which rows an event is behind, so they all go.
    private void EraseResultsInCases()
    {
        var files = state.Get<CaseFiles>();
        foreach (var (id, _, file) in files.Parts.Where(part => part.File.Entries.Any(HasErased)).ToList())
        {
            var entries = file.Entries.Select(entry => entry with { Attachments = entry.Attachments?.Select(WithoutRows).ToList() });
            files.Put(id, file with { Entries = [.. entries] });
        }

        bool HasErased(CaseEntry entry) => entry.Attachments?.Any(item => item.Result?.Events.Any(IsGone) == true) == true;

        bool IsGone(string text) => EventId.TryParse(text, out var id) && IsErased(id);

        CaseAttachment WithoutRows(CaseAttachment item) => item.Result is { } result && result.Events.Any(IsGone)
            ? item with { Result = new([], [], [.. result.Events.Where(one => !IsGone(one))], More: true) }
            : item;
    }
}
