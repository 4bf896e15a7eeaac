using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.RuleLanguages;

namespace Massif.Mcp;

/// <summary>The tools that read detection rules.</summary>
internal static class RuleTools
{
    public static ReadTool List { get; } = new(
        "rules", "List rules", "List the detection rules with their severity and ATT&CK techniques, and whether they are enabled.",
        [new("about", "Only rules with this text in their ID, title, description or techniques, such as ssh or T1110."), Parameter.Limit],
        (callers, call, cancel) => callers.InFirstAsync(caller => ListAsync(caller, call, cancel)));

    public static ReadTool Show { get; } = new(
        "rule", "Show a rule", "Show one detection rule as YAML: its condition, key, threshold, window and advice.",
        [new("id", "The ID of the rule, as an alarm names it.") { IsRequired = true }],
        (callers, call, cancel) => callers.InFirstAsync(caller => ShowAsync(caller, call, cancel)));

    private static async Task<ToolAnswer> ListAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var (answer, about) = (new ToolAnswer(), call["about"] ?? "");
        var limit = call.ReadLimit(answer);
        var (rules, _) = await ActiveRules.ReadAsync(caller, cancel);
        var disabled = await ReadDisabledAsync(caller, cancel);
        var matches = rules.Rules.Select(rule => rule.Definition).Where(IsWanted).ToList();
        answer.Say(FormattableString.Invariant($"Matches: {matches.Count}."));
        answer.AddRows("rules", matches.Select(rule => Describe(rule, disabled)), limit, "Narrow the list with about, or raise limit.");
        return answer;

        bool IsWanted(RuleDefinition rule) => AttackIds.Current(rule.Attack).Concat([rule.Id, rule.Title, rule.Description])
            .Any(text => text.Contains(about, StringComparison.OrdinalIgnoreCase));
    }

    private static async Task<ToolAnswer> ShowAsync(Caller caller, ToolCall call, CancellationToken cancel)
    {
        var (answer, id) = (new ToolAnswer(), call["id"]!.Trim());
        if (BuiltInRule.Find(id) is { } builtIn)
        {
            answer.Say("The cores raise this alarm themselves, so it has no YAML.");
            answer.Add("rule", new { builtIn.Id, builtIn.Description });
            return answer;
        }

        var (rules, file) = await ActiveRules.ReadAsync(caller, cancel);
        var rule = rules.Rules.Select(one => one.Definition).FirstOrDefault(one => one.Id == id)
            ?? throw Failure.Invalid($"id: there is no rule '{id}'. The tool rules lists them.");
        var yaml = RuleFileEdit.ItemsOf("rules", file, new ConfigErrors(), id) ?? RuleFileWriter.Items([rule]);
        answer.Add("rule", Describe(rule, await ReadDisabledAsync(caller, cancel)));
        if (!answer.TryAddWhole("yaml", yaml)) answer.Add("yaml", yaml);
        return answer;
    }

    private static async Task<Dictionary<string, RuleSwitch>> ReadDisabledAsync(Caller caller, CancellationToken cancel) =>
        (await caller.Cores.QueryAsync(TuningApi.Disabled, Empty.Value, cancel))?.At(TimeProvider.System.GetUtcNow())
        ?? throw Failure.NotDone("Fewer than f + 1 cores agree on the disabled rules.");

    private static object Describe(RuleDefinition rule, Dictionary<string, RuleSwitch> disabled) => new
    {
        rule.Id,
        rule.Title,
        Severity = YamlMap.Word(rule.Severity),
        Techniques = AttackIds.Current(rule.Attack),
        Enabled = !disabled.ContainsKey(rule.Id),
    };
}
