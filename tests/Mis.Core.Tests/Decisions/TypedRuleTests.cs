using Massif.Contracts;
using Massif.Domain;
using Massif.Query;
using Massif.Replicated.Detection;
using Massif.Replicated.Feeds;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Tests.Decisions;

/// <summary>The language of conditions follows the feature level.</summary>
public sealed class TypedRuleTests
{
    [Fact]
    public void Level_2_rejects_rules_with_the_released_errors()
    {
        (string Pattern, string Error)[] cases =
        [
            ("where: 'labels.v > 0.5'", "column 12: '0.5' is not a number"),
            ("where: 'user.name:root'", "column 1: there is no field 'user.name:root'"),
            ("where: exists user.name, distinct: host.hostname", "there is no field 'host.hostname'"),
            ("where: exists user.name, sum: labels.v, threshold: 2.0", "not a whole number"),
        ];
        foreach (var (pattern, error) in cases)
        {
            var (text, rig) = ($"rules: [{{id: a, version: 1, title: X, key: [source.ip], {pattern}}}]", new DecisionRig(2));
            Assert.Null(new DecisionRig(3).Order(DecisionKind.Rules, "operator", text));
            var rejection = rig.Test.Order(rig.Sign(DecisionKind.Rules, "operator", text), rig.Second);
            Assert.Contains(error, rejection?.Message, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("average: labels.v, threshold: -18.5", 4, null)]
    [InlineData("percentile: labels.v, threshold: 0", 4, null)]
    [InlineData("sum: labels.v, threshold: 0", 4, "must be a number above 0")]
    [InlineData("average: labels.v, threshold: -18.5", 3, "must be a number above 0")]
    public void Only_level_4_has_thresholds_that_are_not_positive(string measure, int level, string? error)
    {
        var text = $"rules: [{{id: a, version: 1, title: X, key: [source.ip], where: exists user.name, {measure}}}]";
        var rig = new DecisionRig(level);
        var rejection = rig.Test.Order(rig.Sign(DecisionKind.Rules, "operator", text), rig.Second);
        if (error is null) Assert.Null(rejection);
        else Assert.Contains(error, rejection?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Rules_get_types_at_the_upgrade()
    {
        var rules = RuleFile.Parse("rules", DecisionRig.Rules, new())!;
        Correlation before = new(new DecisionRig(2).Domain, rules, new()), after = new(new DecisionRig(3).Domain, rules, new());
        Assert.False(before.Rules.IsTyped);
        before.Replace(before.Rules, DecisionRig.Rules, 1);
        var state = new System.Buffers.ArrayBufferWriter<byte>();
        before.Snapshot(state);
        after.TakeOver(before);
        after.Restore(state.WrittenSpan);
        Assert.True(after.Rules.IsTyped);
    }

    [Fact]
    public void Rules_and_outputs_keep_their_meaning_until_level_4()
    {
        var rules = RuleFile.Parse("rules", DecisionRig.Rules, new())!;
        var output = OutputList.Parse("outputs", "outputs: [{name: a, gateway: g, where: deploy, to: {kind: file}}]", new())!.Outputs[0];
        foreach (var (level, dialect) in new[] { (3, Dialect.Typed), (4, Dialect.Decoded) })
        {
            Assert.Equal(dialect, new Correlation(new DecisionRig(level).Domain, rules, new()).Rules.Dialect);
            Assert.Equal(dialect, OutputCondition.Of(output, level).Events!.Dialect);
        }

        const string ShortName = "rules: [{id: a, version: 1, title: X, key: [source.ip], where: 'status >= 500'}]";
        var rig = new DecisionRig(3);
        var rejection = rig.Test.Order(rig.Sign(DecisionKind.Rules, "operator", ShortName), rig.Second);
        Assert.Contains("column 1: there is no field 'status'", rejection?.Message, StringComparison.Ordinal);
        Assert.Null(new DecisionRig(4).Order(DecisionKind.Rules, "operator", ShortName));
    }

    [Fact]
    public void Outputs_have_types_from_level_3_on()
    {
        static OutputDefinition With(string where) => OutputList.Parse(
            "outputs", $"outputs: [{{name: a, gateway: g, send: events, where: '{where}', to: {{kind: file}}}}]", new())!.Outputs[0];
        Assert.Null(OutputCondition.ErrorIn(With("labels.v > 0.5"), 3));
        Assert.Equal("column 12: '0.5' is not a number", OutputCondition.ErrorIn(With("labels.v > 0.5"), 2));
        Assert.Equal(Dialect.Untyped, OutputCondition.Of(With("labels.v > 1"), 2).Events!.Dialect);
        Assert.Equal(Dialect.Typed, OutputCondition.Of(With("labels.v > 1"), 3).Events!.Dialect);

        // Levels 1 and 2 ignore a NUL after a number, so an upgraded domain can have one.
        var released = With("labels.v:>1") with { Where = "labels.v > '1\0'" };
        Assert.Equal(Dialect.Typed, OutputCondition.Of(released, 3).Events!.Dialect);
    }
}
