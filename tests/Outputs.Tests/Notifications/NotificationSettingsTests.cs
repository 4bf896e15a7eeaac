using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Outputs.Tests.Notifications;

public sealed partial class NotificationSettingsTests
{
    private const string Hash = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    [Theory]
    [InlineData("{ kind: mail, address: soc@example.org }", "soc@example.org through localhost:25")]
    [InlineData("{ kind: mail, address: 'a@b.org, c@d.org', server: mail.b.org }", "a@b.org, c@d.org through mail.b.org:587")]
    [InlineData("{ kind: mail, address: a@b.org, server: b.org, tls: tls, user: x, password_file: /p }", "a@b.org through b.org:465")]
    [InlineData("{ kind: slack, url_file: /etc/massif/slack }", "the URL in /etc/massif/slack")]
    [InlineData("{ kind: teams, url_file: /etc/massif/teams }", "the workflow in /etc/massif/teams")]
    [InlineData("{ kind: pagerduty, routing_key_file: /k }", "https://events.pagerduty.com/v2/enqueue")]
    [InlineData("{ kind: pagerduty, routing_key_file: /k, region: eu }", "https://events.eu.pagerduty.com/v2/enqueue")]
    [InlineData("{ kind: matrix, url: 'https://m.org', room: '#soc:m.org', token_file: /t }", "#soc:m.org at https://m.org/")]
    [InlineData("{ kind: webhook, url: 'https://tool.org/x', per_hour: 60, wait: 1m, age_max: 7d, replayed: true }", "https://tool.org/x")]
    [InlineData($"{{ kind: program, path: /usr/local/bin/page, sha256: {Hash} }}", "/usr/local/bin/page")]
    public void Short_settings_are_enough(string to, string target)
    {
        var (output, errors) = Read(to);
        Assert.Empty(errors.Items);
        Assert.Equal(target, OutputSettings.Of(output!).Options.Target);
    }

    [Theory]
    [InlineData("{ kind: mail }", "address")]
    [InlineData("{ kind: mail, address: \"a@b.org\\r\\nBcc: x@y.org\" }", "address")]
    [InlineData("{ kind: mail, address: a@b.org, server: m.org, tls: none, user: x, password_file: /p }", "without encryption")]
    [InlineData("{ kind: slack, url: 'https://hooks.slack.com/services/a' }", "url_file")]
    [InlineData("{ kind: matrix, url: 'https://m.org', room: '#soc:m.org' }", "token_file")]
    [InlineData("{ kind: teams, url: 'https://example.org/a?sig=b' }", "url_file")]
    [InlineData("{ kind: pagerduty, routing_key: abc }", "set routing_key_file")]
    [InlineData("{ kind: pagerduty, routing_key_file: /k, region: asia }", "us, eu")]
    [InlineData("{ kind: pagerduty, routing_key_file: /k, url: 'http://proxy.example.org' }", "without encryption")]
    [InlineData("{ kind: program, path: page, sha256: x }", "absolute")]
    [InlineData("{ kind: kafka }", "mail, slack, matrix, webhook, program")]
    [InlineData("{ kind: mail, address: a@b.org, per_hour: 0 }", "per_hour")]
    public void Errors_are_named(string to, string expected) => Assert.Contains(expected, Failures(to), StringComparison.Ordinal);

    [Fact]
    public void An_unknown_kind_is_answered_with_all_kinds() =>
        Assert.Contains("rabbitmq, mail, slack, matrix, program", Failures("{ kind: pigeon }", "events"), StringComparison.Ordinal);

    [Fact]
    public void A_mail_about_every_event_is_refused_and_so_is_another_format()
    {
        Assert.Contains("incidents", Failures("{ kind: mail, address: a@b.org }", "events"), StringComparison.Ordinal);
        Assert.Contains("format", Failures("{ kind: mail, address: a@b.org }", "incidents\n    format: cef"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_examples_in_the_document_are_accepted()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder!.FullName, "Massif.sln"))) folder = folder.Parent;
        var text = File.ReadAllText(Path.Combine(folder.FullName, "docs/outputs/notifications.md"));

        var commands = Command().Matches(text).Select(match => match.Groups[1].Value.Split(' ')).ToList();
        Assert.Equal(6, commands.Count);
        foreach (var words in commands)
        {
            var settings = words.Skip(1).Select(word => word.Split('=', 2)).Select(pair => $"{pair[0]}: '{pair[1]}'");
            Assert.Equal("", Failures($"{{ kind: {words[0]}, {string.Join(", ", settings)} }}"));
        }

        var errors = new ConfigErrors();
        OutputSettings.Check(OutputList.Parse("example", Example().Match(text).Groups[1].Value, errors)!);
        Assert.Empty(errors.Items);
    }

    private static string Failures(string to, string send = "incidents") => string.Join('\n', Read(to, send).Errors.Items);

    private static (OutputDefinition? Output, ConfigErrors Errors) Read(string to, string send = "incidents")
    {
        var errors = new ConfigErrors();
        var outputs = OutputList.Parse(
            "outputs", $"outputs:\n  - name: night\n    gateway: gateway1\n    send: {send}\n    to: {to}\n", errors);
        if (outputs is not null) OutputSettings.Check(outputs);
        return (outputs?.Outputs[0], errors);
    }

    [GeneratedRegex(@"^massif output add .* --to ((?:mail|slack|teams|pagerduty|matrix|webhook) .*)$", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex("^```yaml\n(outputs:.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Example();
}
