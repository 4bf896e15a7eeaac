using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Pipelines;

namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>Own pipelines, and filters, which both change rules before they are translated.</summary>
public class PipelineTests
{
    private const string Rule = "selection: {Cmd|contains: '%tools%'}";

    [Theory]
    [InlineData("{type: field_name_mapping, mapping: {Cmd: CommandLine}}", "selection: {Cmd|contains: wget}")]
    [InlineData("{type: field_name_mapping, mapping: {Cmd: [labels.none, CommandLine]}}", "selection: {Cmd|contains: wget}")]
    [InlineData("{type: field_name_prefix_mapping, mapping: {My: Command}}", "selection: {MyLine|contains: wget}")]
    [InlineData("{type: field_name_suffix, suffix: Line}", "selection: {Command|contains: wget}")]
    [InlineData("{type: field_name_prefix, prefix: Command}", "selection: {Line|contains: wget}")]
    [InlineData("{type: replace_string, regex: 'c[u]rl', replacement: wget}", "selection: {CommandLine|contains: curl}")]
    [InlineData("{type: map_string, mapping: {curl: wget x}}", "selection: {CommandLine: curl}")]
    [InlineData("{type: set_value, value: wget x}", "selection: {CommandLine: curl}")]
    [InlineData("{type: drop_detection_item, field_name_conditions: [{type: include_fields, fields: [Cmd]}]}",
        "selection: {CommandLine|contains: wget, Cmd: x}")]
    [InlineData("{type: add_condition, conditions: {CommandLine|contains: wget}}", "selection: {CommandLine|contains: x}")]
    [InlineData("{type: add_condition, conditions: {CommandLine|contains: z}, negated: true}", "selection: {CommandLine|contains: wget}")]
    [InlineData("{type: value_placeholders}", "selection: {CommandLine|contains|expand: '%tools%'}")]
    [InlineData("{type: wildcard_placeholders}", "selection: {CommandLine|expand: 'wget%none%'}")]
    [InlineData("{type: nest, items: [{type: field_name_mapping, mapping: {Cmd: CommandLine}}]}", "selection: {Cmd|contains: wget}")]
    public void A_step_changes_the_rule(string step, string detection)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands(detection), Pipeline(step));
        Assert.True(rule.Finds(SigmaEvents.Sudo("wget x")), rule.Definition!.Where);
        Assert.False(rule.Finds(SigmaEvents.Sudo("other")), rule.Definition!.Where);
    }

    [Theory]
    [InlineData("rule_conditions: [{type: logsource, product: linux}]", true)]
    [InlineData("rule_conditions: [{type: logsource, product: windows}]", false)]
    [InlineData("rule_conditions: [{type: logsource, product: windows}], rule_cond_not: true", true)]
    [InlineData("rule_conditions: [{type: logsource, product: windows}, {type: contains_field, field: Cmd}], rule_cond_op: or", true)]
    [InlineData("rule_cond_expr: a and not b, rule_conditions: {a: {type: contains_field, field: Cmd}, b: {type: tag, tag: x}}", true)]
    [InlineData("field_name_conditions: [{type: exclude_fields, fields: [Cmd]}]", false)]
    [InlineData("field_name_conditions: [{type: include_fields, fields: ['C.d'], mode: re}]", true)]
    [InlineData("detection_item_conditions: [{type: match_string, pattern: 'w.et'}]", true)]
    [InlineData("detection_item_conditions: [{type: is_null}]", false)]
    public void A_step_has_conditions(string conditions, bool applies)
    {
        var pipeline = Pipeline($"{{type: field_name_mapping, mapping: {{Cmd: CommandLine}}, {conditions}}}");
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands("selection: {Cmd|contains: wget}"), pipeline);
        Assert.Equal(applies ? RuleState.Active : RuleState.NoSource, rule.State);
    }

    [Fact]
    public void A_placeholder_without_values_needs_a_pipeline()
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands(Rule.Replace("contains", "contains|expand", StringComparison.Ordinal)));
        Assert.Equal((RuleState.NoSource, "no parser provides Cmd for linux process_creation"), (rule.State, rule.Reason));
        rule = SigmaEvents.Translate(SigmaEvents.OnCommands("selection: {CommandLine|expand: '%none%'}"));
        Assert.Equal((RuleState.NoSource, "no pipeline defines %none%"), (rule.State, rule.Reason));
    }

    [Theory]
    [InlineData("{type: unheard_of}", "'unheard_of' is not a supported transformation")]
    [InlineData("{type: replace_string, regex: '(?=a)'}", "regular expression")]
    [InlineData("{type: rule_failure, message: x, rule_conditions: [{type: moon}]}", "'moon' is not a supported rule condition")]
    public void An_error_in_a_pipeline_is_reported_with_its_line(string step, string message)
    {
        var errors = new ConfigErrors();
        Assert.Null(SigmaPipeline.Parse("own.yaml", $"transformations:\n  - {step}\n", errors));
        Assert.Contains(message, errors.Items[0].ToString(), StringComparison.Ordinal);
        Assert.Equal(2, errors.Items[0].Line);
    }

    [Theory]
    [InlineData("[A rule]", "not selection", true)]
    [InlineData("any", "not selection", true)]
    [InlineData("[11111111-2222-3333-4444-555555555555]", "not 1 of them", true)]
    [InlineData("[another]", "not selection", false)]
    public void A_filter_leaves_out_events_of_the_rules_that_it_names(string rules, string condition, bool applies)
    {
        var rule = SigmaEvents.OnCommands("selection: {CommandLine|contains: wget}");
        var translated = SigmaEvents.TranslateAll($$"""
            {{rule}}
            ---
            title: Known servers
            logsource: {product: linux}
            filter:
              rules: {{rules}}
              selection: {CommandLine|endswith: intern.example}
              condition: {{condition}}
            """);
        Assert.True(translated[0].Finds(SigmaEvents.Sudo("wget www.example")));
        Assert.Equal(!applies, translated[0].Finds(SigmaEvents.Sudo("wget intern.example")));
    }

    private static SigmaPipeline Pipeline(string step)
    {
        var errors = new ConfigErrors();
        var pipeline = SigmaPipeline.Parse("own.yaml", $"name: own\nvars: {{tools: [curl, wget]}}\ntransformations:\n  - {step}\n", errors);
        Assert.True(errors.None, errors.None ? "" : errors.Items[0].ToString());
        return pipeline!;
    }
}
