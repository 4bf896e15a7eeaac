using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Policies;

/// <summary>The roles, activities and views of a policy file.</summary>
internal sealed class PolicyNames
{
    private const int MaxItems = 1_000;

    private static readonly Regex NameForm = new(@"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}\z");

    private readonly OrderedDictionary<string, PolicyGroup> _roles, _views;
    private readonly OrderedDictionary<string, PolicyActivity> _activities;
    private readonly AssetAddresses _assets;
    private readonly WorkBudget _budget;

    public PolicyNames(YamlMap root, Assets assets, WorkBudget budget)
    {
        const string any = ResponsePolicy.Any, login = ResponsePolicy.Login;
        (_assets, _budget) = (new(assets), budget);
        _roles = ReadSection(root, "roles", PolicyReader.MaxRules, [any], ReadGroup);
        _views = ReadSection(root, "views", PolicyReader.MaxRules, [any], ReadGroup);
        _activities = ReadSection(root, "activities", PolicyReader.MaxRules, [any, login], ReadActivity);
        _roles[any] = _views[any] = new(any, AddressSets.All, [], _assets);
        (_activities[any], _activities[login]) = (new(any, [PortRange.Any]), new(login, []));
    }

    /// <summary>Reads a map whose keys are names, in the order of their lines.</summary>
    public static OrderedDictionary<string, T> ReadSection<T>(
        YamlMap root, string key, int max, string[] builtIn, Func<YamlMap, string, T> read)
    {
        var items = new OrderedDictionary<string, T>(StringComparer.Ordinal);
        if (root.Map(key, required: false) is not { } section) return items;
        if (section.Entries.Count > max) root.Error(key, $"has more than {max} entries");
        foreach (var name in section.Entries.Keys.OrderBy(section.LineOf).ThenBy(name => name, StringComparer.Ordinal).Take(max))
        {
            if (builtIn.Contains(name)) section.Error(name, "is built in and cannot be redefined");
            else if (!NameForm.IsMatch(name)) section.Error(name, "is not a valid name", "1 to 64 letters, digits, '.', '_' and '-'");
            else items.Add(name, read(section, name));
        }

        return items;
    }

    /// <summary>Reads a list of single values.</summary>
    public static List<YamlScalar> Texts(YamlMap map, string key, int min = 0)
    {
        var items = map.List(key, min, MaxItems).Take(MaxItems).ToList();
        foreach (var item in items.Where(item => item is not YamlScalar)) map.Error(item, $"is {item.Kind}", "a single value");
        return [.. items.OfType<YamlScalar>()];
    }

    /// <summary>Looks up a name. An empty one has been reported as missing.</summary>
    public static T? Find<T>(OrderedDictionary<string, T> known, YamlMap map, string key, string name, string kind)
        where T : class
    {
        if (known.TryGetValue(name, out var found)) return found;
        if (name.Length > 0)
            map.Error(key, $"there is no {kind} {name}", known.Count is > 0 and <= 16 ? string.Join(", ", known.Keys) : null);
        return null;
    }

    /// <summary>Looks up a role or view. Each can stand in for the other, so that a group is declared once.</summary>
    public PolicyGroup? FindGroup(YamlMap map, string key, string name)
    {
        var (own, other, kind) = key == "view" ? (_views, _roles, "view") : (_roles, _views, "role");
        if (key == "about" && name != ResponsePolicy.Any && own.ContainsKey(name) && other.ContainsKey(name))
            map.Error(key, $"{name} is both a role and a view; remove or rename one");
        return own.GetValueOrDefault(name) ?? other.GetValueOrDefault(name) ?? Find(own, map, key, name, kind);
    }

    public PolicyActivity? FindActivity(YamlMap map, string name) => Find(_activities, map, "activity", name, "activity");

    private static PolicyActivity ReadActivity(YamlMap section, string name)
    {
        var ports = new List<PortRange>();
        foreach (var item in Texts(section, name, 1))
        {
            if (PortRange.TryParse(item.Text, out var range)) ports.Add(range);
            else section.Error(item, $"is \"{item.Text}\"", "ports such as tcp/5432 or udp/1-1023, or any");
        }

        return new(name, ports);
    }

    private static IntervalSet ReadAddresses(YamlMap map, string key)
    {
        var ranges = new List<AddressRange>();
        foreach (var item in Texts(map, key))
        {
            if (AddressRange.Parse(item.Text, out var error) is { } range) ranges.Add(range);
            else map.Error(item, error);
        }

        return AddressSets.Of(ranges);
    }

    private PolicyGroup ReadGroup(YamlMap section, string name)
    {
        if (section.Map(name) is not { } map) return new(name, IntervalSet.Of(), [], _assets);
        IntervalSet[] parts =
            [ReadAddresses(map, "addresses"), .. Resolve(map, "asset", _assets.OfAsset), .. Resolve(map, "zone", _assets.OfZone)];
        var set = IntervalSet.Of(parts.SelectMany(part => part.Intervals)).Except(ReadAddresses(map, "except"));
        var accounts = Texts(map, "accounts");
        foreach (var account in accounts.Where(account => !AccountName.IsValid(account.Text)))
            map.Error(account, $"is \"{account.Text}\"", AccountName.Form);
        if (accounts.Count > 0 && (!set.IsEmpty || map.Has("except"))) map.Error("accounts", "cannot be combined with addresses");
        if (accounts.Count == 0 && set.IsEmpty && !parts.Skip(1).Any(part => part.IsEmpty))
            section.Error(name, "has no members", "assets, zones, addresses or accounts");
        map.End();
        return new(name, set, [.. accounts.Select(account => account.Text).Distinct()], _assets);
    }

    private IEnumerable<IntervalSet> Resolve(YamlMap map, string kind, Func<string, WorkBudget, IntervalSet?> find)
    {
        foreach (var item in Texts(map, kind + "s"))
        {
            var set = _budget.IsExhausted ? IntervalSet.Of() : find(item.Text, _budget);
            if (set is null) map.Error(item, $"there is no {kind} {item.Text}");
            else if (set.IsEmpty && !_budget.IsExhausted) map.Error(item, $"the {kind} {item.Text} has no addresses");
            yield return set ?? IntervalSet.Of();
        }
    }
}
