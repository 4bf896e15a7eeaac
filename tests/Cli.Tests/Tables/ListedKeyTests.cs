using Massif.Admin;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary><c>listed_in</c> compares a key as a filter compares a value.</summary>
public sealed class ListedKeyTests
{
    [Theory]
    [InlineData("user.name", "bob", "user.name: bob", true)]
    [InlineData("user.name", "bob", "user.name: Bob", false)]
    [InlineData("user.name", "bob", @"user.name: 'CORP\Bob', event.dataset: windows.security", true)]
    [InlineData("process.name", "cmd.exe", @"process.name: x, process.executable: 'C:\W\CMD.EXE', event.dataset: windows.sysmon", true)]
    [InlineData("source.ip", "192.0.2.0/24", "source.ip: 192.0.2.7", true)]
    [InlineData("source.ip", "2001:DB8:0::1", "source.ip: '2001:db8::1'", true)]
    [InlineData("destination.port", "22", "destination.port: 22", true)]
    [InlineData("destination.port", "22", "destination.port: 222", false)]
    [InlineData("url.path", "/admin", "url.path: /admin", true)]
    [InlineData("labels.groups", "ops", """labels.groups: '["dev","ops"]'""", true)]
    public void A_rule_and_a_search_agree_with_the_filter(string field, string key, string fields, bool matches)
    {
        var schedule = "every: 1h, over: 1h";
        string[] conditions =
        [
            $"where: '{field} == \"{key}\"'", $"where: {field} listed_in t", $"search: '{field} listed_in t', {schedule}",
            $"search: '| where {field} listed_in t', {schedule}",
        ];
        Assert.All(conditions, condition =>
        {
            var text = $"rules:\n  - {{id: a, version: 1, title: A, {condition}, key: [host.name],\n" +
                $"     examples: [{{tables: {{t: ['{key}']}}, lines: [{{fields: {{host.name: web, {fields}}}}}],\n" +
                $"     alarms: [{(matches ? "web" : "")}]}}]}}\n";
            Assert.Null(Assert.Single(ExampleTest.Run(RuleFile.Parse("a", text, new())!)).Difference);
        });
    }
}
