using System.Security.Cryptography;
using System.Text;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using Massif.Query.Stages;
using Massif.Query.Tables;
using Massif.Replicated.Alarms;
using Massif.Replicated.Intel;
using Massif.Replicated.Tables;
using static System.FormattableString;

namespace Massif.Replicated.Schedules;

/// <summary>The parts of the replicated state that scheduled searches read besides events.</summary>
internal sealed class RunSources(DomainDescription domain, AgreedIntel intel, AgreedTables tables, AgreedAssets assets, AlarmTriage triage)
{
    public static DateTimeOffset TimeOf(long nanoseconds) => DateTimeOffset.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);

    public static string HashOf(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 16));

    /// <summary>Returns the current inputs of a search that runs at a time.</summary>
    public RunInputs Read(ScheduledSearch search, long time, RuleRuns rule)
    {
        // Before its first run, a rule that reads its own table knows no columns of it.
        var lacksOwnTable = search.Schedule.Into is { } own && search.Lookups.Contains(own) && tables.Current.Find(own) is null;
        var context = new StageContext(time)
        {
            IsExact = domain.Has(Feature.ExactStages),
            IsByEventTime = domain.Has(Feature.EventTimes),
            Assets = assets.Current,
            Lists = [.. intel.Table.Lists, .. ListedBy(search).Select(table => table.AsList())],
            Tables = lacksOwnTable ? null : [.. tables.Current.Tables.Where(table => search.Lookups.Contains(table.Name))],
        };
        return new(context, rule.Cursor)
        {
            MissedRuns = rule.MissedRuns,
            Exceptions = [.. ExceptionsOf(search, time).Select(one => one.Where!)],
            TableRevision = RevisionOf(search.Schedule.Into),
        };
    }

    /// <summary>Returns a text that changes whenever <see cref="Read"/> does in what the search uses.</summary>
    public string Identify(ScheduledSearch search, long time)
    {
        var revisions = search.Lookups.Select(RevisionOf).ToList();
        var lists = search.Lists.Length > 0 || revisions.Contains(null) ? intel.Table.Version : 0;
        revisions.AddRange(ListedBy(search).Select(table => table.Revision));
        var exceptions = ExceptionsOf(search, time).Select(one => Invariant($"{one.Number}"));
        var others = string.Join(',', revisions.Append(RevisionOf(search.Schedule.Into)).Concat(exceptions));
        var meaning = domain.Has(Feature.ExactStages) ? " exact" : "";
        return HashOf(Invariant($"{lists} {(search.ReadsAssets ? assets.Revision : 0)} {others}{meaning}"));
    }

    /// <summary>Returns another rule that has yet to fill a table of a search; null if there is none.</summary>
    public ScheduledSearch? FindAwaitedFiller(ScheduledSearch search, IEnumerable<ScheduledSearch> all) => all.FirstOrDefault(other =>
        other != search && other.Schedule.Into is { } table && tables.Current.Find(table) is null
        && (search.Lookups.Contains(table) || Tests(search, table)));

    /// <summary>Returns why the new or changed searches of a rule set cannot run in this domain; null if they can.</summary>
    public string? Check(RuleSet before, RuleSet after)
    {
        var searches = after.Rules.Select(rule => rule.Search).OfType<ScheduledSearch>().ToList();
        var known = before.Rules.Select(rule => rule.Definition.Schedule).OfType<RuleSchedule>().ToHashSet();
        var filled = searches.Select(search => search.Schedule.Into).ToHashSet();
        var listed = tables.NamesFor(after);
        return searches.Where(search => !known.Contains(search.Schedule))
            .Select(search => FindError(search, filled, listed) is { } error ? $"{search.Definition.Id}: {error}" : null)
            .FirstOrDefault(error => error is not null);
    }

    private string? RevisionOf(string? table) => table is null ? null : tables.Current.Find(table)?.Info.Revision;

    // A name that is looked up is not among the lists, although the search can test it too.
    private bool Tests(ScheduledSearch search, string table) => tables.AreListed && search.Lists.Concat(search.Lookups).Contains(table);

    private IEnumerable<LookupTable> ListedBy(ScheduledSearch search) => tables.Current.Tables.Where(table => Tests(search, table.Name));

    private string? FindError(ScheduledSearch search, HashSet<string?> filled, IReadOnlyCollection<string> listed)
    {
        var unknown = search.Lookups.FirstOrDefault(name =>
            !filled.Contains(name) && tables.Current.Find(name) is null && intel.Table.Find(name) is null);
        if (unknown is not null) return $"there is no table or indicator list '{unknown}'; create it first";
        return intel.Table.CheckKnown(search.Lists.Remove(IndicatorList.Any), listed)
            ?? (search.Schedule.Into is { } table ? tables.CheckReplace(table, bytes: 0, isFromRule: true) : null);
    }

    private IEnumerable<AlarmException> ExceptionsOf(ScheduledSearch search, long time) =>
        triage.ConditionsAt(TimeOf(time)).Where(one => one.Rule == search.Definition.Id);
}
