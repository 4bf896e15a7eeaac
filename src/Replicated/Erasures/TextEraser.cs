using Massif.Contracts;
using Massif.Ledger;
using Massif.Replicated.Alarms;
using Massif.Replicated.Casework;
using Massif.Replicated.Commands;
using Massif.Replicated.Detection;
using Massif.Replicated.Holds;
using Massif.Replicated.Modules;
using Massif.Replicated.Rules;

namespace Massif.Replicated.Erasures;

/// <summary>Deletes the texts that an erasure names from the replicated state of a tenant.</summary>
/// <remarks>It ignores what is gone, and never touches configuration that is in effect.</remarks>
internal sealed class TextEraser(ModuleSet state)
{
    private readonly AlarmTriage _triage = state.Get<AlarmTriage>();
    private readonly CaseFiles _files = state.Get<CaseFiles>();
    private readonly OpenCases _open = new(state);

    // A split gives its entry to both cases.
    private ILookup<long?, (string Incident, CaseEntry Entry)> Entries => field ??= _files.Parts
        .SelectMany(part => part.File.Entries, (part, entry) => (part.File.Incident, Entry: entry)).ToLookup(one => one.Entry.Ledger);

    /// <summary>Returns why the texts and decisions must stay; null if no hold covers one, and no open case has one.</summary>
    public string? FindRefusal(ErasedQuotes quotes)
    {
        var (places, decisions) = (FindAll(quotes), quotes.Decisions ?? []);
        var records = decisions.Concat(places.Select(one => new ErasedRecord(0, one.Time.ToUnixTimeSeconds()))).ToList();
        if (state.Get<AgreedHolds>().Current.Holds.FirstOrDefault(hold => records.Exists(one => one.IsHeldBy(hold))) is { } held)
            return $"the legal hold {held.Name} covers these notes or decisions; see: massif hold ls";
        var incidents = places.Select(one => one.Incident).Concat(decisions.SelectMany(one => Entries[one.Entry], (_, at) => at.Incident));
        return incidents.OfType<string>().FirstOrDefault(_open.Has) is { } open ? OpenCases.RefusalFor(open, "these notes") : null;
    }

    /// <summary>Deletes the texts, and returns the marks of those that the feed has too.</summary>
    public List<string> Run(ErasedQuotes quotes)
    {
        var places = FindAll(quotes);
        foreach (var place in places) place.Erase();
        if (quotes.Decisions is not null || places.Count > 0) _triage.RemoveUnlistedExceptions();
        return [.. places.Select(one => one.Mark).OfType<string>().Distinct()];
    }

    private static string MarkOfNotes(DateTimeOffset time) =>
        ErasedText.MarkOfNotes((time - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick);

    private List<Place> FindAll(ErasedQuotes quotes) => [.. (quotes.Texts ?? []).Distinct().SelectMany(Find)];

    private IEnumerable<Place> Find(ErasedText text) => text.Kind switch
    {
        ErasedText.AlarmNote => FindAlarmNote(text.Id!, text.Number),
        ErasedText.CaseNote =>
            from one in Entries[text.Number]
            where one.Entry.Text is not null
            select new Place(one.Entry.Time, () => EraseNote(one.Incident, text.Number), one.Incident, MarkOfNotes(one.Entry.Time)),
        ErasedText.Searches =>
            from one in Entries[text.Number]
            select new Place(one.Entry.Time, () => EraseSearches(one.Incident, one.Entry), one.Incident),
        ErasedText.History =>
            from past in state.History.Decisions
            where past.Number == text.Number && !Leaf.IsPermanent(past.Kind)
            select new Place(past.Time, () => state.History.Erase(past.Number), Mark: ErasedText.MarkOf(past)),
        ErasedText.Exception =>
            from ended in _triage.EndedExceptions
            where ended.Number == text.Number
            select new Place(ended.Since, () => _triage.RemoveException(ended.Number)),
        ErasedText.Rules =>
            from version in state.Get<EarlierRules>().Versions.SkipLast(1)
            where version.Number == text.Number
            select new Place(version.Time ?? DateTimeOffset.UnixEpoch, () => EraseRules(version.Number)),
        _ => state.Get<CommandBook>().Find(text.Id!) is { IsOpen: false } command
            ? [new(command.From, () => state.Get<CommandBook>().Remove(command.Id))]
            : [],
    };

    private IEnumerable<Place> FindAlarmNote(string alarm, long number)
    {
        if (_triage.Find(alarm) is not { } triage || number < triage.NotesOmitted || number - triage.NotesOmitted >= triage.Notes.Length)
            return [];
        var index = (int)(number - triage.NotesOmitted);
        if (triage.Notes[index] is not { Text: not null, Cause: null, Time: var time }) return [];
        return [new(time, () => _triage.EraseNote(alarm, index), _open.IncidentOf(CaseDesk.IdOf(alarm)), MarkOfNotes(time))];
    }

    private void EraseNote(string incident, long ledger) =>
        Edit(incident, entry => entry.Ledger == ledger ? entry with { Text = ErasedText.Remainder } : entry);

    // From all entries, because a search would be attached again without the entry that has detached it.
    private void EraseSearches(string incident, CaseEntry named)
    {
        var searches = (named.Attachments ?? []).Where(one => one.Query is not null).ToHashSet();
        Edit(incident, entry => entry with { Attachments = entry.Attachments?.Where(one => !searches.Contains(one)).ToList() });
    }

    private void Edit(string incident, Func<CaseEntry, CaseEntry> edit)
    {
        foreach (var (id, _, file) in _files.PartsOf(incident)) _files.Put(id, file with { Entries = [.. file.Entries.Select(edit)] });
    }

    private void EraseRules(long version)
    {
        var earlier = state.Get<EarlierRules>();
        earlier.Remove(version);
        var parts = state.Find<AgreedRuleParts>();
        parts?.Retain(parts.Resolve(earlier.Texts.SelectMany(RulePartList.HashesIn).Distinct()), signer: "");
    }

    private sealed record Place(DateTimeOffset Time, Action Erase, string? Incident = null, string? Mark = null);
}
