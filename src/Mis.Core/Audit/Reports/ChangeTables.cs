using Massif.Domain;
using static System.FormattableString;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Sorts the changes of a period into tables, so that frequent ones cannot displace a change of users.</summary>
internal sealed class ChangeTables(DomainTenant tenant)
{
    private const int MaxRoutineOfOne = 200; // For one signer and kind. A timer alone makes 720 changes a month.
    private const int MaxTotals = 5_000; // More than fit into their table.
    private const string Provider = "(the provider)";

    private readonly OrderedDictionary<(string Who, string Kind), ActionCount> _totals = [];
    private bool _lacksTotals;
    private string? _tenantSettings;

    public AuditTable Major { get; } = new("changes", "Changes of users, rules, outputs and settings", "time who kind change entry");

    public AuditTable Routine { get; } =
        new("routine_changes", "Routine changes by people and timers", "time who kind change entry") { IsExcerpt = true };

    /// <summary>Takes a signed decision.</summary>
    public void Add(DateTimeOffset time, string who, string kind, Func<string> describe, long entry)
    {
        var count = Count(who, kind, time);
        if (kind == DecisionKind.Alarms) return; // Part 5 shows triage.
        // A scheduled report takes events out of the domain.
        var isRoutine = kind != DecisionKind.Reports && DecisionKinds.Find(kind) is { FrequentRank: > 0 };
        if (!isRoutine) Major.Add(time, who, kind, describe(), entry);
        else if (count <= MaxRoutineOfOne) Routine.Add(time, who, kind, describe(), entry);
        else Routine.IsCut = true;
    }

    /// <summary>Takes a change that nobody signed. Each attacking address can cause one, so most are only counted.</summary>
    public void AddAutomatic(DateTimeOffset time, string cause, string kind, string text, long entry)
    {
        Count(cause, kind, time);
        if (kind == DecisionKind.Domain) Major.Add(time, cause, kind, text, entry);
    }

    /// <summary>Takes a new description of the domain, of which a tenant learns only its own part.</summary>
    public void AddOfProvider(DateTimeOffset time, DomainDescription domain, long entry)
    {
        if (domain.FindTenant(tenant.Name) is not { } own) return;
        var keys = own.Operators.Select(one => Invariant($"{one.Id} ({one.Role.ToString().ToLowerInvariant()})"));
        var retention = own.Archive?.DescribeDays() ?? "the provider's default";
        var settings = $"retention: {retention}; keys: {string.Join(", ", keys.DefaultIfEmpty("none"))}";
        if (settings != _tenantSettings) Major.Add(time, Provider, DecisionKind.Domain, settings, entry);
        _tenantSettings = settings;
    }

    public AuditTable ListTotals()
    {
        var table = new AuditTable("change_totals", "All changes, also automatic ones, in total", "who kind count first last");
        foreach (var ((who, kind), counted) in _totals) table.Add(who, kind, counted.Count, counted.First, counted.Last);
        table.IsCut |= _lacksTotals;
        return table;
    }

    private long Count(string who, string kind, DateTimeOffset time)
    {
        var known = _totals.GetValueOrDefault((who, kind), new(0, time, time));
        if (known.Count == 0 && _totals.Count == MaxTotals) _lacksTotals = true;
        else _totals[(who, kind)] = known with { Count = known.Count + 1, Last = time };
        return known.Count + 1;
    }
}
