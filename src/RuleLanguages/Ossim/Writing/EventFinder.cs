using Massif.RuleLanguages.Ossim.Model;
using Massif.RuleLanguages.Ossim.Plugins;

namespace Massif.RuleLanguages.Ossim.Writing;

/// <summary>The events of Massif that a rule of a directive counts.</summary>
/// <param name="Plugin">Where their variables are.</param>
/// <param name="Where">The condition for them.</param>
/// <param name="Count">How many of them are one event of OSSIM.</param>
/// <param name="Seconds">Within which time, if there is more than one.</param>
internal sealed record FoundEvents(Plugin Plugin, string Where, int Count, int Seconds);

/// <summary>Finds the events that a rule names by its plugins, and writes the conditions on their variables.</summary>
/// <param name="plugins">The plugins.</param>
/// <param name="home">The networks that <c>HOME_NET</c> means.</param>
internal sealed class EventFinder(OssimPlugins plugins, IReadOnlyList<string> home)
{
    private const string Home = "HOME_NET", KindVariable = "PLUGIN_SID";

    /// <summary>Returns the events of a rule.</summary>
    /// <exception cref="DirectiveException">There are none.</exception>
    public FoundEvents Find(DirectiveRule rule)
    {
        if (rule.PluginIds.Count == 0 && rule.Tests.ContainsKey("CATEGORY"))
            throw new DirectiveException(RuleState.NoSource, "no parser provides OSSIM's event categories");
        if (rule.PluginIds.Count == 0) throw new DirectiveException("a rule has no plugin_id");

        var found = new List<FoundEvents>();
        var wanted = rule.PluginSids.Where(kind => !kind.IsNot).Select(kind => kind.Text).ToHashSet(StringComparer.Ordinal);
        var (isAny, refused) = (wanted.Count == 0, rule.PluginSids.Where(kind => kind.IsNot).Select(kind => kind.Text).ToList());
        foreach (var plugin in plugins.Plugins.Where(plugin => plugin.Ids.Intersect(rule.PluginIds).Any()))
        {
            foreach (var events in plugin.Kinds.Where(_ => isAny || wanted.Count > 0))
            {
                var isAll = events.Sids.Count == 0;
                if (isAll || (isAny ? events.Sids.Except(refused) : events.Sids.Intersect(wanted)).Any())
                {
                    var where = isAll ? Selected(plugin, events.Where, wanted, refused) : events.Where;
                    found.Add(new(plugin, where, events.Count, events.Seconds));
                }

                wanted.ExceptWith(events.Sids.Count == 0 ? [.. wanted] : events.Sids);
            }
        }

        if (found.Count == 0)
        {
            var (ids, kinds) = (string.Join(", ", rule.PluginIds), string.Join(", ", rule.PluginSids.Select(kind => kind.Text).Take(3)));
            throw new DirectiveException(
                RuleState.NoSource, $"no parser provides events for plugin {ids}{(kinds.Length > 0 ? $" with plugin_sid {kinds}" : "")}");
        }

        if (found.Exists(events => events.Count != found[0].Count || !HaveSameFields(events.Plugin, found[0].Plugin)))
            throw new DirectiveException("it combines plugins whose events have different fields in Massif");
        if (found.Count == 1) return found[0];
        return found[0] with { Where = $"({string.Join(" or ", found.Select(events => $"({events.Where})"))})" };
    }

    /// <summary>Returns the condition for the value of a variable; empty if all events have it.</summary>
    /// <exception cref="DirectiveException">No event has it.</exception>
    public string Test(Plugin plugin, string variable, IReadOnlyList<DirectiveValue> values)
    {
        if (values.Count == 0) return "";
        if (plugin.Values.TryGetValue(variable, out var constant))
        {
            var named = values.Where(value => value.Text.Equals(constant, StringComparison.OrdinalIgnoreCase)).ToList();
            if (named.Exists(value => value.IsNot) || (named.Count == 0 && values.Any(value => !value.IsNot)))
                throw new DirectiveException(RuleState.NoSource, $"{plugin.Name} events always have {variable} {constant}");
            return "";
        }

        var field = FieldOf(plugin, variable);
        if (variable is "SRC_IP" or "DST_IP" && !IsAddress(field))
        {
            if (values.All(value => value is { Text: Home, IsNot: false })) return ""; // Who sends logs is one of the own machines.
            throw new DirectiveException(RuleState.NoSource, $"{plugin.Name} events have a name for {variable}, not an address");
        }

        var texts = values.ToLookup(value => value.IsNot, value => Written(variable, value.Text));
        var (allowed, forbidden) = (texts[false].SelectMany(text => text).ToList(), texts[true].SelectMany(text => text).ToList());
        if (forbidden.Count == 0) return In(allowed);
        return allowed.Count == 0 ? $"not {In(forbidden)}" : $"{In(allowed)} and not {In(forbidden)}";

        string In(List<string> list) => ConditionText.Test(field, "==", "in", list);
    }

    /// <summary>Returns the field that has a variable.</summary>
    /// <exception cref="DirectiveException">There is none.</exception>
    public static string FieldOf(Plugin plugin, string variable) => plugin.Fields.GetValueOrDefault(variable)
        ?? throw new DirectiveException(RuleState.NoSource, $"{plugin.Name} events have no {variable}");

    /// <summary>Returns whether a field has an address.</summary>
    public static bool IsAddress(string field) => field.EndsWith(".ip", StringComparison.Ordinal);

    private string Selected(Plugin plugin, string where, IReadOnlyCollection<string> wanted, List<string> refused)
    {
        List<DirectiveValue> values =
            [.. wanted.Select(kind => new DirectiveValue(kind)), .. refused.Select(kind => new DirectiveValue(kind, IsNot: true))];
        return Test(plugin, KindVariable, values) is { Length: > 0 } test ? $"{where} and {test}" : where;
    }

    private IEnumerable<string> Written(string variable, string text) =>
        text == Home ? home : [ConditionText.Word(variable == "PROTOCOL" ? text.ToLowerInvariant() : text)];

    private static bool HaveSameFields(Plugin one, Plugin other) =>
        ReferenceEquals(one, other) || (one.Fields.Count == other.Fields.Count && !one.Fields.Except(other.Fields).Any());
}
