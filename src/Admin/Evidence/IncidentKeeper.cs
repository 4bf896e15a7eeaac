using System.Runtime.CompilerServices;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.RuleFiles;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Keeps alarms with all their events and those attached to their incident, in as many records as that takes.</summary>
/// <param name="context">Who keeps them.</param>
/// <param name="localRules">The rule file in the operator's directory; null if there is none.</param>
/// <param name="warn">Receives what the manifests do not show.</param>
internal sealed class IncidentKeeper(OperationContext context, string? localRules, Action<string> warn)
{
    private readonly VotingClient _cores = context.Cores;

    /// <summary>Returns each record once n - f cores hold it. The request may have any number of alarms.</summary>
    /// <exception cref="EvidenceException">A record was rejected, or is not confirmed.</exception>
    public async IAsyncEnumerable<EvidenceRecord> KeepAsync(KeepRequest request, [EnumeratorCancellation] CancellationToken cancel)
    {
        if ((request with { Alarms = [.. request.Alarms.Take(1)], Events = null }).Check() is { } invalid)
            throw new EvidenceException($"Nothing was kept: {invalid}.");
        var (rules, known) = (await ReadRulesAsync(cancel), await ReadAlarmsAsync(cancel));
        var byId = known.ToDictionary(alarm => alarm.Id);
        if (request.Alarms.FirstOrDefault(id => !byId.ContainsKey(id)) is { } unknown)
            throw new EvidenceException($"Nothing was kept: the cores have no alarm {unknown}.");
        if (request.Alarms is [var first, ..] && byId[first].Incident is { } incident)
        {
            var cases = new CaseReader(_cores);
            var attached = await cases.ReadEventIdsAsync((await cases.ReadFileAsync(incident, cancel)).Attachments(), warn, cancel);
            request = request with { Events = [.. request.Events ?? [], .. attached] };
        }

        foreach (var (index, alarms) in KeepRequests.Group(request.Alarms.Select(id => byId[id])).Index())
        {
            var unlisted = await new AlarmEventFinder(_cores, rules, known).FindAsync(alarms, cancel);
            if (unlisted.Error is { } error) warn($"The search for the events of the alarms is incomplete: {error}");
            var events = unlisted.Found.ToDictionary();
            foreach (var id in (index == 0 ? request.Events : null) ?? []) events.TryAdd(id, KeepRequests.EventBytes);

            var (ids, omitted) = (alarms.ConvertAll(alarm => alarm.Id), 0L);
            foreach (var part in KeepRequests.Split(events, alarms.Sum(alarm => alarm.Events.Count), unlisted.Lacking))
            {
                var record = await new EvidenceClient(_cores).KeepAsync(
                    request with { Alarms = ids, Events = part },
                    text => EvidenceOperations.DecideAsync(context, DecisionKind.Evidence, text, cancel),
                    cancel);
                omitted = record.Header!.ReadManifest()!.Unlisted;
                yield return record;
            }

            // The cores took the revisions that they had when they ordered the request.
            if (omitted <= alarms.Sum(alarm => (long)alarm.EventsOmitted)) continue;
            var current = await ReadAlarmsAsync(cancel);
            var later = await new AlarmEventFinder(_cores, rules, current).FindAsync([.. current.IntersectBy(ids, one => one.Id)], cancel);
            if (later.Found.Keys.Count(id => !events.ContainsKey(id)) is > 0 and var count)
                warn(Invariant($"The attack continues. Events that arrived too late for the record: {count:N0}. Keep it again later."));
        }
    }

    private async Task<IReadOnlyList<AlarmInfo>> ReadAlarmsAsync(CancellationToken cancel) =>
        await _cores.GetAlarmsAsync(cancel) is { Answered: true } list
            ? list.Alarms
            : throw new EvidenceException("Fewer than f + 1 cores agree on the alarms. See: massif status");

    // Until the first rule change, the cores report only the digest of their rules.
    private async Task<RuleSet?> ReadRulesAsync(CancellationToken cancel)
    {
        if (TenantRuleFiles.ApplyTo(_cores))
        {
            var files = await TenantRuleFiles.ReadAsync(_cores, cancel);
            return files is null ? null : RuleFile.Parse("rules", files.File, new());
        }

        if (await _cores.GetRuleFileAsync(cancel) is { Length: > 0 } decided) return RuleFile.Parse("rules", decided, new());
        var status = await _cores.GetStatusAsync(cancel);
        return ShippedRules.Initial.Prepend(localRules).OfType<string>()
            .Select(text => RuleFile.Parse("rules", text, new())).OfType<RuleSet>()
            .FirstOrDefault(rules => status.Faults
                < status.Replicas.Count(core => core.Report?.RulesDigest == Convert.ToHexStringLower(rules.Digest.AsSpan())));
    }
}
