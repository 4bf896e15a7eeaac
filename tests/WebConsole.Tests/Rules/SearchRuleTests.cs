using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Admin;
using Massif.Cep;
using Massif.Client.Queries;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Query;
using Massif.Query.Stages;
using Massif.RuleFiles;

namespace Massif.WebConsole.Tests;

public sealed class SearchRuleTests
{
    private const int Hosts = 12;

    [Theory]
    [InlineData("| stats count() by host.name | where count > 4")]
    [InlineData("| stats count by host.name | where count() >= 4 | sort -count | head 100")]
    [InlineData("| stats count() as n by host.name as h | sort -n | where (4.5 <= n)")]
    [InlineData("user.name:u0 OR user.name:u1 | where source.port:[1 TO 7] | stats c by host.name, user.name | where c:>1")]
    [InlineData("| where took > 0.3 and not (route = /a or isnull(user.name)) | stats count() by host.name | where count > 2")]
    [InlineData("| where _raw matches \"line \\d\\d\" | stats count() by host.name")]
    [InlineData("| where event.original:\"LINE 7\" | stats count() by host.name")]
    [InlineData("| where event.original = \"line 1\" or source.port = 3 | stats count() by host.name | where count > 1")]
    [InlineData("| stats count(user.name) as n by host.name | where n > 4")]
    [InlineData("| stats count() as tries, dc(user.name) as names by host.name | where names > 2")]
    [InlineData("| stats sum(took) by host.name | where sum(took) > 0.9")]
    [InlineData("| stats sum(took) as s by host.name | where s >= 0.9")]
    [InlineData("| stats sum(source.port) as s by host.name | where s > 10")]
    [InlineData("| stats avg(took) as a by host.name | where a > 500ms")]
    [InlineData("| stats median(took), p90(source.port) as p by host.name | where p > 4.5")]
    [InlineData("| stats max(source.port) as m by host.name | where m > 5")]
    [InlineData("| timechart span=5s count() by host.name | where count > 4")]
    [InlineData("| stats sum(`a: #'b?`) as s by `a: #'b?` | where s > 16")]
    public void The_rule_raises_alarms_for_the_groups_of_the_search(string typed)
    {
        var query = UserQuery.Parse(typed, new(Statistics: null));
        var (alarms, batch) = (new HashSet<string>(), new BatchBuilder());
        var rule = new RuleRun(RulesOf(typed), alarm => alarms.Add(string.Join(' ', alarm.Key.Select(key => key.Value))), probes: false);
        foreach (var draft in Drafts())
        {
            Assert.True(batch.TryAdd(draft));
            rule.Take(draft);
        }

        rule.End();
        var groups = Search(query, batch);
        Assert.InRange(groups.Count, 1, Hosts - 1);
        Assert.Equal(groups.Order(StringComparer.Ordinal), alarms.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("| timechart span=5m count() by source.ip", 300, "source.ip?", "threshold is 1")]
    [InlineData("source.ip:* | stats count() by bin(_time, 2m), source.ip | head 3", 120, "source.ip", "'head 3' is left out")]
    [InlineData("| stats count(), dc(user.name) as names | where count > 3", 3_600, "massif.channel", "Left out: names")]
    [InlineData("failed", 60, "host.name?", "Each host")]
    public void Choices_and_omissions_are_noted(string typed, int window, string key, string note)
    {
        var rule = RulesOf(typed).Rules[0].Definition;
        Assert.Equal((window, key), (rule.WindowSeconds, Assert.Single(rule.Key)));
        Assert.Contains(SearchRule.From(typed).Notes, one => one.Contains(note, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("| stats", "column 8")]
    [InlineData("| eval user.name = 1 | stats count() by user.name", "'eval user.name = 1'")]
    [InlineData("| where user.name == host.name", "'where user.name == host.name'")]
    [InlineData("| where took > limit", "'where took > limit'")]
    [InlineData("| where labels.a/2 > 1", "'where labels.a/2 > 1'")]
    [InlineData("| stats count() by lower(user.name) as user.name", "'by user.name'")]
    [InlineData("| stats count(took > 1) by a", "not an expression")]
    [InlineData("| stats count() by a | where count < 3", "'count() < 3'")]
    [InlineData("| stats count() by a | where count > 3 and count < 9", "one threshold")]
    [InlineData("| stats count() by a | where count > 3 | where a > 1", "'where a > 1'")]
    [InlineData("| stats count() by a | sort 2 a | where count > 3", "'sort 2 a'")]
    [InlineData("| stats count() by a | where count > 5000", "at most 5000")]
    [InlineData("| stats p99.9(a) as p | where p > 1", "whole percentile")]
    [InlineData("| stats count() by tags", "cannot be part of a key")]
    [InlineData("| timechart span=2w count()", "one week")]
    [InlineData("| top user.name", "rank")]
    [InlineData("| transaction user.name", "'transaction user.name'")]
    [InlineData("| spath | stats count() by a", "'spath'")]
    [InlineData("| stats count() as n by a | where n > 3 | eventstats avg(n)", "'eventstats avg(n)'")]
    [InlineData("user.name IN [search failed]", "cannot run a subsearch")]
    public void What_a_rule_cannot_express_is_refused(string typed, string reason) =>
        Assert.Contains(reason, SearchRule.From(typed).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("it's: #1 {a} &b \\\\ ${HOME}")]
    [InlineData("a'\n    keep: 7y\r\n\t\\\" \u001b\u0085\u2028\ufeff\uffff😀")]
    public void Text_stays_text(string value)
    {
        var typed = $"user.name == \"{value}\"";
        var rule = RulesOf(typed).Rules[0].Definition;
        Assert.Equal((typed, $"Created from the search: {typed}"), (rule.Where, rule.Description));
    }

    private static RuleSet RulesOf(string typed)
    {
        var (text, error, _) = SearchRule.From(typed);
        Assert.True(text is not null, error);
        return RuleFile.Parse("rule", text, new())!;
    }

    // Host N has N events, and the last host has no name. Those of an odd host are further apart.
    private static IEnumerable<EventDraft> Drafts()
    {
        for (var host = 1; host <= Hosts; host++)
        {
            for (var n = 0; n < host; n++)
            {
                var (draft, values) = (new EventDraft(), new FieldValues());
                draft.Reset(Encoding.UTF8.GetBytes($"line {n}"));
                draft.TimeObserved = (1_800_000_000L + (host * 100) + (n * (1 + (host % 2)))) * 1_000_000_000;
                if (host < Hosts) values.Add("host.name", $"h{host}");
                if (n % 4 < 3) values.Add("user.name", $"u{n % 4}");
                values.Add("source.port", $"{n}");
                values.Add("labels.took", $"{host / 10}.{host % 10}");
                values.Add("labels.route", n % 3 == 0 ? "/a" : "/b");
                values.Add("labels.a: #'b?", $"{host}");
                values.Apply(draft);
                yield return draft;
            }
        }
    }

    private static HashSet<string> Search(UserQuery query, BatchBuilder batch)
    {
        var (run, count, output) = (new StageRun(query.Plan!, 1_000, null, _ => { }), batch.Count, new ArrayBufferWriter<byte>());
        Assert.True(EventFilter.TryParseSearch(query.Condition ?? "*", out var filter, out _));
        Assert.True(BatchReader.TryOpen(batch.Build(), out var events, out _));
        for (var i = 0; i < count; i++)
            if (filter.Holds(events[i])) run.Add(events[i], new(1, i), new("edge", 1, 1, i));
        using (var json = new Utf8JsonWriter(output))
        {
            json.WriteStartObject();
            run.Write(json, () => false);
            json.WriteEndObject();
        }

        using var result = JsonDocument.Parse(output.WrittenMemory);
        var keys = query.Plan!.Stages.SelectMany(stage => stage.By).Except(["@timestamp"]);
        var rows = result.RootElement.GetProperty("rows").EnumerateArray();
        return [.. rows.Select(row => string.Join(' ', keys.Select(key => row.GetProperty(key))).Trim())]; // An alarm omits nulls.
    }
}
