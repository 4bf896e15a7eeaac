using System.Text.Json;

namespace Massif.Cli.Tests;

public sealed class IncidentCommandTests : OperatorCommands
{
    private const long Hour = 3600;

    [Fact]
    public async Task Alarms_of_one_address_are_listed_shown_and_closed_together()
    {
        Begin();
        var assets = Path.Combine(DomainDirectory, "assets.yaml");
        await File.WriteAllTextAsync(assets, "assets:\n  - {name: Payroll, addresses: [192.0.2.0/24], worth: 5, owner: ann}\n");

        var incidents = (await DoAsync("incident", "ls", "--json")).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line)).ToList();
        Assert.Equal([2, 1], incidents.Select(one => one.GetProperty("alarms").GetArrayLength()));
        Assert.Equal([25 + 2 + 20, 25 + 2 + 5], incidents.Select(one => one.GetProperty("risk").GetInt32()));
        Assert.Equal("192.0.2.1: Failed logins", incidents[0].GetProperty("title").GetString());

        var second = incidents[0].GetProperty("alarms")[1].GetProperty("id").GetString()!;
        var (_, shown, _) = await DoAsync("incident", "show", second[..8]);
        Assert.Contains("risk      47 of 100: severity 25, rules 0, techniques 2, assets 20\n", shown, StringComparison.Ordinal);
        Assert.Contains("  source.ip=192.0.2.1  (Payroll, worth 5, owner ann)\n", shown, StringComparison.Ordinal);
        Assert.Contains("  massif search 'source.ip == \"192.0.2.1\"' --since 1970-01-01T00:16:40Z\n", shown, StringComparison.Ordinal);

        Assert.Contains("what it means, and what to do:\n  logins: Look for a login.\n", shown, StringComparison.Ordinal);
        (_, shown, _) = await DoAsync("alarm", "show", second);
        Assert.StartsWith($"Failed logins\nLook for a login.\nid        {second}\n", shown, StringComparison.Ordinal);
        Assert.Contains(", ATT&CK T1110.001\n", shown, StringComparison.Ordinal);
        Assert.Contains($"\nincident  massif incident show {second[..8]}\n", shown, StringComparison.Ordinal);

        var (code, output, _) = await DoAsync("incident", "close", second[..8], "--text", "blocked");
        Assert.Equal((0, 2), (code, output.Split(" closed: blocked\n").Length - 1));
        Assert.EndsWith("\n2 alarms closed\n", output, StringComparison.Ordinal);
        var (_, table, error) = await DoAsync("incident", "ls");
        Assert.DoesNotContain("192.0.2.1", table, StringComparison.Ordinal);
        Assert.Contains("198.51.100.2: Failed logins", table, StringComparison.Ordinal);
        Assert.Equal("Closed or snoozed incidents that are not listed: 1. List them: --all\n", error);
        Assert.Contains("  closed  ", (await DoAsync("incident", "ls", "--all")).Output, StringComparison.Ordinal);
        Assert.Equal("No incidents match.\n", (await DoAsync("incident", "ls", "--since", "1d")).Output);
        Assert.Equal("No incidents match.\n", (await DoAsync("incident", "ls", "--owner", "nobdy")).Output);
        Assert.Equal("No open incidents match.\n", (await DoAsync("incident", "ls", "--about", "192.0.2.1")).Output);
    }

    [Theory]
    [InlineData("192.0.2.1 web-1", true)]
    [InlineData("logins  WEB-1 192.0.2.0/24", true)]
    [InlineData("192.0.2.1 web-2", false)]
    [InlineData("192.0.2.11 web-1", false)]
    public async Task Each_word_of_a_filter_must_match(string about, bool isListed)
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        Deliver(1, FakeReplica.Logins(10, 2, "192.0.2.1", host: "web-1"));
        var (_, output, _) = await DoAsync("incident", "ls", "--about", about);
        Assert.Contains(isListed ? "192.0.2.1 and web-1: " : "No incidents match.", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_flood_is_one_incident_and_is_closed_with_a_verdict()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        for (var i = 1; i <= 30; i++) Deliver((ulong)i, FakeReplica.Logins(10 * i, 2, $"192.0.2.{i}", host: "web-1"));
        async Task<JsonElement> OnlyAsync() => JsonElement.Parse((await DoAsync("incident", "ls", "--all", "--json")).Output);
        var id = (await OnlyAsync()).GetProperty("id").GetString()!;
        Assert.Equal(2, (await DoAsync("incident", "close", id, "--verdict", "maybe")).Code);
        var (_, output, _) = await DoAsync("incident", "close", id, "--verdict", "false-positive");
        Assert.EndsWith("\n30 alarms closed as false positive\n", output, StringComparison.Ordinal);
        Assert.Equal("false_positive", (await OnlyAsync()).GetProperty("alarms")[29].GetProperty("verdict").GetString());
        Assert.Contains("\nverdict   false positive\n", (await DoAsync("alarm", "show", id)).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_works_on_an_incident_is_seen_and_what_was_closed_before_stays_so()
    {
        Begin();
        var (first, second) = await EarlierAsync();
        var (code, planned, _) = await DoAsync("incident", "close", first, "--dry-run");
        Assert.Equal((0, $"Planned: alarm {first} closed\nPlanned: alarm {second} closed\n"), (code, planned));
        Assert.DoesNotContain("  closed  ", (await DoAsync("incident", "ls", "--all")).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await DoAsync("alarm", "close", first, "--yes")).Code);
        Assert.Equal((0, $"alarm {second} acknowledged\n", ""), await DoAsync("incident", "ack", first[..8]));
        Assert.Contains("  acknowledged  operator  ", (await DoAsync("incident", "ls")).Output, StringComparison.Ordinal);
        Assert.Equal(first, await OnlyAsync("--mine"));
        Assert.Equal(first, await OnlyAsync("--owner", "operator"));
        Assert.NotEqual(first, await OnlyAsync("--unassigned"));

        async Task<string?> OnlyAsync(params string[] filter) =>
            JsonElement.Parse((await DoAsync(["incident", "ls", "--json", .. filter])).Output).GetProperty("id").GetString();
    }

    [Fact]
    public async Task A_closed_incident_keeps_its_verdict_until_it_is_reopened()
    {
        Begin();
        var (first, _) = await EarlierAsync();
        await DoAsync("incident", "close", first, "--verdict", "false-positive");
        var refusal = (1, "", $"{first} is closed. Nothing was changed. Reopen it first: massif incident reopen\n");
        Assert.Equal(refusal, await DoAsync("incident", "ack", first));
        Assert.Equal(refusal, await DoAsync("incident", "snooze", first, "--for", "1h"));
        Assert.Contains("\nstate     closed\nverdict   false", (await DoAsync("alarm", "show", first)).Output, StringComparison.Ordinal);
        await DoAsync("incident", "reopen", first);
        Assert.Equal(0, (await DoAsync("incident", "ack", first)).Code);
    }

    [Fact]
    public async Task What_came_after_somebody_looked_is_not_closed()
    {
        Begin();
        var (first, second) = await EarlierAsync();
        var close = (await DoAsync("incident", "show", first)).Output.Split('\n')
            .Single(line => line.StartsWith("  massif incident close", StringComparison.Ordinal));
        Assert.Equal($"  massif incident close {first[..8]} --before 1970-01-01T01:16:42Z --text \"what you found\"", close);

        const string Left = "Skipped because of events since 1970-01-01T01:00:00Z: 1 alarm\n";
        string[] early = ["incident", "close", first, "--before", "1970-01-01T01:00:00Z"];
        Assert.Equal((0, $"alarm {first} closed\n", Left), await DoAsync(early));
        Assert.Equal((1, "", Left), await DoAsync(early)); // The other one is open, so it is the only one that could be closed.
        Assert.Equal((0, $"alarm {second} closed\n", ""), await DoAsync(["incident", "close", first, "--before", "1970-01-01T01:16:42Z"]));
    }

    [Fact]
    public async Task Without_a_case_the_comments_on_the_alarms_are_shown_once_each()
    {
        Begin();
        var (first, second) = await EarlierAsync();
        Assert.Equal("2 alarms commented\n", (await DoAsync("incident", "comment", first, "--text", "@ann on all")).Output);
        await DoAsync("alarm", "comment", second, "--text", "on one");
        await DoAsync("incident", "close", first, "--text", "done");
        Assert.Matches(
            $@"actions:\n.* operator commented\n.*on all\n.* commented \(alarm {second[..8]}\)\n.*on one\n.* closed\n.*done\nwhat",
            (await DoAsync("incident", "show", second)).Output);
        var early = await DoAsync("incident", "ls", "--all", "--json", "--until", "1970-01-01T01:00:00Z");
        Assert.Equal(first, JsonElement.Parse(early.Output).GetProperty("id").GetString());
    }

    [Fact]
    public async Task An_error_is_explained()
    {
        Begin();
        var (code, _, error) = await DoAsync("incident", "show", "000000");
        Assert.Equal((1, "000000: no such incident. See: massif incident ls --all\n"), (code, error));

        var assets = Path.Combine(DomainDirectory, "assets.yaml");
        await File.WriteAllTextAsync(assets, "assets:\n  - name: Payroll\n    hosts: [db-1]\n    worth: 6\n");
        var failure = $"{assets}:4: assets[0].worth: is 6 (allowed: 1 to 5)\n";
        (code, _, error) = await DoAsync("incident", "ls");
        Assert.Equal((0, failure), (code, error)); // The incidents are shown all the same.
        using var printed = new StringWriter();
        Assert.Equal(2, await CommandLine.RunAsync(["check-config", assets], printed, printed));
        Assert.Equal(failure, printed.ToString());
    }

    [Fact]
    public async Task A_file_of_outputs_defaults_to_incidents_and_a_code_fence_is_named()
    {
        Begin();
        const string Yaml = "replaces: abc\noutputs:\n  - {name: night, gateway: gateway1, to: {kind: mail, address: soc@example.org}}\n";
        var file = Path.Combine(DomainDirectory, "outputs.yaml");
        Assert.Matches("(?s)^replaces: \"abc\"\n.*\n    send: incidents\n", OutputConfig.Parse(file, Yaml, new())!.Text);
        await File.WriteAllTextAsync(file, $"```yaml\n{Yaml}```\n");
        var set = new ConfigSet();
        set.Outputs.Read(file);
        Assert.Contains("code fence", set.Errors.Items[0].Message, StringComparison.Ordinal);
    }

    /// <summary>Returns the alarms of the earlier incident.</summary>
    private async Task<(string First, string Second)> EarlierAsync()
    {
        var incident = JsonElement.Parse((await DoAsync("incident", "ls", "--json")).Output.Split('\n')[1]);
        var ids = incident.GetProperty("alarms").EnumerateArray().Select(alarm => alarm.GetProperty("id").GetString()!).ToArray();
        return (ids[0], ids[1]);
    }

    /// <summary>One address comes twice within an hour, another one once.</summary>
    private void Begin()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas)
        {
            replica.Order = order;
            replica.Rules = ("rules:\n  - {id: logins, attack: [T1110.001], description: Look for a login.}\n", 1);
        }

        Deliver(1, FakeReplica.Logins(1_000, 2));
        Deliver(2, FakeReplica.Logins(1_000 + Hour, 2));
        Deliver(3, FakeReplica.Logins(1_000 + (2 * Hour), 2, "198.51.100.2"));
    }
}
