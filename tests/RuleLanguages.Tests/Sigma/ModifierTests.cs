namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>Each modifier of Sigma 2.1, with a command that matches and one that does not.</summary>
public class ModifierTests
{
    [Theory]
    [InlineData("CommandLine: /bin/Tool", "/BIN/tool", "/bin/tool x")]
    [InlineData("CommandLine: '*/tool -?'", "/bin/tool -x", "/bin/tool -xy")]
    [InlineData(@"CommandLine: 'a\*b'", "a*b", "axb")]
    [InlineData(@"CommandLine: 'a\?b'", "a?b", "axb")]
    [InlineData(@"CommandLine: 'a\\*b'", @"a\xb", "axb")] // A backslash, then anything.
    [InlineData(@"CommandLine: 'a\\\*b'", @"a\*b", @"a\xb")]
    [InlineData(@"CommandLine: 'C:\temp\x'", @"C:\temp\x", "C:tempx")] // Other characters keep their backslash.
    [InlineData(@"CommandLine|endswith: '\\'", @"a\", "a")]
    [InlineData("""CommandLine|contains: 'say "no"'""", "x say \"no\" y", "say no")]
    [InlineData("CommandLine|contains: key", "a monKEY", "ke y")]
    [InlineData("CommandLine|startswith: key", "keyboard", "a key")]
    [InlineData("CommandLine|endswith: key", "monkey", "key a")]
    [InlineData("CommandLine|contains: [one, two]", "only two", "three")]
    [InlineData("CommandLine|contains|all: [one, two]", "two or one", "only one")]
    [InlineData("CommandLine|contains: domänen-admins", "net group DOMÄNEN-ADMINS", "net group DOMÖNEN-ADMINS")]
    [InlineData("CommandLine: 'Ärger*übel?é'", "ärger ist ÜBEL-É", "ärger ist ÜBEL-È")]
    [InlineData("CommandLine|endswith: администраторы", "net group АдминисТраторы", "net group АдминисТраторы x")]
    [InlineData("CommandLine|contains|cased: domänen", "domänen", "domÄnen")]
    [InlineData("CommandLine|cased: Tool", "Tool", "tool")]
    [InlineData("CommandLine|contains|cased: Tool", "a Tool", "a tool")]
    [InlineData("CommandLine|startswith|cased: Tool", "Tool a", "tool a")]
    [InlineData("CommandLine|endswith|cased: Tool", "a Tool", "a tool")]
    [InlineData("CommandLine|cased: 'T*l?'", "Tool7", "tool7")]
    [InlineData("CommandLine|neq: tool", "other", "tool")]
    [InlineData("CommandLine|re: 'id=[0-9]{3}'", "x id=123", "x ID=123")]
    [InlineData("CommandLine|re|i: 'id=[0-9]{3}'", "x ID=123", "x ID=12")]
    [InlineData("CommandLine|re|m|s: 'a.b$'", "axb", "axbc")]
    [InlineData("CommandLine|windash|contains: ' -run'", "tool /run", "tool run")]
    [InlineData("CommandLine|contains|windash: ' -run two-words'", "tool \u2013run two-words", "tool -run two/words")]
    [InlineData("CommandLine|windash: '-a -b -c -d x'", "/a /b -c \u2014d x", "a b c d x")]
    [InlineData("CommandLine|base64|contains: secret", "run c2VjcmV0", "run secret")]
    [InlineData("CommandLine|base64offset|contains: secret", "run eHNlY3JldHg=", "run secret")] // xsecretx
    [InlineData("CommandLine|base64offset|contains: secret", "run eHhzZWNyZXQ=", "run c2Vjcg==")] // xxsecret
    [InlineData("CommandLine|wide|base64offset|contains: ping", "run cABpAG4AZwA=", "run cGluZw==")]
    [InlineData("CommandLine|utf16le|base64|contains: ping", "run cABpAG4AZwA=", "run cGluZw==")]
    [InlineData("CommandLine|utf16be|base64|contains: ping", "run AHAAaQBuAGc=", "run cABpAG4AZwA=")]
    [InlineData("CommandLine|utf16|base64|contains: ping", "run //5wAGkAbgBnAA==", "run cABpAG4AZwA=")]
    [InlineData("CommandLine|exists: true", "any", null)]
    [InlineData("CommandLine: null", null, "any")]
    [InlineData("CommandLine: ''", null, "any")]
    [InlineData("CommandLine|fieldref: destination.user.name", "root", "other")]
    public void A_modifier_has_its_meaning(string test, string? found, string? other)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands($"selection:\n  {test}"));
        if (found is not null) Assert.True(rule.Finds(SigmaEvents.Sudo(found)), rule.Definition!.Where);
        if (other is not null) Assert.False(rule.Finds(SigmaEvents.Sudo(other)), rule.Definition!.Where);
    }

    [Theory]
    [InlineData("sc-status: 404", 404, 200)]
    [InlineData("sc-status|lt: 400", 399, 400)]
    [InlineData("sc-status|lte: 400", 400, 401)]
    [InlineData("sc-status|gt: 400", 401, 400)]
    [InlineData("sc-status|gte: 400", 400, 399)]
    [InlineData("sc-status|lt: 400.5", 400, 401)]
    [InlineData("sc-status|startswith: 4", 404, 200)]
    [InlineData("sc-status|neq: 200", 404, 200)]
    [InlineData("c-ip|cidr: 192.0.2.0/25", 200, null)]
    [InlineData("c-ip|cidr: 192.0.2.128/25", null, 200)]
    [InlineData("c-ip: 192.0.2.7", 200, null)]
    [InlineData("c-ip|startswith: '192.0.2.'", 200, null)]
    public void Numbers_and_addresses_are_compared_as_such(string test, int? found, int? other)
    {
        var rule = SigmaEvents.Translate($$"""
            title: A rule
            logsource: {category: webserver}
            detection:
              selection:
                {{test}}
              condition: selection
            """);
        static string Line(int status) =>
            $"192.0.2.7 - - [20/Nov/2026:12:30:00 +0000] \"GET /a HTTP/1.1\" {status} 15 \"-\" \"curl/8.5.0\"";
        if (found is { } one) Assert.True(rule.Finds(Line(one)), rule.Definition!.Where);
        if (other is { } two) Assert.False(rule.Finds(Line(two)), rule.Definition!.Where);
    }

    [Theory]
    [InlineData("'@timestamp|minute': 30", true)]
    [InlineData("'@timestamp|minute': 31", false)]
    [InlineData("'@timestamp|hour': 12", true)]
    [InlineData("'@timestamp|hour': 13", false)]
    [InlineData("'@timestamp|day': 20", true)]
    [InlineData("'@timestamp|day': 2", false)]
    [InlineData("'@timestamp|week': 47", true)]
    [InlineData("'@timestamp|week': 46", false)]
    [InlineData("'@timestamp|month': 11", true)]
    [InlineData("'@timestamp|month': 1", false)]
    [InlineData("'@timestamp|year': 2026", true)]
    [InlineData("'@timestamp|year': 2025", false)]
    public void A_part_of_the_time_is_compared_in_UTC(string test, bool found)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands($"selection:\n  {test}"));
        Assert.Equal(found, rule.Finds(SigmaEvents.Sudo("x"))); // Friday, 20 November 2026, 12:30.
    }

    [Fact]
    public void Half_a_character_is_an_error_and_not_the_end()
    {
        var text = SigmaEvents.OnCommands("selection: {CommandLine: x}").Replace("A rule", "A \uD83D", StringComparison.Ordinal);
        Assert.Contains("unpaired surrogate", SigmaEvents.Translate(text).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("CommandLine|never: x", "unknown modifier 'never'")]
    [InlineData("CommandLine|re: '(?=x)'", "this regular expression could take very long")]
    [InlineData("CommandLine|lt: x", "'lt' requires a number")]
    [InlineData("CommandLine|hour: 99999999999999", "invalid hour")]
    [InlineData("CommandLine|base64: 'a*'", "'base64' requires a string without wildcards")]
    [InlineData("CommandLine: {a: b}", "is a map, not a value")]
    public void What_is_not_understood_says_why(string test, string reason)
    {
        var rule = SigmaEvents.Translate(SigmaEvents.OnCommands($"selection:\n  {test}"));
        Assert.Equal(RuleState.NotUnderstood, rule.State);
        Assert.Contains(reason, rule.Reason, StringComparison.Ordinal);
    }
}
