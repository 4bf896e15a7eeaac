using System.Collections.Immutable;
using System.Text;
using Massif.Events;
using Massif.Query;
using Massif.Query.Intel;

namespace Massif.Cep;

/// <summary>Finds the events of a batch that count for rules. Earlier batches do not affect the result.</summary>
/// <remarks>
/// Most of the work of correlation is here: most events are excluded by their headers, and only the others are checked. Of a faulty edge,
/// an invalid event does not count, and the valid ones beside it do. For one thread at a time.
/// </remarks>
public sealed class EventMatcher
{
    private readonly RuleSet _rules;
    private readonly BatchUnpacker _unpacker = new();
    private readonly RuleIndex _index, _ofLists;
    private readonly IndicatorSource _source = new();
    private readonly TextNumbers _numbers = new();
    private readonly byte[][] _channels;
    private readonly HeaderRules?[] _rulesOfHeader = new HeaderRules?[BatchBuilder.EventsMax]; // For each header of the batch.
    private readonly LinkSource[] _linksOfHeader = new LinkSource[BatchBuilder.EventsMax];

    // Members do not know the lists, and the core adds the rules that read them. So those have a separate budget.
    private readonly RuleBudget _budget = new(), _budgetOfLists = new();
    private readonly bool[] _readsLists;
    private TenantBudget? _budgetOfTenant;

    /// <summary>Creates one.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="channels">The names of the channels that the domain has.</param>
    public EventMatcher(RuleSet rules, ImmutableArray<string> channels)
    {
        (_rules, _channels) = (rules.Reading(_source), [.. channels.Select(Encoding.UTF8.GetBytes)]);
        _source.Lists = rules.Indicators;
        _index = new(_rules.Rules, rules.IsTyped, IsSkipped);
        _ofLists = new(_index, skips: rule => rule.Lists.IsEmpty || IsSkipped(rule));
        _readsLists = [.. _rules.Rules.Select(rule => !rule.Lists.IsEmpty)];

        bool IsSkipped(Rule rule) => rule.Definition is { Unless: null, Process: null } && Disabled.Contains(rule.Definition.Id);
    }

    /// <summary>Gets or sets whether the rules have a <see cref="RuleBudget"/> for each event, unlike below feature level 4.</summary>
    public bool HasFuel { get; set; } = true;

    /// <summary>Gets or sets whether names in the events of Windows count in any letter case, unlike below feature level 5.</summary>
    public bool FoldsNames { get; set; } = true;

    /// <summary>Gets or sets whether each item of an array is a key or value of its own, unlike below feature level 5.</summary>
    public bool SplitsArrays { get; set; } = true;

    /// <summary>Gets or sets which rules are a tenant's own; null if none are. <see cref="Complete"/> does not support them.</summary>
    public OwnRules? Own
    {
        get => _budgetOfTenant?.Own;
        set => _budgetOfTenant = value is null ? null : new(_rules, value);
    }

    /// <summary>Gets or sets the IDs of disabled rules. That saves evaluating what <see cref="MatchFilter"/> would remove.</summary>
    public ImmutableHashSet<string> Disabled
    {
        get;
        set
        {
            field = value;
            _index.Reset();
            _ofLists.Reset();
        }
    } = [];

    /// <summary>Gets or sets the indicator lists that the rules read.</summary>
    public ImmutableArray<IndicatorList> Lists
    {
        get => _source.Lists;
        set
        {
            _source.Lists = value;
            _index.Reset();
            _ofLists.Reset();
        }
    }

    /// <summary>Gets whether <see cref="FindPacked"/> unpacks all of every batch.</summary>
    public bool ReadsWholeBatches => _rules.ReadsTexts || _rules.IsTyped;

    /// <summary>Gets a callback that receives the index of a rule whenever an event matches it but lacks a key field.</summary>
    public Action<int>? OnMissingKey { get; init; }

    /// <summary>Gets a callback that receives the index of a rule for each of <see cref="BatchMatches.UnusableValues"/>.</summary>
    public Action<int>? OnUnusableValue { get; init; }

    /// <summary>Finds the matches of a packed batch.</summary>
    /// <param name="payload">The batch as its edge packed it. One that is not right is as unreadable here as everywhere.</param>
    /// <param name="unpackedLength">Its length when it is unpacked, in bytes.</param>
    /// <param name="found">Gets them; what it had before is gone.</param>
    public void FindPacked(ReadOnlySpan<byte> payload, int unpackedLength, BatchMatches found) =>
        Find(Unpack(payload, unpackedLength), found);

    /// <summary>Corrects matches that were found without indicator lists, by evaluating only the rules that read lists.</summary>
    public BatchMatches Complete(BatchMatches withoutLists, ReadOnlySpan<byte> payload, int unpackedLength)
    {
        if (Lists.IsEmpty || _rules.Lists.IsEmpty) return withoutLists;
        var found = new BatchMatches();
        Find(Unpack(payload, unpackedLength), _ofLists, found);
        found.Merge(withoutLists, rule => _rules.Rules[rule].Lists.IsEmpty);
        return found;
    }

    /// <summary>Finds the matches of a batch.</summary>
    /// <param name="payload">The batch unpacked; only its start, unless <see cref="RuleSet.ReadsTexts"/>.</param>
    /// <param name="found">Gets them; what it had before is gone.</param>
    public void Find(ReadOnlySpan<byte> payload, BatchMatches found) => Find(payload, _index, found);

    /// <summary>Finds the matches of an unpacked batch whose events are known to be valid.</summary>
    public void FindValidated(ReadOnlySpan<byte> batch, BatchMatches found) => Find(batch, _index, found, isValidated: true);

    /// <summary>Returns the rule with this ID if it reads indicator lists and there are some.</summary>
    internal Rule? FindListRule(string id) =>
        Lists.IsEmpty ? null : _rules.Rules.FirstOrDefault(rule => !rule.Lists.IsEmpty && rule.Definition.Id == id);

    private ReadOnlySpan<byte> Unpack(ReadOnlySpan<byte> payload, int unpackedLength) =>
        ReadsWholeBatches ? _unpacker.Unpack(payload, unpackedLength) : _unpacker.UnpackStart(payload, unpackedLength);

    private void Find(ReadOnlySpan<byte> payload, RuleIndex among, BatchMatches found, bool isValidated = false)
    {
        found.Clear();
        if (!BatchReader.TryOpenStart(payload, out var batch)) return;
        found.IsReadable = true;
        var hasReplayed = false;
        for (var number = 0; number < batch.HeaderCount; number++)
        {
            var header = batch.Header(number);
            _rulesOfHeader[number] = among.Of(header);
            _linksOfHeader[number] = _rules.IsTyped ? Sightings.SourceOf(header) : LinkSource.None;
            hasReplayed |= (header.Flags & EventFlags.Replayed) != 0;
        }

        var listsReplayed = hasReplayed && _rules.HaveAbsence;
        var index = 0;
        for (var events = batch.GetEnumerator(); events.MoveNext(); index++)
        {
            if (_rulesOfHeader[events.HeaderNumber] is { } candidates && (isValidated || events.Current.IsValid))
                Find(events.Current, among, candidates, index, found);
            var source = _linksOfHeader[events.HeaderNumber];
            if (found.Sightings.Wants(source, index) && events.Current is var view && (isValidated || view.IsValid))
                found.Sightings.Read(view, source, ChannelOf(view), Sightings.IsSampled(index));
            if (listsReplayed && (events.Current.Flags & EventFlags.Replayed) != 0) found.AddReplayed(EventTime.Of(events.Current));
        }

        found.Events = index;
        found.OwnSteps = _budgetOfTenant?.TakeUsed() ?? 0;
        if (batch.HeaderCount > 0) found.Quality = batch.Header(batch.HeaderCount - 1).Quality;
    }

    private void Find(in EventView view, RuleIndex among, HeaderRules candidates, int index, BatchMatches found)
    {
        var rules = among.Of(view, candidates);
        if (!rules.IsEmpty && HasFuel) BeginBudgets(rules);
        int? corrected = null;
        bool? isOfWindows = null;
        foreach (var rule in rules)
        {
            var holds = _budgetOfTenant?.Has(rule) == true
                ? _budgetOfTenant.Test(_rules.Rules[rule], view)
                : Test(_rules.Rules[rule], view);
            if (holds is null) found.AddUndecided(rule, index);
            if (holds != true) continue;
            _numbers.FoldsNames = isOfWindows ??= FoldsNames && WindowsNames.IsOfWindows.Holds(view);
            foreach (var part in _rules.Rules[rule].Parts)
            {
                var hasValue = part.Value.TryRead(view, _numbers, out var value);
                if ((value is 0 or Amount.Max || value == -Amount.Max) && part.Value.IsUnusable(view))
                {
                    found.UnusableValues++;
                    OnUnusableValue?.Invoke(rule);
                }

                if (!hasValue) continue;
                var length = part.Key.Read(view, found.NextKey());
                var keys = SplitsArrays && length >= 0 ? part.Key.Split(view, found.NextKey()[..length]) : null;
                if (length < 0 || keys is [])
                {
                    OnMissingKey?.Invoke(rule);
                    continue;
                }

                var isReplayed = (view.Flags & EventFlags.Replayed) != 0;
                var match = new RuleMatch(EventTime.Of(view), value, rule, index, view.Count, ChannelOf(view), isReplayed, length)
                {
                    FoldsNames = _numbers.FoldsNames,
                };
                var arrival = Math.Clamp(view.TimeObserved, EventTime.Min, EventTime.Max);
                match = match with { Arrival = arrival, CorrectedSeconds = corrected ??= EventTimes.CorrectionOf(view.Attributes) };
                var values = SplitsArrays ? part.Value.Split(view, _numbers) : null;
                if (keys is null && values is null) found.Add(match);
                else found.Add(match, keys ?? [found.NextKey()[..length].ToArray()], values ?? [value]);
            }
        }
    }

    private void BeginBudgets(ReadOnlySpan<int> rules)
    {
        var ofLists = 0;
        foreach (var rule in rules)
            if (_readsLists[rule]) ofLists++;

        var (own, ownOfLists) = _budgetOfTenant?.Begin(rules) ?? (0, 0);
        ofLists -= ownOfLists;
        _budget.Begin(rules.Length - own - ofLists);
        _budgetOfLists.Begin(ofLists);
    }

    private bool? Test(Rule rule, in EventView view)
    {
        if (!HasFuel) return rule.WhereBeyondHeader?.Holds(view) != false;
        return (rule.Lists.IsEmpty ? _budget : _budgetOfLists).Test(rule, view);
    }

    internal short ChannelOf(in EventView view)
    {
        var name = view.Channel;
        for (short i = 0; i < _channels.Length; i++)
            if (name.SequenceEqual(_channels[i])) return i;
        return -1;
    }
}
