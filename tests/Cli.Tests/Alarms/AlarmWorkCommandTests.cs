using System.Text.Json;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>People work with alarms on the command line: real signatures and rules, and an order without the protocols.</summary>
public sealed class AlarmWorkCommandTests() : OperatorCommands(alarmsKept: 2_000)
{
    [Fact]
    public async Task An_alarm_is_worked_on_from_its_first_digits_to_its_end()
    {
        var (first, second) = await TwoAlarmsAsync();
        Assert.Equal((0, $"alarm {first} acknowledged\n", ""), await DoAsync("alarm", "ack", first[..8]));
        Assert.Equal(0, (await DoAsync("alarm", "comment", first, second, "--text", "asked the owner")).Code);
        var (_, table, _) = await DoAsync("alarm", "ls");
        Assert.Contains("acknowledged  operator", table, StringComparison.Ordinal);

        Assert.Equal(0, (await DoAsync("alarm", "close", first[..6], "--text", "blocked")).Code);
        Assert.Equal(0, (await DoAsync("alarm", "snooze", second[..6], "--for", "12h")).Code);
        (_, table, var error) = await DoAsync("alarm", "ls");
        Assert.Equal("No open alarms.\n", table);
        Assert.Equal("Closed or snoozed alarms that are not listed: 2. List them: --all\n", error);
        (_, table, _) = await DoAsync("alarm", "ls", "--all");
        Assert.Equal([1, 1], new[] { "  closed  ", "  snoozed  " }.Select(state => table.Split(state).Length - 1));

        var (_, shown, _) = await DoAsync("alarm", "show", first[..7]);
        Assert.Contains("state     closed\nwho       operator\nnotes:\n", shown, StringComparison.Ordinal);
        Assert.Contains(" operator commented: asked the owner\n", shown, StringComparison.Ordinal);
        Assert.Contains($"alarm {first} closed: blocked", (await DoAsync("history")).Output, StringComparison.Ordinal);

        var (_, cases, _) = await DoAsync("alarm", "ls", "--all", "--cases");
        var states = cases.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))
            .Select(one => one.GetProperty("state").GetString());
        Assert.Equal(["closed", "open"], states.Order()); // A snooze is a time, which passes.
    }

    [Fact]
    public async Task A_closed_alarm_keeps_its_verdict_until_it_is_reopened()
    {
        var (first, second) = await TwoAlarmsAsync();
        await DoAsync("alarm", "close", first, "--verdict", "benign");
        var refusal = (1, "", $"{first} is closed. Nothing was changed. Reopen it first: massif alarm reopen\n");
        Assert.Equal(refusal, await DoAsync("alarm", "ack", second, first));
        Assert.Equal(refusal, await DoAsync("alarm", "snooze", first, "--for", "1h"));
        Assert.Contains("\nverdict   benign", (await DoAsync("alarm", "show", first)).Output, StringComparison.Ordinal);
        await DoAsync("alarm", "reopen", first);
        Assert.Equal(0, (await DoAsync("alarm", "ack", second, first)).Code);
    }

    [Fact]
    public async Task An_operator_who_is_restricted_to_channels_sees_the_triage_state_as_unknown()
    {
        await TwoAlarmsAsync();
        foreach (var file in Directory.GetFiles(DomainDirectory, "domain.yaml", SearchOption.AllDirectories))
            File.WriteAllText(file, RestrictOperator(File.ReadAllText(file)));
        for (var i = 0; i < Configs.Count; i++) await ReloadAsync(i);

        foreach (var command in new[] { "alarm", "incident" })
        {
            var (code, table, error) = await DoAsync(command, "ls");
            Assert.Equal((0, "An operator who is restricted to channels cannot read the triage state.\n"), (code, error));
            Assert.Contains("  unknown  ", table, StringComparison.Ordinal);
            Assert.DoesNotContain("  open  ", table, StringComparison.Ordinal);
        }

        // A domain needs an admin, so another operator with an unused key takes that role.
        static string RestrictOperator(string text) => text.Replace(
            "  - id: operator\n    role: admin\n",
            "  - id: other\n    role: admin\n    signature_key: MCowBQYDK2VwAyEAhUan3sCg3FMdPFQELVmLa4bKgY+GiiBMnqQNpLm6+dg=\n"
            + "  - id: operator\n    role: analyst\n    channels: [events]\n",
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Alarms_are_chosen_by_what_they_are_about()
    {
        var (first, second) = await TwoAlarmsAsync();
        Assert.Equal([second], await ListAsync("--about", "192.0.2.2"));
        Assert.Equal([first, second], await ListAsync("--about", "192.0.2.0/24"));
        Assert.Equal([first, second], await ListAsync("--about", "LOGINS", "--severity", "high", "medium"));
        Assert.Empty(await ListAsync("--about", "192.0.2.3"));
        Assert.Empty(await ListAsync("--severity", "critical"));
        Assert.Contains("192.0.2.2", (await DoAsync("incident", "ls", "--about", "192.0.2.2")).Output, StringComparison.Ordinal);
        Assert.Equal("No incidents match.\n", (await DoAsync("incident", "ls", "--severity", "critical")).Output);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Many_alarms_are_closed_by_one_command_and_too_many_are_not()
    {
        var (first, second) = await TwoAlarmsAsync();
        for (var i = 0; i < 1_300; i++) Deliver(3 + (ulong)i, FakeReplica.Logins(20 + (2 * i), 2, $"10.0.{i / 250}.{i % 250}"));
        var ids = await ListAsync();
        Assert.Equal(1_302, ids.Length);
        var (code, _, error) = await DoAsync(["alarm", "close", .. ids, "--text", new string('\u6f22', AlarmAction.TextMax)]);
        Assert.Equal(
            (2, "1,302 alarms are selected; the limit is 1,233 at once with such a long comment. Nothing was changed.\n"),
            (code, error));

        (code, var output, error) = await DoAsync(["alarm", "close", first, second, first, .. ids.Take(150)]);
        Assert.Equal((0, ""), (code, error));
        Assert.EndsWith($"\n{ids.Take(150).Union([first, second]).Count()} alarms closed\n", output, StringComparison.Ordinal);
        Assert.Equal(ids.Skip(150).Except([first, second]), await ListAsync());
    }

    [Fact]
    public async Task An_exception_is_made_from_an_alarm_listed_and_ended()
    {
        var (first, _) = await TwoAlarmsAsync();
        var (code, output, error) = await DoAsync("alarm", "except", first, "--for", "30d", "--reason", "our own scanner");
        Assert.Equal((0, ""), (code, error));
        Assert.EndsWith($"for logins source.ip=192.0.2.1: our own scanner\nalarm {first} closed\n", output, StringComparison.Ordinal);
        Assert.Contains("  holds  ", (await DoAsync("alarm", "exceptions")).Output, StringComparison.Ordinal);
        var json = JsonElement.Parse((await DoAsync("alarm", "exceptions", "--json")).Output);
        Assert.Equal((true, 0), (json.GetProperty("holds").GetBoolean(), json.GetProperty("held").GetInt32()));

        Assert.Equal(0, (await DoAsync("alarm", "unexcept", "1")).Code);
        Assert.Contains("  ended by operator  ", (await DoAsync("alarm", "exceptions")).Output, StringComparison.Ordinal);
        (code, _, error) = await DoAsync("alarm", "unexcept", "1");
        Assert.Equal(1, code);
        Assert.Contains("there is no active exception 1", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exception_is_made_for_the_network_of_an_alarm()
    {
        var (first, _) = await TwoAlarmsAsync();
        string[] except = ["alarm", "except", first, "--for", "30d", "--reason", "our scanners", "--network"];
        await ExpectAsync(2, "192.0.2.1 is not in 10.1.0.0/16.", [.. except, "10.1.0.0/16"]);
        await ExpectAsync(2, "\"192.0.2.1\" is not a network; use CIDR", [.. except, "192.0.2.1"]);
        await ExpectAsync(2, "192.0.0.0/7 is too wide for an exception; allowed: /8 or narrower", [.. except, "192.0.0.0/7"]);
        var (code, output, error) = await DoAsync([.. except, "192.0.2.77/16"]);
        Assert.Equal((0, ""), (code, error));
        Assert.Contains("for logins source.ip=192.0.0.0/16: our scanners\n", output, StringComparison.Ordinal);
        Assert.Contains("  source.ip=192.0.0.0/16  ", (await DoAsync("alarm", "exceptions")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_error_is_explained_and_changes_nothing()
    {
        var (first, _) = await TwoAlarmsAsync();
        await ExpectAsync(2, "\"12345\" is not an alarm ID", "alarm", "ack", "12345");
        await ExpectAsync(1, "000000: no such alarm", "alarm", "ack", "000000");
        await ExpectAsync(1, "no such alarm", "alarm", "close", new string('0', 32));
        await ExpectAsync(2, "--for is 91d; allowed: ", "alarm", "snooze", first, "--for", "91d");
        await ExpectAsync(2, "user.name is not in the key", "alarm", "except", first, "--for", "1d", "--reason", "x", "--key", "user.name");
        await ExpectAsync(2, "text: has 1001 characters", "alarm", "comment", first, "--text", new string('x', 1_001));
        await ExpectAsync(2, "\"Bob!\" is not a valid user name", "alarm", "assign", first, "--to", "Bob!");
        Assert.Equal(0, (await DoAsync("user", "set", "ann", "analyst")).Code);
        await ExpectAsync(1, "\"bob\" has no role in this domain", "alarm", "assign", first, "--to", "bob");
        Assert.Equal(0, (await DoAsync("alarm", "assign", first, "--to", "ann")).Code);
        Assert.Equal("assigned to ann", Assert.Single(Replicas[0].Order!.Triage.Find(first)!.Notes).Did);
    }

    private async Task<string[]> ListAsync(params string[] options) =>
        [.. (await DoAsync(["alarm", "ls", "--json", .. options])).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line).GetProperty("id").GetString()!)];

    private async Task ExpectAsync(int code, string message, params string[] arguments)
    {
        var (actual, _, error) = await DoAsync(arguments);
        Assert.Equal((code, true), (actual, error.Contains(message, StringComparison.Ordinal)));
    }

    private async Task<(string First, string Second)> TwoAlarmsAsync()
    {
        var order = new FakeOrder(Configs[0].Domain);
        foreach (var replica in Replicas) replica.Order = order;
        Deliver(1, FakeReplica.Logins(0, 2));
        Deliver(2, FakeReplica.Logins(10, 2, "192.0.2.2"));
        var ids = await ListAsync();
        Assert.Equal(2, ids.Length);
        return (ids[0], ids[1]);
    }
}
