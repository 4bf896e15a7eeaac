namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>The forms of conditions, with parts a, b and _c that look for these letters.</summary>
public class ConditionTests
{
    private const string Parts = """
        sel_a: {CommandLine|contains: a}
        sel_b: {CommandLine|contains: b}
        other: [{CommandLine|contains: x}, {CommandLine|contains: y, CommandLine|endswith: z}]
        _c: {CommandLine|contains: c}
        """;

    [Theory]
    [InlineData("sel_a", "a", "b")]
    [InlineData("not sel_a", "b", "a")]
    [InlineData("sel_a and sel_b", "a b", "a")]
    [InlineData("sel_a AND NOT sel_b", "a", "a b")]
    [InlineData("sel_a or sel_b", "b", "c")]
    [InlineData("sel_a or sel_b and _c", "a", "b")] // 'and' binds closer.
    [InlineData("(sel_a or sel_b) and _c", "b c", "a")]
    [InlineData("not (sel_a and sel_b)", "a", "a b")]
    [InlineData("not not sel_a", "a", "b")]
    [InlineData("not (not sel_a and not sel_b)", "b", "c")]
    [InlineData("1 of sel_*", "b", "x")]
    [InlineData("any of sel_*", "b", "x")]
    [InlineData("all of sel_*", "a b", "a")]
    [InlineData("1 of them", "x", "c")]
    [InlineData("all of them", "a b x", "a b")]
    [InlineData("1 of _*", "c", "a")]
    [InlineData("1 of *_a", "a", "b")]
    [InlineData("other", "y z", "y")]
    [InlineData("sel_a and not 1 of other*", "a", "a x")]
    [InlineData("[sel_a, sel_b]", "b", "c")]
    [InlineData("((((((((sel_a))))))))", "a", "b")]
    public void A_condition_has_its_meaning(string condition, string found, string other)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands(Parts, condition));
        Assert.True(rule.Finds(SigmaEvents.Sudo(found)), rule.Definition!.Where);
        Assert.False(rule.Finds(SigmaEvents.Sudo(other)), rule.Definition!.Where);
    }

    [Theory]
    [InlineData("sel_x", "undefined search identifier 'sel_x'")]
    [InlineData("sel_a and", "expected a search identifier")]
    [InlineData("(sel_a", "expected ')'")]
    [InlineData("sel_a sel_b", "expected 'and', 'or' or the end")]
    [InlineData("2 of sel_*", "'2 of'")]
    [InlineData("1 of none_*", "no search identifier matches 'none_*'")]
    [InlineData("sel_a | count() > 5", "write a correlation rule instead")]
    public void A_wrong_condition_says_what_is_wrong(string condition, string reason)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands(Parts, condition));
        Assert.Equal(RuleState.NotUnderstood, rule.State);
        Assert.Contains(reason, rule.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void The_program_of_a_command_is_found_and_the_rule_says_whose_events_it_needs()
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands("selection: {Image|endswith: /curl}"));
        Assert.True(rule.Finds(SigmaEvents.Sudo("/usr/bin/curl -s http://192.0.2.7/")), rule.Definition!.Where);
        Assert.False(rule.Finds(SigmaEvents.Sudo("/usr/bin/less /tmp/curl")), rule.Definition!.Where);
        Assert.Equal(["auditd", "cron", "linux.sysmon", "sudo"], rule.Datasets);
        rule = SigmaEvents.Translate(SigmaEvents.OnCommands("selection: {ParentImage|endswith: /nginx}"));
        Assert.Equal(["auditd", "linux.sysmon"], rule.Datasets);
    }

    [Theory]
    [InlineData("success: 'yes'", true)]
    [InlineData("success: 'no'", false)]
    [InlineData("syscall: rename, ses: 4", true)]
    [InlineData("syscall: 82", true)]
    [InlineData("nametype: DELETE, name: /etc/a", true)]
    [InlineData("nametype: NORMAL", false)]
    public void A_rule_for_auditd_has_the_names_and_values_of_its_records(string selection, bool isFound)
    {
        const string Stamp = "msg=audit(1796119200.100:7):";
        const string Line = $"type=SYSCALL {Stamp} arch=c000003e syscall=82 success=yes ses=4 "
            + $"type=PATH {Stamp} item=2 name=\"/etc/a\" nametype=DELETE type=PATH {Stamp} item=3 name=\"/etc/b\" nametype=CREATE";
        var rule = SigmaEvents.Translate(
            $"title: A\nlogsource: {{product: linux, service: auditd}}\ndetection: {{selection: {{{selection}}}, condition: selection}}");
        Assert.Equal(isFound, rule.Finds(Line));
    }

    [Fact]
    public void Too_many_levels_are_refused()
    {
        var condition = new string('(', 1_000) + "sel_a" + new string(')', 1_000);
        Assert.Contains("nested levels", SigmaEvents.Translate(SigmaEvents.OnCommands(Parts, condition)).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("keywords: [one, two]", "x two y", "three")]
    [InlineData("keywords: one*two", "x one and two y", "two one")]
    [InlineData("keywords: {'|all': [one, two]}", "two one", "two")]
    [InlineData("keywords: {'|re': 'o.e'}", "one", "two")]
    public void Keywords_can_be_anywhere(string keywords, string found, string other)
    {
        var rule = SigmaEvents.Translate($$"""
            title: A rule
            logsource: {product: linux}
            detection:
              {{keywords}}
              condition: keywords
            """);
        Assert.True(rule.Finds($"<13>Nov 20 12:30:00 web-1 tool: {found}"), rule.Definition!.Where);
        Assert.False(rule.Finds($"<13>Nov 20 12:30:00 web-1 tool: {other}"), rule.Definition!.Where);
    }

    [Theory]
    [InlineData("""app[1]: level=error msg=failed err="jndi:ldap://x" a=1""", true)]
    [InlineData("""app[1]: {"msg":"failed","err":"jndi:ldap://x"}""", true)]
    [InlineData("""app[1]: {"msg":"\u006andi"}""", true)]
    [InlineData("""E1120 12:00:01.0 7 a.go:1] "failed" err="jndi:ldap://x" a=1""", true)]
    [InlineData("app[1]: msg=jndi err=harmless", false)]
    [InlineData("app[1]: level=error msg=failed", false)]
    [InlineData("<13>Nov 20 12:30:00 jndi-1 jndi[1]: failed", false)]
    public void Keywords_see_all_of_a_structured_line(string line, bool isFound)
    {
        var rule = SigmaEvents.Translate("""
            title: A rule
            logsource: {product: linux}
            detection: {keywords: [jndi], filter: [harmless], condition: keywords and not filter}
            """);
        Assert.Equal(isFound, rule.Finds(line));
    }
}
