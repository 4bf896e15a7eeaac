using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Massif.Cli;
using Massif.Contracts;

namespace Massif.Integration.Tests.BadDays;

/// <summary><c>massif command</c>, from the command line to the list that firewalls ask for. Each test has addresses of its own.</summary>
[Collection(CommonDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class EdgeCommandTests(CommonDomain common) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10); // For so long the command line waits for the edges.

    private readonly LiveDomain _domain = common.Domain;
    private readonly EdgeCommands _commands = new(common.Domain);

    private string StopFile => Path.Combine(_domain.DataOf("edge1"), "commands.stop");

    /// <summary>So that a failed test does not affect the next one.</summary>
    public void Dispose() => File.Delete(StopFile);

    [Fact]
    public async Task Deny_prints_what_scripts_read_and_every_edge_tells_the_block_to_firewalls()
    {
        const string address = "198.51.100.7";
        string[] deny = ["block", address, "--for", "10m", "--yes", "--json", "--domain", _domain.Home];
        var began = Stopwatch.StartNew();
        var result = await InProcess.RunAsync(deny);
        Assert.True(result.Code == 0, result.Output + result.Error);
        var printed = JsonElement.Parse(result.Output);
        var (id, edges) = (Text(printed, "id"), printed.GetProperty("edges").EnumerateArray().ToList());
        Assert.Matches("^[0-9a-f]{16}$", id);
        Assert.Equal(EdgeCommands.Edges, edges.Select(edge => Text(edge, "id")));
        string[] states = began.Elapsed < Timeout ? ["active"] : ["active", "sent"];
        Assert.All(edges.Append(printed), one => Assert.Contains(Text(one, "state"), states));

        await _commands.UntilAsync(id, CommandStage.Active);
        var listed = Assert.Single(await _commands.ListAsync(), one => one.Id == id);
        Assert.Equal((CommandVerb.Deny, address, CommandStage.Active, "operator"), (listed.Action, listed.Target, listed.State, listed.By));
        Assert.Equal(TimeSpan.FromMinutes(10), listed.Until - listed.From);
        Assert.Matches($@"\n{id} +deny +{address} +active +not enforced ", await _commands.ReadAsync("command", "ls"));
        var shown = await _commands.ReadAsync("command", "show", id[..8]);
        Assert.StartsWith($"{id}  deny {address}\nstate   active, not enforced\nby      operator\n", shown, StringComparison.Ordinal);
        Assert.Contains("ordered by operator", shown, StringComparison.Ordinal);
        Assert.Contains($"{address} denied at all edges for 10 min", await _commands.ReadAsync("history"), StringComparison.Ordinal);

        foreach (var edge in EdgeCommands.Edges)
        {
            Assert.Contains($"active by {edge}", shown, StringComparison.Ordinal);
            var block = (await _commands.BlocksAsync(edge, _ => true))[address]; // The edge said "active", so nothing is waited for.
            Assert.Equal(("massif", "ban", "Ip"), (Text(block, "origin"), Text(block, "type"), Text(block, "scope")));
            Assert.Contains(id, Text(block, "scenario"), StringComparison.Ordinal);
        }

        await Wait.UntilAsync(
            async () => (shown = await _commands.ReadAsync("command", "show", id)).Contains("active, enforced\n", StringComparison.Ordinal),
            () => shown);
        Assert.Contains("edge2   enforced: fetched by bouncer 'first' at ", shown, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, (await _commands.AskAsync("edge1", key: "guessed")).Status);
    }

    [Fact]
    public async Task A_dry_run_counts_the_lines_from_there_and_changes_nothing()
    {
        const string address = "198.51.100.20";
        await SendAsync(Login("ann", address), Login("ann", address), Login("bob", address), Login("eve", "198.51.100.21"));
        await _domain.DeliveredAsync("Accepted password", 4, _domain.Cores);
        var (code, output, error) = (0, "", "");
        await Wait.UntilAsync(
            async () =>
            {
                (code, output, error) = await _commands.RunAsync("block", address, "--dry-run", "--yes");
                return output.Contains($"{address}: 3 events in the last day\n", StringComparison.Ordinal)
                    && output.Contains("user.name: ann (2), bob (1)\n", StringComparison.Ordinal);
            },
            () => output + error);
        Assert.Equal(0, code);
        Assert.Contains($"Would be: {address} denied at all edges for 1 h", output, StringComparison.Ordinal);
        var forPrograms = JsonElement.Parse((await _commands.RunAsync("allow", address, "--dry-run", "--json")).Output);
        Assert.Equal((address, 3), (Text(forPrograms, "target"), forPrograms.GetProperty("events_last_day").GetInt32()));

        await _commands.DenyAsync("198.51.100.22"); // An earlier order would be in force by now.
        Assert.DoesNotContain(await _commands.ListAsync("--all"), one => one.Target == address);
        Assert.DoesNotContain(address, await _commands.ReadAsync("history"), StringComparison.Ordinal);
        Assert.DoesNotContain(address, (await _commands.BlocksAsync("edge1", _ => true)).Keys);

        static string Login(string user, string from) => $"sshd[7]: Accepted password for {user} from {from} port 40000 ssh2";
    }

    [Fact]
    public async Task An_allow_wins_over_an_earlier_and_a_later_block_until_it_is_undone()
    {
        const string customer = "198.51.100.31", other = "198.51.100.30", network = "198.51.100.30/31";
        await _commands.DenyAsync(network);
        await _commands.BlocksAsync("edge1", blocks => blocks.Contains(network));
        var allow = await _commands.OrderAsync("allow", customer);
        var left = await _commands.BlocksAsync("edge1", blocks => blocks.Contains(other));
        Assert.Empty(left.Keys.Intersect([customer, network]));

        var (code, output, _) = await _commands.RunAsync("block", customer, "--yes");
        Assert.Equal(1, code);
        Assert.Contains($"massif command undo {allow}", output, StringComparison.Ordinal);

        await _commands.OrderAsync("undo", allow);
        await _commands.BlocksAsync("edge1", blocks => blocks.Contains(network));
    }

    [Fact]
    public async Task Undo_lifts_one_block_at_all_edges_and_it_is_not_forgotten()
    {
        const string lifted = "198.51.100.40", kept = "198.51.100.41";
        var id = await _commands.DenyAsync(lifted);
        await _commands.DenyAsync(kept);
        Assert.Equal(id, await _commands.OrderAsync("undo", lifted, "--reason", "a customer"));
        foreach (var edge in EdgeCommands.Edges)
            Assert.Contains(kept, (await _commands.BlocksAsync(edge, blocks => !blocks.Contains(lifted))).Keys);

        var undone = await _commands.UntilAsync(id, CommandStage.Undone);
        Assert.Contains(undone.Steps, step => step is { Did: "undone", By: "operator", Text: "a customer" });
        await Wait.UntilAsync(async () => (await _commands.ListAsync()).TrueForAll(one => one.Id != id), () => "ls still shows it");
        Assert.Contains(await _commands.ListAsync("--all"), one => one.Id == id);
    }

    [Fact]
    public async Task A_filter_drops_events_until_it_is_undone()
    {
        var id = await _commands.OrderAsync("set", "filter", "process.name == chatter", "--edge", "edge1", "--for", "30m");
        Assert.Equal("edge1", Assert.Single((await _commands.UntilAsync(id, CommandStage.Active)).Edges).Id);
        await SendAsync("chatter: while-filtered", "app: while-filtered");
        var first = (await _domain.DeliveredAsync("while-filtered", 1, "core1"))[0];
        Assert.EndsWith("app: while-filtered", Assert.Single(first), StringComparison.Ordinal);

        await _commands.OrderAsync("undo", id);
        await Wait.UntilAsync(
            async () =>
            {
                await SendAsync("chatter: after-the-filter");
                return (await _domain.LinesAsync("core1", "after-the-filter")).Count > 0;
            },
            () => "the filter still drops events");
    }

    [Fact]
    public async Task Each_edge_answers_a_question_with_its_own_blocks()
    {
        const string address = "198.51.100.5"; // An answer has room for the lowest addresses only.
        await _commands.UntilAsync(await _commands.OrderAsync("block", address, "--edge", "edge2", "--yes"), CommandStage.Active);
        var answers = (await _commands.UntilAsync(await _commands.OrderAsync("query", "blocks"), CommandStage.Answered)).Edges;
        Assert.Equal(
            [("edge1", false), ("edge2", true)],
            answers.Select(place => (place.Id, place.Detail!.Contains($"{address} until ", StringComparison.Ordinal))));
    }

    [Fact]
    public async Task The_stop_file_ends_all_blocks_of_its_edge_and_they_return_when_it_is_removed()
    {
        const string address = "198.51.100.50";
        var id = await _commands.DenyAsync(address);
        await File.WriteAllTextAsync(StopFile, "");
        await _commands.BlocksAsync("edge1", blocks => blocks.Count == 0);
        Assert.Contains(address, (await _commands.BlocksAsync("edge2", _ => true)).Keys);
        var status = "";
        await Wait.UntilAsync(
            async () => (status = (await _domain.CommandAsync("status")).Output).Contains(StopFile, StringComparison.Ordinal),
            () => $"status does not name the file: {status}");

        File.Delete(StopFile);
        await _commands.BlocksAsync("edge1", blocks => blocks.Contains(address));
        await _commands.UntilAsync(id, CommandStage.Active);
    }

    [Theory]
    [InlineData("0.0.0.0/0", 1, "is too large")]
    [InlineData("::/0", 1, "is too large")]
    [InlineData("127.0.0.1", 1, "loopback")]
    [InlineData("::ffff:127.0.0.1", 1, "loopback")]
    [InlineData("::1", 1, "loopback")]
    [InlineData("attacker.example", 2, "is a host name")]
    [InlineData("198.51.100.70/24", 2, "use either 198.51.100.70 or 198.51.100.0/24")]
    [InlineData("198.051.100.070", 2, "is not an address")]
    [InlineData("198.51.25670", 2, "is not an address")]
    [InlineData("3325256774", 2, "is not an address")]
    public async Task Bad_input_has_its_exit_code_and_nothing_beside_it_is_ordered(string target, int expected, string why)
    {
        const string beside = "198.51.100.71";
        foreach (var option in new[] { "--dry-run", "--yes" })
        {
            var (code, output, error) = await _commands.RunAsync("block", beside, target, option);
            Assert.Equal((expected, ""), (code, output));
            Assert.Contains(why, error, StringComparison.Ordinal);
        }

        Assert.DoesNotContain(await _commands.ListAsync("--all"), one => one.Target == beside);
    }

    [Fact]
    public async Task Nobody_blocks_the_address_from_which_they_are_logged_in()
    {
        string[] deny = ["block", "198.51.100.88/29", "--yes", "--domain", _domain.Home];
        var result = await Shell.RunAsync("env", ["SSH_CONNECTION=198.51.100.90 40000 192.0.2.1 22", .. SelfCommand.Line, .. deny]);
        Assert.Equal(1, result.Code);
        Assert.Contains("could lock you out: 198.51.100.90 is your SSH client address", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_address_in_nine_spellings_is_one_block()
    {
        const string address = "198.51.100.80";
        string[] spellings =
        [
            $"::ffff:{address}", address, $"{address}/32", $"::ffff:{address}/128", $"0:0:0:0:0:ffff:{address}", "::ffff:c633:6450",
            "::FFFF:C633:6450", "0::ffff:c633:6450/128", "0000:0000:0000:0000:0000:ffff:c633:6450",
        ];
        var id = await _commands.OrderAsync(["block", .. spellings, "--yes"]);
        Assert.Equal(address, (await _commands.UntilAsync(id, CommandStage.Active)).Target);
        Assert.Contains(address, (await _commands.BlocksAsync("edge1", _ => true)).Keys);
    }

    private static string Text(JsonElement json, string name) => json.GetProperty(name).GetString()!;

    private Task SendAsync(params string[] messages) => Senders.SendAsync(
        _domain.Listener("syslog-tcp"),
        messages.Select(message => string.Create(CultureInfo.InvariantCulture, $"<38>{DateTime.Now:MMM dd HH:mm:ss} web-1 {message}")));
}
