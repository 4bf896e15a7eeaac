using System.Text.Json;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary><c>massif search</c>.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SearchCommandTests : OperatorCommands
{
    [Fact]
    public async Task A_backtest_says_whether_there_are_no_events_or_none_that_match()
    {
        Deliver(1, FakeReplica.Logins(0, 3));
        await ArchiveAsync(last: 2);
        var rules = Path.Combine(DirectoryPath, "rules.yaml");
        const string Rule = "{id: one, version: 1, title: One, where: event.action == host_started, key: [source.ip]}";
        await File.WriteAllTextAsync(rules, $"rules:\n  - {Rule}\n");
        var (_, output, _) = await DoAsync("rules", "backtest", "--rules", rules, "--from", "1970-01-01T00:00:00Z");
        Assert.StartsWith("There are events, but none of them matches the rule.", output, StringComparison.Ordinal);
        (_, output, _) = await DoAsync("rules", "backtest", "--rules", rules, "--from", "1d");
        Assert.Equal("There are no events.\n", output);
    }

    [Fact]
    public async Task A_search_prints_events_numbers_and_tables()
    {
        Deliver(1, FakeReplica.Logins(0, 3, message: "a, \"b\" \u001b[31m"));
        Deliver(2, FakeReplica.Logins(10, 2, "192.0.2.2"));
        await ArchiveAsync(last: 3); // An alarm has a position too.

        var (code, output, error) = await RunAsync("search", "source.ip == 192.0.2.1", "--limit", "2");
        Assert.Equal(0, code);
        Assert.StartsWith("Result truncated to the newest 2 of the matching events.", error, StringComparison.Ordinal);
        const string Second = "1970-01-01T00:00:01.000000000Z edge1 - -: a, \"b\" \\u001b[31m\n";
        Assert.StartsWith(Second + "1970-01-01T00:00:02", output, StringComparison.Ordinal);

        Assert.Equal((0, "5\n", ""), await RunAsync("search", "--count"));
        Assert.Equal((0, "0\n", "Hint: The time range has no events at all.\n"), await RunAsync("search", "--count", "--since", "1d"));
        const string Cause = "Hint: The term 'source.ip == 10.0.0.1' excludes everything: 5 events match without it.\n";
        Assert.Equal((0, "", $"No matching events.\n{Cause}"), await RunAsync("search", "source.ip == 10.0.0.1"));
        Assert.Equal((0, "", Cause), await RunAsync("search", "source.ip == 10.0.0.1", "--json"));
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/1", "edge1/7/1/2", "edge1/7/2/0", "edge1/7/2/1"], (await RunAsync("search", "--json"))
            .Output.TrimEnd().Split('\n').Select(line => JsonElement.Parse(line).GetProperty("event.id").GetString()));
        Assert.Equal((0, "VALUE      COUNT\n192.0.2.1  3\n192.0.2.2  2\n", ""), await RunAsync("search", "--count-by", "source.ip"));
        const string Sql = "SELECT source_ip, count(*) AS n FROM events GROUP BY ALL ORDER BY n";
        Assert.Equal((0, "SOURCE_IP  N\n192.0.2.2  2\n192.0.2.1  3\n", ""), await RunAsync("search", "--sql", Sql));
        Assert.Equal((0, "source_ip,n\n192.0.2.2,2\n192.0.2.1,3\n", ""), await RunAsync("search", "--sql", Sql, "--csv"));
        Assert.Contains(",\"a, \"\"b\"\" \\u001b[31m\"", (await RunAsync("search", "--csv")).Output, StringComparison.Ordinal);

        var file = Path.Combine(DirectoryPath, "it's.parquet");
        Assert.Equal((0, "", ""), await RunAsync("search", "--parquet", file));
        Assert.Equal("PAR1"u8, File.ReadAllBytes(file).AsSpan(0, 4));
        (code, _, error) = await RunAsync("search", "--parquet", "/nowhere/x.parquet");
        Assert.Equal(1, code);
        Assert.StartsWith("massif search: /nowhere/x.parquet cannot be written", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_takes_what_people_type_first()
    {
        Deliver(1, FakeReplica.Logins(0, 3));
        Deliver(2, FakeReplica.Logins(10, 2, "192.0.2.19", "a word in the message"));
        await ArchiveAsync(last: 3);

        Assert.Equal((0, "3\n", ""), await RunAsync("search", "192.0.2.1", "--count")); // Not those of 192.0.2.19.
        Assert.Equal((0, "5\n", ""), await RunAsync("search", "192.0.2.0/24", "--count"));
        Assert.Equal((0, "3\n", ""), await RunAsync("search", "source.ip:192.0.2.1 AND event.outcome=failure", "--count"));
        const string Hint = "Hint: The term 'message contains Message' excludes everything: 5 events match without it.\n" +
            "Hint: The operator contains is case-sensitive. This query has matches: message like \"*Message*\"\n";
        Assert.Equal((0, "0\n", Hint), await RunAsync("search", "message contains Message", "--count"));
        Assert.Equal((0, "", "No matching events.\n" + Hint), await RunAsync("search", "message contains Message"));
        Assert.Equal((0, "2\n", ""), await RunAsync("search", "message like \"*Message*\"", "--count"));
        const string Missing = "Warning: No event in the time range has the field"; // Case is not the cause.
        const string Cause = "Hint: The term 'host.name:nosuchhost' excludes everything: 5 events match without it.\n";
        Assert.Equal((0, "", $"No matching events.\n{Cause}{Missing} host.name.\n"), await RunAsync("search", "host.name:nosuchhost"));
        Assert.Equal(
            (0, "", $"No matching events have the field user.name.\n{Missing} user.name.\n"),
            await RunAsync("search", "message contains word", "--count-by", "user.name"));
    }

    [Fact]
    public async Task A_mistyped_field_is_refused_even_if_the_text_is_found()
    {
        Deliver(1, FakeReplica.Logins(0, 1, message: "usr.name=root user=root"));
        await ArchiveAsync(last: 1);
        Assert.Equal((0, "1\n", ""), await RunAsync("search", "user=root", "--count"));
        var (code, _, error) = await RunAsync("search", "usr.name=root", "--count");
        Assert.Equal(2, code);
        Assert.Contains("write: user.name=root", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Short_names_are_counted_and_corrections_are_run_before_they_are_offered()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        Deliver(1, FakeReplica.Logins(0, 2, host: "web-1"));
        await ArchiveAsync(last: 1, isColumnar: true);
        Assert.Equal((0, "VALUE  COUNT\nweb-1  2\n", ""), await RunAsync("search", "--count-by", "host"));
        Assert.EndsWith("has the field labels.route.\n", (await RunAsync("search", "--count-by", "route")).Error, StringComparison.Ordinal);

        const string Cause = "Hint: The term 'zebra' excludes everything: 2 events match without it.\n";
        Assert.Equal((0, "{\"count\":0}\n", Cause), await RunAsync("search", "zebra | stats count", "--json"));

        var (_, _, error) = await RunAsync("search", "host.name == \"web*\"", "--count-by", "host");
        Assert.Contains("* is not a wildcard", error, StringComparison.Ordinal);
        Assert.EndsWith("Hint: This query has matches: host.name like \"web*\"\n", error, StringComparison.Ordinal);

        (_, _, error) = await RunAsync("search", "host.name == \"db*\"", "--count-by", "host");
        Assert.Contains("* is not a wildcard", error, StringComparison.Ordinal);
        Assert.DoesNotContain("has matches", error, StringComparison.Ordinal);

        (_, _, error) = await RunAsync("search", "event.action:logon");
        Assert.Contains("No built-in parser sets event.action to 'logon'", error, StringComparison.Ordinal);
        Assert.DoesNotContain("Did you mean login", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_arguments_form_one_query()
    {
        Deliver(1, FakeReplica.Logins(0, 1, message: "failed for root"));
        Deliver(2, FakeReplica.Logins(10, 2, "192.0.2.2", message: "failed for http"));
        await ArchiveAsync(last: 2);
        Assert.Equal((0, "2\n", ""), await RunAsync("search", "failed", "--count", "for", "-root"));
        Assert.Equal((0, "1\n", ""), await RunAsync("search", "http OR root", "-http", "--count"));
        Assert.Equal((0, "2\n", ""), await RunAsync("search", "/FOR ht+p/", "source.ip:[192.0.2.1 TO 192.0.2.9]", "*:*", "--count"));
        Assert.Equal((0, "1\n", ""), await RunAsync("search", "source.ip:/.*1|2/", "--count"));
        Assert.Contains("field n or the text 'n:5'", (await RunAsync("search", "n:5", "--count")).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_output_format_reports_truncation()
    {
        Deliver(1, FakeReplica.Logins(0, 1));
        Deliver(2, FakeReplica.Logins(10, 1, "192.0.2.2"));
        await ArchiveAsync(last: 2);
        string[][] kinds = [[], ["--count-by", "source.ip"], ["--sql", "SELECT source_ip FROM events ORDER BY 1"]];
        string[][] formats = [[], ["--json"], ["--csv"]];
        foreach (var options in kinds.SelectMany(kind => formats.Select(format => (string[])["search", .. kind, .. format, "--limit"])))
        {
            var (code, _, error) = await RunAsync([.. options, "1"]);
            Assert.Equal(0, code);
            Assert.StartsWith("Result truncated", error, StringComparison.Ordinal);
            Assert.Equal("", (await RunAsync([.. options, "2"])).Error);
        }
    }

    [Fact]
    public async Task Listing_rules_warns_if_the_cores_run_others_than_the_local_copy()
    {
        const string Rules = "rules:\n  - {id: one, version: 1, title: One, where: exists source.ip, key: [source.ip]}\n";
        foreach (var node in Directory.GetDirectories(Path.Combine(DomainDirectory, "nodes")))
            await File.WriteAllTextAsync(Path.Combine(node, "rules.yaml"), Rules);
        var local = Convert.ToHexStringLower(RuleFile.Parse("rules", Rules, new())!.Digest.AsSpan());
        for (var liars = 1; liars <= 2; liars++)
        {
            for (var i = 0; i < 4; i++)
            {
                var digest = i < liars ? new string('0', local.Length) : local;
                Replicas[i].Lie = status => status with { RulesDigest = digest };
            }

            var (code, _, error) = await DoAsync("rules", "ls");
            Assert.Equal((0, liars == 2), (code, error.Contains("the cores run different rules", StringComparison.Ordinal)));
        }
    }

    [Theory]
    [InlineData("CONDITION: column 1: there is no field 'usr.name'.", "usr.name == 1")]
    [InlineData("--count and --sql cannot be used together.", "--count", "--sql", "SELECT 1")]
    [InlineData("--since is recently;", "--since", "recently")]
    [InlineData("--count-by: there is no field 'x y'", "--count-by", "x y")]
    [InlineData("--count-by: there is no field 'source.ipp'. Did you mean source.ip?", "--count-by", "source.ipp")]
    [InlineData("CONDITION: column 12: 'soon' is not a time", "@timestamp>soon")]
    [InlineData("--timezone is Europe/Bonn; allowed: an IANA name", "--since", "2026-03-01", "--timezone", "Europe/Bonn")]
    [InlineData("--clock is wall; allowed: arrival, event.", "--clock", "wall")]
    [InlineData("Unrecognized option '-count'. Did you mean --count?", "failed", "-count")]
    [InlineData("--count-by: tags are not supported.", "--count-by", "tags")]
    [InlineData("--limit must be between", "--limit", "0")]
    public async Task A_search_with_an_error_says_which(string failure, params string[] arguments)
    {
        var (code, _, error) = await RunAsync(["search", .. arguments]);
        Assert.Equal(2, code);
        Assert.StartsWith(failure, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_without_archives_says_so()
    {
        var (code, output, error) = await RunAsync("search", "--count");
        Assert.Equal((1, ""), (code, output));
        Assert.Contains("core1: silent: HTTP 503: the archive of this replica is not open", error, StringComparison.Ordinal);
        Assert.EndsWith("massif search: fewer than 2 cores have an archive available\n", error, StringComparison.Ordinal);
    }
}
