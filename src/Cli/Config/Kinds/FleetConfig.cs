using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Tables;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli;

/// <summary>The central configurations of edges and groups of agents.</summary>
internal sealed class FleetConfig(ConfigSet set) : ConfigKind(set, "fleet/", DecisionKind.Fleet)
{
    private readonly Dictionary<string, (string File, string Text)> _files = [];
    private Dictionary<string, CentralText> _stored = [];
    private List<string> _edges = [];
    private List<(string File, string Table)> _lookups = [];
    private FleetOverview? _fleet;

    public override bool IsManaged => Source is not null || Set.Parsers.IsManaged;

    public override int Count => _stored.Count;

    /// <summary>Gets the parsers that every edge of the domain has.</summary>
    public Dictionary<string, string> CommonParsers { get; private set; } = [];

    /// <summary>Gets how the edges will read lines, once that is checked; null if there are errors.</summary>
    public OwnParsers? Parsing { get; private set; }

    public override void Read(string source)
    {
        foreach (var file in ConfigFolder.FilesIn(source, ".yaml", Set.Errors))
        {
            var target = System.IO.Path.ChangeExtension(System.IO.Path.GetRelativePath(source, file), null).Replace('\\', '/');
            if (YamlDocument.ReadText(file, Set.Errors) is not { } text) continue;
            if (new FleetEdit(new ConfigurationEdit(target, 0, text)).Check() is { } error) Set.Errors.Add(file, 0, "", error);
            else if (!_files.TryAdd(target, (file, text))) Set.Errors.Add(file, 0, "", $"{target} is also in {_files[target].File}");
        }
    }

    public override async Task LoadAsync(CancellationToken cancel)
    {
        _fleet = await FleetOperations.OverviewAsync(Session, cancel);
        _stored = _fleet.State.InForce().ToDictionary(one => one.Target, one => CentralText.Of(one.Text));
        _edges = [.. EdgesOf(Session)];
        if (_edges.Count == 0) return;
        CommonParsers = _edges.Select(edge => StoredOf(edge).Parsers.AsEnumerable()).Aggregate(Enumerable.Intersect).ToDictionary();
    }

    public override void Check()
    {
        var errors = new ConfigErrors();
        foreach (var (target, (file, text)) in _files)
        {
            if (IsAbsentEdge(target) && !Set.OtherDomains.SelectMany(EdgesOf).Contains(target))
                errors.Add(file, 0, "", $"the domain has no edge {target[FleetApi.EdgePrefix.Length..]}");
            foreach (var name in CentralText.Of(text).Parsers.Keys.Where(Set.Parsers.Wanted.ContainsKey))
                errors.Add(file, 0, $"parsers.{name}", $"is also in {Set.Parsers.Wanted[name].File}");
        }

        var central = Source is null
            ? _stored.Keys.Select(target => (target, target, KeptOf(target).ToString()))
            : _files.Select(one => (one.Key, one.Value.File, one.Value.Text));
        var inFiles = _files.Values.SelectMany(file => CentralText.Of(file.Text).Parsers.Keys);
        var kept = Source is null ? [] : CommonParsers.ExceptBy(inFiles, parser => parser.Key).Select(parser => (parser.Key, parser.Value));
        Parsing = OwnParsers.Read(Set.Parsers.IsManaged ? Set.Parsers.Wanted.Values : kept, central, errors);
        if (Parsing is not null) Parsing = Parsing with { Tables = PipelineTables.Of(Set.Tables.Items) };
        _lookups = [.. central.SelectMany(one => CentralCheck.TablesIn(one.Item1, one.Item3), (one, table) => (one.Item2, table))];
        if (errors.None && Set.Parsers.Wanted.Count > 0) CheckAsCentral(errors);
        Set.Errors.AddRange(errors.Items);
    }

    /// <summary>Reports the steps whose table will not exist. Rules can fill one, so call it after they are checked.</summary>
    public void CheckTables()
    {
        foreach (var (file, table) in _lookups.Where(one => !Set.Tables.WillHave(one.Table) && !Set.Rules.Fills(one.Table)))
            Set.Errors.Add(file, 0, "pipeline", $"there is no table {table}; add {Set.Tables.Path}{table}.csv");
    }

    public override IAsyncEnumerable<ConfigChange> PlanAsync(CancellationToken cancel) => _files.Keys.Where(one => !IsAbsentEdge(one))
        .Union(_stored.Keys).Union(_edges).Order(StringComparer.Ordinal).Select(Plan).OfType<ConfigChange>().ToAsyncEnumerable();

    public override IAsyncEnumerable<ConfigFile> ExportAsync(CancellationToken cancel) => _stored.Keys
        .Select(target => new ConfigFile($"{Path}{target}.yaml", WithoutCommon(target).ToString()))
        .Where(file => file.Text.Length > 0).ToAsyncEnumerable();

    private static IEnumerable<string> EdgesOf(DomainSession session) => session.Domain.FindTenant(session.Tenant) is null
        ? []
        : session.View!.OwnEdges.Select(edge => FleetApi.EdgePrefix + edge.Id);

    private bool IsAbsentEdge(string target) =>
        target.StartsWith(FleetApi.EdgePrefix, StringComparison.Ordinal) && _fleet?.Targets.Contains(target) == false;

    // An edge takes fewer parsers from the cores than from its own folder.
    private void CheckAsCentral(ConfigErrors errors)
    {
        var (target, text) = ($"{FleetApi.EdgePrefix}any", new CentralText("", OwnTexts()).ToString());
        if (new FleetEdit(new ConfigurationEdit(target, 0, text)).Check() is { } excess) errors.Add(Set.Parsers.Source!, 0, "", excess);
        else errors.AddRange(CentralCheck.Validate(target, Set.Parsers.Source!, text).Select(error => error with { Line = 0 }));
    }

    private ConfigChange? Plan(string target)
    {
        var before = StoredOf(target);
        var after = Source is null ? KeptOf(target) : CentralText.Of(_files.GetValueOrDefault(target).Text ?? "");
        if (_edges.Contains(target)) after = after with { Parsers = after.Parsers.UnionBy(OwnTexts(), one => one.Key).ToDictionary() };
        if (before.ToString() == after.ToString()) return null;

        var file = $"{Path}{target}.yaml";
        var plan = FleetPlan.Create(_fleet!, target, file, after.ToString());
        var lines = Compare(before.Rest, after.Rest).Where(_ => before.Rest != after.Rest).ToList();
        foreach (var name in before.Parsers.Keys.Union(after.Parsers.Keys).Order(StringComparer.Ordinal))
        {
            var (old, now) = (before.Parsers.GetValueOrDefault(name), after.Parsers.GetValueOrDefault(name));
            if (old is null || now is null) lines.Add($"{(old is null ? "add" : "remove")} the parser {name}");
            else if (old != now) lines.AddRange([$"change the parser {name}:", .. Compare(old, now)]);
        }

        var ignoring = _fleet!.MembersOf(target).FindAll(one => one.Configuration == RolloutState.LocalOnly);
        if (ignoring.Count > 0 && plan.Edit.Text.Length > 0)
        {
            Set.Warnings.Add($"{target} has no effect on {FleetOverview.Names(ignoring)} until it opts in: "
                + "add \"fleet: {}\" to agent.yaml, or under edge in node.yaml, and restart it.");
        }

        var removedParsers = target == _edges.FirstOrDefault() ? CommonParsers.Keys.Except(after.Parsers.Keys).Count() : 0;
        return new(file, DecisionKind.Fleet, lines, cancel => FleetOperations.DecideAsync(Session, _fleet.State, new(plan.Edit), cancel))
        {
            Subjects = [target],
            Removes = removedParsers + (plan.Edit.Text is "" ? 1 : 0),
        };
    }

    private Dictionary<string, string> OwnTexts() => Set.Parsers.IsManaged
        ? Set.Parsers.Wanted.ToDictionary(one => one.Key, one => one.Value.Text)
        : CommonParsers;

    private CentralText StoredOf(string target) => _stored.GetValueOrDefault(target) ?? CentralText.Of("");

    /// <summary>Returns the part of a stored configuration that stays if there is no folder for the fleet.</summary>
    private CentralText KeptOf(string target) => Set.Parsers.IsManaged ? WithoutCommon(target) : StoredOf(target);

    private CentralText WithoutCommon(string target) => StoredOf(target) is var text && _edges.Contains(target)
        ? text with { Parsers = text.Parsers.Except(CommonParsers).ToDictionary() }
        : text;
}
