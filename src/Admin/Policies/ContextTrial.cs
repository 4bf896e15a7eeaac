using System.Globalization;
using Massif.Analysis.Policies;
using Massif.Client;
using Massif.Query;

namespace Massif.Admin;

/// <summary>Where a trial reads the past.</summary>
/// <param name="Search">Searches the archive.</param>
/// <param name="KeptSince">Returns the retention limits of a search.</param>
/// <param name="Alarms">Returns all retained alarms.</param>
public sealed record TrialSources(
    Func<SearchRequest, CancellationToken, Task<SearchAnswer>> Search,
    Func<SearchAnswer, CancellationToken, Task<IReadOnlyList<KeptSince>>> KeptSince,
    Func<CancellationToken, Task<AlarmList>> Alarms)
{
    /// <summary>Returns the sources of a client.</summary>
    public static TrialSources Of(VotingClient cores) => new(cores.SearchAsync, cores.KeptSinceAsync, cores.GetAlarmsAsync);
}

/// <summary>Compares the commands of a context with past connections and logins. It changes nothing.</summary>
/// <param name="policy">The policy, which need not be applied.</param>
/// <param name="assets">The assets, which give hosts their addresses.</param>
/// <param name="sources">The logs and alarms.</param>
public sealed class ContextTrial(ResponsePolicy policy, Assets assets, TrialSources sources)
{
    private const string NoLogins = "The logs have no successful logins for this period.";
    private const string NoConnections =
        "The logs have no connection data for this period. Collect allowed connections from a firewall, Zeek or Suricata.";

    /// <summary>Gets the end of the period; null for now.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Returns why a trial cannot run; null if it can.</summary>
    public string? Check(string name, string? subject, DateTimeOffset since)
    {
        if (since >= DateTimeOffset.UtcNow) return "the period must start in the past";
        var isScheduled = name == ResponsePolicy.Always || policy.FindContext(name)?.Hours is not null;
        if (isScheduled && subject is not null) return $"the context {name} takes no subject";
        if (!isScheduled && policy.CheckStart(name, subject) is { } error) return error;
        return policy.EffectOf(Resolve(name, subject)).IsTooLarge ? $"the context {name} has too many commands; name a subject" : null;
    }

    /// <summary>Runs a trial that <see cref="Check"/> accepts.</summary>
    public async Task<TrialResult> RunAsync(string name, string? subject, DateTimeOffset since, CancellationToken cancel)
    {
        if (Check(name, subject, since) is { } error) throw new ArgumentException(error, nameof(name));
        var (context, hours) = (Resolve(name, subject), policy.FindContext(name)?.Hours);
        var (effect, logs) = (policy.EffectOf(context), new LogCoverage(sources, since, Until));
        var hasFlows = effect.Flows.Count > 0 && await logs.CheckAsync("connections", TrafficClient.Connections, NoConnections, cancel);
        var hasLogins = effect.Accounts.Count > 0 && await logs.CheckAsync("logins", TrafficClient.Logins, NoLogins, cancel);
        var query = new TrafficQuery(since)
        {
            FlowsWhere = TrialFilter.FlowsWhere(effect),
            LoginsWhere = TrialFilter.LoginsWhere(effect),
            Hours = hours,
            Until = Until,
        };
        var traffic = await TrafficClient.ReadAsync(sources.Search, query, cancel);
        foreach (var warning in traffic.Warnings) logs.Fail(warning);

        var hits = new TrialHits(traffic, assets);
        List<TrialCommand> commands =
            [.. effect.Flows.Select(hits.Restrict), .. effect.Accounts.Select(one => hits.Suspend(one, hasLogins))];
        if (logs.Failed) commands = commands.ConvertAll(one => one.Hits == 0 ? one with { Hits = null } : one);
        else if (hasFlows && hits.UnseenPaths.Count > 0)
            logs.Warnings.Add($"The logs show no connections on any port {Some(hits.UnseenPaths)}. Check that this traffic is logged.");
        if (hits.UnknownHosts.Count > 0)
            logs.Warnings.Add($"SSH logins to hosts without an address in the assets were not counted: {Some(hits.UnknownHosts)}.");
        var alarms = await CountAlarmsAsync(context, since, logs, cancel);
        return new(
            name, context.Subject, since, hours?.ToString(), commands, [.. hits.Connections], [.. hits.Logins], alarms,
            [.. logs.Warnings.Distinct()], logs.Failed, Until);
    }

    private static string Some(SortedSet<string> items) =>
        string.Join(", ", items.Take(3)) + (items.Count > 3 ? $" and {items.Count - 3} more" : "");

    private ActiveContext Resolve(string name, string? subject) =>
        new(name, subject is null ? null : policy.FindContext(name)?.About?.FindSubject(subject));

    private async Task<List<TrialAlarms>> CountAlarmsAsync(
        ActiveContext context, DateTimeOffset since, LogCoverage logs, CancellationToken cancel)
    {
        var rules = policy.Threats.Where(threat => threat.AutomaticContext == context.Name).Select(threat => threat.Alarm)
            .Prepend(policy.FindContext(context.Name)?.Alarm).OfType<string>().Distinct().ToList();
        if (rules.Count == 0) return [];
        var (list, triggers) = (await sources.Alarms(cancel), new PolicyTriggers(policy));
        if (!list.Answered)
        {
            logs.Fail("The alarms were not counted: too few cores agree on them.");
            return [];
        }

        if (list.Dropped > 0) logs.Warnings.Add("The cores no longer retain all alarms, so their number may be too low.");
        var raised = list.Alarms
            .Where(alarm => rules.Contains(alarm.Rule) && DateTimeOffset.Parse(alarm.Last, CultureInfo.InvariantCulture) >= since)
            .Where(alarm => Until is null || DateTimeOffset.Parse(alarm.First, CultureInfo.InvariantCulture) < Until)
            .ToLookup(alarm => alarm.Rule);
        return rules.ConvertAll(rule => new TrialAlarms(
            rule, raised[rule].Count(), raised[rule].Count(Matches), raised[rule].Count(alarm => alarm.Replayed && Matches(alarm))));

        bool Matches(AlarmInfo alarm)
        {
            List<AlarmKeyField> key = [.. alarm.Key.Select(one => new AlarmKeyField(one.Key, one.Value))];
            if (!triggers.Match(alarm.Rule, key, alarm.Process).Any(one => one.Name == context.Name)) return false;
            if (policy.FindContext(context.Name)?.About is not { } about) return true;
            var subject = about.FindSubject(alarm.Target is { } target ? [target, .. key] : key);
            return subject is not null && (context.Subject is null || about.Overlap(subject, context.Subject));
        }
    }
}
