using Massif.Admin;
using Massif.Client;
using Massif.Client.Queries;
using Massif.Mis.Edge.Sources;
using Massif.Query.Stages;

namespace Massif.Cli;

/// <summary>The Linux hosts that log logins, but not the commands or file changes that their detections need.</summary>
internal sealed class AuditGaps
{
    private const int NamedMax = 5;
    private const int HostsMax = 10_000;

    // With the audit rules, even an idle host logs the commands of its hourly jobs.
    private static readonly string Query = $"""
        event.dataset in (auditd, sshd, sudo, linux.sysmon)
        | eval is_audited = event.dataset == "linux.sysmon" or isnotnull(labels.syscall)
        | stats max(event.created) as last, max(if(is_audited and event.action == "command", event.created, null())) as last_command,
          count(event.dataset == "linux.sysmon" or (is_audited and event.category == "file") or like(rule.name, "%massif-%")) as files
          by {StageSyntax.KeepingNull("host.name")}
        | eval lacks_commands = isnull(last_command) or last - last_command > 6h
        | where lacks_commands or files == 0
        """;

    private static readonly string[] Datasets = ["auditd", "sshd", "sudo"];

    private readonly SortedDictionary<string, bool> _lacksCommands = new(StringComparer.Ordinal); // Otherwise it lacks only files.

    /// <summary>Returns the gaps in what a running edge has received since its start.</summary>
    public static AuditGaps Of(IEnumerable<SourceEntry> sources)
    {
        var gaps = new AuditGaps();
        foreach (var host in sources.Where(source => source.Events > 0).GroupBy(source => source.Host))
        {
            if (!host.Any(source => Datasets.Contains(source.Dataset))) continue;
            var lacksCommands = !host.Any(source => source.AuditsCommands);
            if (lacksCommands || !host.Any(source => source.AuditsFiles)) gaps._lacksCommands[host.Key] = lacksCommands;
        }

        return gaps;
    }

    /// <summary>Searches the stored events for the gaps, if any source can have one.</summary>
    public static async Task<AuditGaps> FindAsync(
        IEnumerable<ListedSource> sources, TimeRange range, Func<SearchRequest, Task<SearchAnswer>> search)
    {
        var gaps = new AuditGaps();
        if (!sources.Any(source => source.Totals["datasets"]?.Split(", ").Intersect(Datasets).Any() == true)) return gaps;
        var query = UserQuery.Parse(Query, new(Statistics: null));
        var answer = await search(new()
        {
            Kind = SearchKind.Table,
            Where = query.Condition,
            Stages = query.Plan?.Text ?? throw new InvalidOperationException(query.Error),
            Clock = SearchClock.Arrival,
            Since = range.Since,
            Until = range.Until,
            Limit = HostsMax,
        });
        var rows = answer.Read()?.Rows ?? throw Failure.NotDone($"The audit rules of the hosts are unknown: {answer.Error}");
        foreach (var row in rows.Select(row => new SourceTotals(row)))
            gaps._lacksCommands[row["host.name"] ?? ""] = row["lacks_commands"] == "true";
        return gaps;
    }

    /// <summary>Returns <c>commands</c> or <c>files</c> for what a host does not log; null if it logs both, or is no Linux host.</summary>
    public string? Of(string? host) =>
        _lacksCommands.TryGetValue(host ?? "", out var lacksCommands) ? lacksCommands ? "commands" : "files" : null;

    public IEnumerable<string> Notes() => _lacksCommands.GroupBy(host => host.Value, NameOf).Select(hosts =>
    {
        var others = hosts.Count() > NamedMax ? FormattableString.Invariant($" and {hosts.Count() - NamedMax:N0} more") : "";
        return $"Missing audit rules on {string.Join(", ", hosts.Take(NamedMax))}{others}: no {(hosts.Key ? "commands" : "file changes")} "
            + $"are logged, so Linux detections miss them. To get the rules for auditd: massif sources {AuditRulesCommand.Name}";
    });

    private static string NameOf(KeyValuePair<string, bool> host) => host.Key.Length > 0 ? host.Key : "a host without a name";
}
