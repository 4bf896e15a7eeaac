using System.Diagnostics;
using System.Runtime.CompilerServices;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>The incidents of some alarms at one time.</summary>
/// <param name="All">The incidents, highest risk first.</param>
/// <param name="Assets">What the machines are worth.</param>
/// <param name="Rules">What people should know of the rules.</param>
internal sealed record IncidentList(IReadOnlyList<Incident> All, Massif.Query.Assets Assets, RuleFacts Rules)
{
    private readonly Dictionary<string, Incident> _byAlarm = All
        .SelectMany(incident => incident.Alarms.Select(alarm => KeyValuePair.Create(alarm.Id, incident)))
        .ToDictionary(StringComparer.Ordinal);

    /// <summary>Returns the incident that has an alarm; null if none has.</summary>
    public Incident? With(string alarm) => _byAlarm.GetValueOrDefault(alarm);

    /// <summary>Describes the asset that an address or host belongs to; null if none is listed.</summary>
    public string? AssetOf(AlarmKeyField entity) => Assets.Find(entity) is { } asset
        ? $"{asset.Name}, worth {asset.Worth}{(asset.Owner.Length > 0 ? $", owner {asset.Owner}" : "")}"
        : null;

    /// <summary>Returns the sources to block, most active first. Assets and the incident's hosts count only if there is no other.</summary>
    public IReadOnlyList<string> AttackersOf(Incident incident)
    {
        var sources = incident.Alarms.OrderByDescending(alarm => alarm.Count).SelectMany(alarm => alarm.Key)
            .Where(key => key.Field == "source.ip").Distinct().ToList();
        var hosts = incident.Entities.Where(entity => entity.Field is "host.name" or "destination.domain").ToList();
        var own = incident.Links().Where(link => link.Source != "vpn" && hosts.Exists(host => link.Across(host) is not null))
            .Select(link => link.Address).ToHashSet(StringComparer.Ordinal);
        var others = sources.FindAll(source => Assets.Find(source) is null && !own.Contains(source.Value));
        return (others.Count > 0 ? others : sources).ConvertAll(source => source.Value);
    }
}

/// <summary>What the console knows of a domain beside the answers of its replicas.</summary>
/// <param name="Assets">The file that says what machines are worth; null for none.</param>
/// <param name="OwnRules">The text of the rules that hold until the first decision about rules.</param>
/// <param name="Log">Takes a line for each mistake in the file; null to drop them.</param>
internal sealed record IncidentSettings(string? Assets, string OwnRules, Action<string>? Log);

/// <summary>
/// Joins alarms into incidents, once for all browsers whose visitors may see the same. Pages show the last result while the next one is
/// made, so they are as quick with many alarms as with few. Thread-safe.
/// </summary>
internal sealed class KnownIncidents(VotingClient client, IncidentSettings settings)
{
    /// <summary>How many times as long as the work it rests, so that it takes at most a tenth of one processor.</summary>
    private const int Rest = 9;

    private static readonly TimeSpan RulesAge = TimeSpan.FromMinutes(1);
    private static Tuple<string, RuleFacts>? _lastParsed;
    private readonly ConditionalWeakTable<AlarmIndex, Made> _made = [];
    private readonly Lock _gate = new();
    private readonly KnownAssets _assets = new(client, settings);
    private (long Asked, RuleFacts Facts, string? Decided) _rules = (0, RuleFacts.None, null);

    /// <summary>Gets the assets that were read last.</summary>
    public Massif.Query.Assets Assets => _assets.Last;

    /// <summary>Returns the current assets; null if they cannot be read.</summary>
    public Task<Massif.Query.Assets?> ReadAssetsAsync() => _assets.ReadAsync();

    /// <summary>Returns the last result for the alarms that a visitor may see; null before the first.</summary>
    public IncidentList? Of(AlarmIndex alarms) => _made.TryGetValue(alarms, out var made) ? made.List : null;

    /// <summary>Joins the alarms again if they have changed. It ends when there is a new result, or at once.</summary>
    public Task JoinAsync(AlarmIndex alarms)
    {
        var made = _made.GetValue(alarms, static _ => new());
        lock (made)
        {
            if (!made.Task.IsCompleted) return made.Task;
            var isSame = made.Version == alarms.Version && made.List?.Assets == Assets && !_assets.IsStale;
            var isNew = made.List is not null && (isSame || Stopwatch.GetTimestamp() < made.Next);
            if (isNew) return Task.CompletedTask;
            return made.Task = Task.Run(() => MakeAsync(alarms, made));
        }
    }

    // Most tenants run the same rules, and the queue of all tenants would parse them for each.
    private static RuleFacts FactsOf(string file) =>
        (_lastParsed is { } last && last.Item1 == file ? last : _lastParsed = new(file, RuleFacts.Read(file))).Item2;

    private async Task MakeAsync(AlarmIndex alarms, Made made)
    {
        var rules = await RulesAsync();
        if (_assets.IsStale) await _assets.ReadAsync();
        var (begun, version, assets) = (Stopwatch.GetTimestamp(), alarms.Version, Assets);
        if (made.Version == version && made.List?.Assets == assets) return;
        made.List = new(IncidentInfo.Join(alarms.Where(_ => true), rules, assets), assets, rules);
        made.Version = version;
        var now = Stopwatch.GetTimestamp();
        made.Next = now + (Rest * (now - begun));
    }

    private async Task<RuleFacts> RulesAsync()
    {
        lock (_gate)
        {
            if (_rules.Asked != 0 && Stopwatch.GetElapsedTime(_rules.Asked) < RulesAge) return _rules.Facts;
            _rules.Asked = Stopwatch.GetTimestamp();
        }

        var isTenant = TenantRuleFiles.ApplyTo(client);
        var files = isTenant ? await TenantRuleFiles.ReadAsync(client, default) : null;
        var decided = isTenant ? files?.Revision : await client.GetRulesAsync(default);
        if (decided is null || decided == _rules.Decided) return _rules.Facts;
        if ((files?.File ?? await client.GetRuleFileAsync(decided, default)) is not { } text) return _rules.Facts;
        var facts = FactsOf(text.Length > 0 ? text : settings.OwnRules);
        lock (_gate) _rules = (_rules.Asked, facts, decided);
        return facts;
    }

    private sealed class Made
    {
        public Task Task { get; set; } = Task.CompletedTask;

        public volatile IncidentList? List;

        public int Version { get; set; }

        public long Next { get; set; }
    }
}
