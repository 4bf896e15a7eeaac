using static Massif.RuleLanguages.Tests.Ossim.OssimEvents;

namespace Massif.RuleLanguages.Tests.Ossim;

/// <summary>Files with directives, whole and broken.</summary>
public class DirectiveFileTests
{
    private const string Rule = """<rule plugin_id="4003" plugin_sid="1" reliability="9"/>""";
    private const string Second = "<directive id='2' name='B' priority='4'>";
    private const string First = $"""<directive id="1" name="First" priority="4">{Rule}</directive>""";

    [Theory]
    [InlineData("<?xml version='1.0' encoding='UTF-8' ?>\n<!-- Ours -->\n", "")]
    [InlineData("<directives>", "<groups><group name='a'><append-directive directive_id='1'/></group></groups></directives>")]
    public void Directives_stand_alone_or_in_a_root(string before, string after)
    {
        var second = First.Replace("<directive id=\"1\"", "<directive id=\"2\"", StringComparison.Ordinal);
        var rules = TranslateAll($"{before}{First}\n{second}{after}");
        Assert.Equal(["ossim-1", "ossim-2"], rules.SelectMany(rule => rule.Definitions).Select(rule => rule.Id));
        Assert.Empty(TranslateAll("<?xml version='1.0' encoding='UTF-8' ?>\n"));
    }

    [Theory]
    [InlineData($"{Second}<rules>{Rule}</rules></directive>", "line 2: <rules> is not allowed here")]
    [InlineData($"{Second}{Rule}{Rule}</directive>", "line 2: a directive must contain exactly one <rule>")]
    [InlineData($"{Second}{First}</directive>", "line 2: <directive> is not allowed here")]
    [InlineData($"{Second}<rule plugin_id='1'>\n{Rule}</rule></directive>", "line 3: <rule> is not allowed here")]
    [InlineData($"{Second}<rule colour='red'/></directive>", "line 2: unknown rule attribute 'colour'")]
    [InlineData("<directive id='2' name='B' priority='6'><rule/></directive>", "line 2: priority is '6', not a number from 0 to 5")]
    [InlineData($"{Second}<rule from='1:SRC_IP'/></directive>", "line 2: '1:SRC_IP' does not refer to an earlier level")]
    [InlineData($"{Second}<rule type='monitor'/></directive>", "line 2: unsupported rule type 'monitor'")]
    [InlineData(
        $"{Second}<rule plugin_id='1001' plugin_sid='1' from='1.2' reliability='9'/></directive>",
        "where: '1.2' is not an IP address")]
    [InlineData("<rule/>", "line 2: <rule> is not allowed here: expected <directive>")]
    [InlineData(First, "duplicates the ID of a directive in user.xml")]
    [InlineData("<directive id='2'", "is not valid XML")]
    [InlineData("<directive id='2' name='&user;'/>", "is not valid XML: Reference to undeclared entity 'user'")]
    public void An_error_concerns_only_its_directive(string second, string reason)
    {
        var rules = TranslateAll($"{First}\n{second}");
        Assert.Equal([RuleState.Active, RuleState.NotUnderstood], rules.Select(rule => rule.State));
        Assert.StartsWith(reason, rules[1].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Entities_are_refused_before_they_are_read()
    {
        const string text = "<?xml version='1.0'?>\n<!DOCTYPE a [<!ENTITY a SYSTEM 'file:///etc/passwd'>]>\n<directives>&a;</directives>";
        var rule = Assert.Single(TranslateAll(text));
        Assert.Equal(RuleState.NotUnderstood, rule.State);
        Assert.StartsWith("line 2: a DTD (<!DOCTYPE) is not allowed", rule.Reason, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Deep_directives_are_refused()
    {
        var (start, end) = (Enumerable.Repeat("<rule plugin_id='1'><rules>", 10_000), Enumerable.Repeat("</rules></rule>", 10_000));
        var rule = Assert.Single(TranslateAll($"{Second}{string.Concat(start)}{string.Concat(end)}</directive>"));
        Assert.Equal("line 1: there are more than 16 levels", rule.Reason);
    }
}
