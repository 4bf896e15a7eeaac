using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>The changes that give a domain the configuration of a directory, in an order in which each is valid.</summary>
internal sealed class ConfigPlan
{
    // Fewer removals are an ordinary edit, however small the configuration is.
    private const int MinSuspectRemovals = 3, MinSuspectRemovalsOfKind = 10;

    private readonly ConfigSet _set;

    private ConfigPlan(ConfigSet set, List<ConfigChange> changes) => (_set, Changes) = (set, changes);

    public IReadOnlyList<ConfigChange> Changes { get; }

    private DomainSession Session => _set.Session!;

    /// <summary>Returns the name of the domain, with that of a tenant.</summary>
    public static string TargetOf(DomainSession session) =>
        session.Tenant == DomainTenant.DefaultName ? session.Domain.Name : $"the tenant {session.Tenant} in {session.Domain.Name}";

    /// <summary>Compares a set that is loaded and checked. Fails with all errors of its files.</summary>
    public static async Task<ConfigPlan> CreateAsync(ConfigSet set, CancellationToken cancel)
    {
        set.Errors.ThrowIfAny();
        var changes = new List<ConfigChange>();
        foreach (var kind in set.Kinds.Where(kind => kind.IsManaged)) changes.AddRange(await kind.PlanAsync(cancel).ToListAsync(cancel));
        set.Errors.ThrowIfAny();
        return new(set, [.. changes.OrderBy(change => change.IsLast)]);
    }

    /// <summary>Returns the differences by file, each with whoever has changed it since the last apply.</summary>
    public async Task<List<string>> DescribeAsync(CancellationToken cancel)
    {
        if (Changes.Count == 0) return [];
        var history = await Session.Cores.GetHistoryAsync(cancel) ?? throw Session.Unknown("the history");
        var lines = new List<string>();
        var lastApplied = history.LastOrDefault(entry => entry.Proof?.Notes?.ContainsKey(DecisionNotes.Config) == true)?.Number ?? 0;
        foreach (var file in Changes.GroupBy(change => change.File))
        {
            lines.Add(file.Key);
            lines.AddRange(file.SelectMany(change => change.Lines).Select(line => $"  {line}"));
            lines.AddRange(file.SelectMany(change => LastChangesOf(change, history)).Distinct().OrderBy(entry => entry.Number)
                .Where(entry => entry.Number > lastApplied)
                .Select(entry => Invariant($"  changed outside the directory by {entry.Signers()} at {entry.Time:u}")));
        }

        return lines;
    }

    /// <summary>Fails if most of what the team has would go, as with the wrong directory or an incomplete checkout.</summary>
    public void RefuseMassRemoval(string option)
    {
        var kinds = _set.Kinds.Where(kind => kind.IsManaged && kind != _set.Tuning).ToList(); // Less tuning hides nothing.
        Refuse("own items", Changes, kinds, MinSuspectRemovals);
        foreach (var same in kinds.GroupBy(kind => kind == _set.Parsers ? _set.Fleet.Path : kind.Path))
        {
            var changes = Changes.Where(change => change.File.StartsWith(same.Key, StringComparison.Ordinal));
            Refuse($"items in {same.Key}", changes, same, MinSuspectRemovalsOfKind);
        }

        void Refuse(string what, IEnumerable<ConfigChange> changes, IEnumerable<ConfigKind> among, int least)
        {
            var (removed, all) = (changes.Sum(change => change.Removes), among.Sum(kind => kind.Count));
            if (removed < least || 2 * removed <= all) return;
            throw Failure.NotDone(Invariant($"Nothing was changed: this would remove {removed:N0} of the domain's {all:N0} {what}. ")
                + $"If the directory is the right one, add {option}.");
        }
    }

    /// <summary>Fails unless the key has the role for every change. The cores check each one again.</summary>
    public void RequireRole()
    {
        var id = Session.ReadKey().Id;
        var role = DecisionKinds.RoleOf(Session.FindOperator());
        var denied = Changes.Where(change => !DecisionKinds.Allows(role, isConsole: false, change.Decision, change.Operation));
        if (denied.Select(change => change.File).Distinct().ToList() is [_, ..] files)
            throw Failure.NotDone($"Nothing was changed: the role of {id} cannot change {string.Join(", ", files)}.");
    }

    /// <summary>Makes the changes. Those that need approval become one proposal file, and what depends on them waits.</summary>
    public async Task ApplyAsync(CancellationToken cancel)
    {
        var (id, proposals) = (Session.ReadKey().Id, Session.Proposals = []);
        var (applied, proposed, waiting) = (new List<ConfigChange>(), new List<ConfigChange>(), new List<ConfigChange>());
        foreach (var change in Changes)
        {
            var needsApproval = Session.NeedsApproval(change.Decision, id);
            var unfinished = needsApproval ? waiting : waiting.Concat(proposed);
            if (unfinished.Any(earlier => change.IsLast || change.Needs.Contains(earlier.Decision)))
            {
                waiting.Add(change);
                continue;
            }

            try
            {
                await change.DecideAsync(cancel);
            }
            catch (Exception failure) when (failure is OperationException or OperationCanceledException)
            {
                throw (failure as OperationException ?? Failure.NotDone())
                    .With($"It stopped at {change.File}. Applied before: {FilesOf(applied)}. Run the command again to resume.");
            }

            (needsApproval ? proposed : applied).Add(change);
        }

        if (applied.Count > 0) Session.Show($"Applied to {TargetOf(Session)}: {FilesOf(applied)}.");
        if (proposed.Count == 0) return;
        Session.Show($"Proposed{(_set.OtherDomains.Count > 0 ? $" to {TargetOf(Session)}" : "")}: {FilesOf(proposed)}.");
        var result = ProposalFile.Create(Session, proposals);
        throw waiting.Count == 0 ? result : result.With($"After that, run this command again for: {FilesOf(waiting)}");
    }

    private static string FilesOf(List<ConfigChange> changes) =>
        string.Join(", ", changes.Select(change => change.File).Distinct().DefaultIfEmpty("nothing"));

    private static IEnumerable<PastDecision> LastChangesOf(ConfigChange change, IReadOnlyList<PastDecision> history)
    {
        var entries = history.Where(entry => entry.Kind == change.Decision).ToList();
        if (change.Subjects.Count == 0) return entries.TakeLast(1);
        var named = (from entry in entries
                     from detail in entry.Details ?? []
                     from value in detail.Args.Values.Append(detail.Code)
                     from name in value.Split([',', ' ']).Append(value)
                     select (name, entry)).ToLookup(one => one.name, one => one.entry);
        return change.Subjects.SelectMany(subject => named[subject].TakeLast(1));
    }
}
