using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli.Tests;

/// <summary>The commands of an operator in a directory created by <c>massif init</c>, with replicas that have their real API.</summary>
public sealed class OperatorCommandTests : OperatorCommands
{
    [Fact]
    public async Task Status_is_a_table_for_people_and_an_object_for_scripts()
    {
        Deliver(1, FakeReplica.Logins(0, 2));
        var (code, output, _) = await RunAsync("status");
        Assert.Equal(0, code);
        Assert.Contains("Domain massif: 4 replicas, f = 1: agreed", output, StringComparison.Ordinal);
        Assert.DoesNotContain(output.Split('\n'), line => line.EndsWith(' '));

        (code, output, _) = await RunAsync("status", "--json");
        var status = JsonElement.Parse(output);
        var state = status.GetProperty("replicas")[3].GetProperty("state").GetString();
        Assert.Equal((0, true, "agrees"), (code, status.GetProperty("agreed").GetBoolean(), state));
    }

    [Fact]
    public async Task An_ambiguous_filter_for_edges_is_refused_with_both_forms()
    {
        var (code, _, error) = await DoAsync("command", "set", "filter", "user=a host=b OR host=c", "--for", "1h");
        Assert.Equal(2, code);
        Assert.Contains("user=a AND (host=b OR host=c), or (user=a AND host=b) OR host=c", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Too_many_silent_replicas_are_a_broken_promise()
    {
        Deliver(1, FakeReplica.Logins(0, 2));
        await StopAsync(0);
        Assert.Equal(0, (await RunAsync("status")).Code);
        await StopAsync(1);
        var (code, output, _) = await RunAsync("status");
        Assert.Equal(1, code);
        Assert.Contains("f = 1: NOT AGREED\ncore1 silent, core2 silent; the domain tolerates 1\n", output, StringComparison.Ordinal);
        await StopAsync(2);
        Assert.Equal(1, (await RunAsync("alarm", "ls")).Code);
    }

    [Fact]
    public async Task Alarms_are_listed_and_shown_with_their_events()
    {
        Deliver(1, FakeReplica.Logins(0, 2, message: "Failed password \u001b[31m"));
        var (code, output, error) = await RunAsync("alarm", "ls", "--json");
        Assert.Equal((0, ""), (code, error));
        var id = JsonElement.Parse(output).GetProperty("id").GetString()!;
        Assert.Equal("", (await RunAsync("alarm", "ls", "--json", "--since", "1w")).Output);
        var withState = (await RunAsync("alarm", "ls", "--json", "--until", "1w", "--with-state")).Output;
        Assert.Equal("open", JsonElement.Parse(withState).GetProperty("state").GetString());
        Assert.Contains($"source.ip=192.0.2.1  2      edge1  {id}", (await RunAsync("alarm", "ls")).Output, StringComparison.Ordinal);

        (code, output, _) = await RunAsync("alarm", "show", id);
        Assert.Equal(0, code);
        Assert.Contains("count     2", output, StringComparison.Ordinal);
        Assert.Contains("1970-01-01T00:00:01.000000000Z edge1 - -: Failed password \\u001b[31m", output, StringComparison.Ordinal);

        (code, _, error) = await RunAsync("alarm", "show", new string('0', 32));
        Assert.Equal(1, code);
        Assert.Contains("no such alarm", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Alarms_that_are_no_longer_kept_are_told_on_standard_error()
    {
        Deliver(1, FakeReplica.Logins(0, 2 * (AlarmsKept + 3))); // Each second login makes an alarm.
        var (code, output, error) = await RunAsync("alarm", "ls", "--json");
        Assert.Equal((0, AlarmsKept), (code, output.Count(letter => letter == '\n')));
        Assert.StartsWith("3 older alarm revisions were evicted", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Json_for_terminals_and_pipes_leaves_quotes_signs_and_letters_as_they_are()
    {
        Deliver(1, FakeReplica.Logins(0, 2, message: "<a+b> it's \u00fc\u001b[31m\u009b"));
        var id = JsonElement.Parse((await RunAsync("alarm", "ls", "--json")).Output).GetProperty("id").GetString()!;
        var (_, output, _) = await RunAsync("alarm", "show", id, "--json");
        Assert.Contains("\"message\":\"<a+b> it's \u00fc\\u001B[31m\\u009B\"", output, StringComparison.Ordinal);

        foreach (var replica in Replicas) replica.Lie = status => status with { DiskTrouble = "<a+b> it's full" };
        Assert.Contains("\"<a+b> it's full\"", (await RunAsync("status", "--json")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_is_wrong_at_a_replica_is_said_below_the_table()
    {
        Deliver(1, FakeReplica.Logins(0, 1));
        Replicas[0].Lie = status => status with { DiskTrouble = "no room" };
        Replicas[1].Lie = status => status with { Peers = [new("edge1", "edge", false)] };
        var (_, output, _) = await RunAsync("status");
        Assert.Contains("core1: the disk accepts no new data: no room", output, StringComparison.Ordinal);
        Assert.Contains("core2: no link to edge1", output, StringComparison.Ordinal);
        Assert.Contains("core3: detected bad mac 2", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_fewer_than_f_plus_1_tell_is_said_on_standard_error_and_not_shown()
    {
        Deliver(1, FakeReplica.Logins(0, 2));
        Replicas[0].Deliver(2, FakeReplica.Logins(100, 2));
        foreach (var replica in Replicas.Take(3)) replica.Forget(1);
        var (code, output, error) = await RunAsync("alarm", "ls", "--json");
        Assert.Equal((0, ""), (code, code == 0 ? "" : error));
        Assert.Contains("Unconfirmed alarms: 1. Fewer than 2 replicas report them", error, StringComparison.Ordinal);
        (_, output, error) = await RunAsync("alarm", "show", JsonElement.Parse(output).GetProperty("id").GetString()!);
        Assert.Contains("edge1/7/1/0: fewer than f+1 replicas report this event identically", error, StringComparison.Ordinal);
        Assert.EndsWith("events:\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replica_with_another_key_than_the_description_pins_is_silent()
    {
        var file = Path.Combine(DomainDirectory, "domain.yaml");
        var (core1, core2) = (KeyOf("core1"), KeyOf("core2"));
        File.WriteAllText(file, File.ReadAllText(file)
            .Replace(core1, "first", StringComparison.Ordinal)
            .Replace(core2, core1, StringComparison.Ordinal)
            .Replace("first", core2, StringComparison.Ordinal));
        var (code, output, _) = await RunAsync("status");
        Assert.Equal(1, code);
        Assert.Contains("its key does not match the one in domain.yaml", output, StringComparison.Ordinal);

        string KeyOf(string id) => Convert.ToBase64String(Configs[0].Domain.Find(id)!.PublicKey.Span);
    }

    [Fact]
    public async Task A_certificate_that_has_expired_is_told_before_anybody_is_asked()
    {
        var file = Path.Combine(DomainDirectory, "clients", "operator", "cert.pem");
        using var authority = CertificateAuthority.FromPem(
            "massif", File.ReadAllText(Path.Combine(DomainDirectory, "ca.pem")), File.ReadAllText(Path.Combine(DomainDirectory, "ca.key")));
        using var valid = X509CertificateLoader.LoadCertificateFromFile(file);
        using var expired = authority.Issue(
            valid.PublicKey.ExportSubjectPublicKeyInfo(), "operator", "operator", DateTimeOffset.UtcNow.AddDays(-10), 5);
        File.WriteAllText(file, expired.ExportCertificatePem());
        var (code, _, error) = await RunAsync("status");
        Assert.Equal(2, code);
        Assert.Contains("create a new one with: massif renew", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_certificate_that_ends_soon_is_told_once_on_standard_error()
    {
        Assert.Equal("", (await RunAsync("status", "--json")).Error);
        Assert.Empty(DomainMaker.Renew(DomainDirectory, "operator", days: 20));
        foreach (var command in new[] { "status", "alarm ls" })
        {
            var (code, output, error) = await RunAsync([.. command.Split(' '), "--json"]);
            Assert.Equal(0, code);
            Assert.DoesNotContain("WARNING", output, StringComparison.Ordinal);
            var warning = Assert.Single(error.TrimEnd().Split('\n'));
            Assert.StartsWith("WARNING: the certificate of operator \"operator\" expires on ", warning, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Warnings_and_reasons_of_the_replicas_come_first()
    {
        Deliver(1, FakeReplica.Logins(0, 1));
        foreach (var replica in Replicas) replica.Lie = status => status with { Warnings = ["core4 lost its votes"] };
        var (code, output, _) = await RunAsync("status");
        Assert.Equal(0, code);
        Assert.Contains("f = 1: agreed\nWARNING: core4 lost its votes\n", output, StringComparison.Ordinal);

        foreach (var replica in Replicas) replica.Lie = status => status with { AgreementTrouble = "new events cannot be agreed on" };
        (code, output, _) = await RunAsync("status", "--json");
        var status = JsonElement.Parse(output);
        Assert.Equal(1, code);
        Assert.Equal("new events cannot be agreed on", status.GetProperty("trouble").GetString());
        Assert.False(status.GetProperty("agreed").GetBoolean());
    }

    [Fact]
    public async Task When_all_replicas_are_slow_status_says_that_it_waits()
    {
        var busy = new TaskCompletionSource();
        foreach (var replica in Replicas) replica.Silence = busy.Task;
        using var output = new StringWriter();
        using var error = new SignalWriter(busy);
        await CommandLine.RunAsync(["status", "--domain", DomainDirectory], output, error);
        Assert.Contains("waiting up to 10 s", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tail_prints_what_comes_and_ends_after_so_many()
    {
        var tail = RunAsync("tail", "alarms", "--count", "1");
        await Wait.UntilAsync(() => Replicas.All(replica => replica.IsFollowed) || tail.IsCompleted);
        Deliver(1, FakeReplica.Logins(0, 2));
        var (code, output, _) = await tail.WaitAsync(Wait.Hang); // With a wrong count it would never end.
        Assert.Equal(0, code);
        Assert.StartsWith("1970-01-01T00:00:01.000000000Z medium logins source.ip=192.0.2.1 count=2 ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_tail_says_at_its_end_how_to_continue_and_then_nothing_is_missing_or_repeated()
    {
        Deliver(1, FakeReplica.Logins(0, 3));
        var (code, output, error) = await RunAsync("tail", "--json", "--from", "beginning", "--count", "2");
        Assert.Equal((0, "continue with: massif tail --from 1.2"), (code, LastLine(error)));
        Assert.Equal(["edge1/7/1/0", "edge1/7/1/1"], IdsOf(output));
        (_, output, error) = await RunAsync("tail", "--json", "--from", "1.2", "--count", "1");
        Assert.Equal("continue with: massif tail --from 1.3", LastLine(error));
        Assert.Equal(["edge1/7/1/2"], IdsOf(output));
        (_, output, error) = await RunAsync("tail", "alarms", "--from", "1970-01-01T00:00:00Z", "--count", "1");
        Assert.Contains("source.ip=192.0.2.1 count=2", output, StringComparison.Ordinal);
        Assert.Equal("continue with: massif tail alarms --from 2.1", LastLine(error));

        static string LastLine(string lines) => lines.TrimEnd().Split('\n')[^1]; // On a busy machine a replica is told to be slow before.
        static IEnumerable<string?> IdsOf(string lines) => lines.TrimEnd().Split('\n')
            .Select(line => JsonElement.Parse(line).GetProperty("event.id").GetString());
    }

    [Fact]
    public void A_line_shows_when_its_event_happened_unless_arrival_is_chosen()
    {
        const string Earlier = "2026-03-01T08:00:00.000000000Z", Later = "2026-03-02T08:00:00.000000000Z";
        Assert.Equal($"{Earlier} edge1 - -: m", EventLine.Of(Event(Earlier, Later)));
        Assert.Equal($"{Later} edge1 - -: m", EventLine.Of(Event(Earlier, Later), Client.SearchClock.Arrival));
        Assert.Equal($"{Earlier} edge1 - -: m", EventLine.Of(Event(Later, Earlier))); // Nothing happens after it has arrived.

        static string Event(string stamp, string arrival) =>
            $$"""{"event.id":"edge1/7/1/0","@timestamp":"{{stamp}}","event.created":"{{arrival}}","message":"m"}""";
    }

    [Fact]
    public void A_probe_finding_is_not_attributed_to_the_program_that_triggered_it()
    {
        const string Finding = """
            {"event.id":"edge1/7/1/0","@timestamp":"T","event.dataset":"massif.probe","host.name":"web-1","process.name":"sshd",
             "log.syslog.procid":"200","rule.name":"guessing","message":"m"}
            """;
        Assert.Equal("T edge1 web-1 massif-probe: m (probe guessing, triggered by sshd)", EventLine.Of(Finding));
    }

    [Theory]
    [InlineData("massif_path_faults_total{neighbour=\"relay1\",reason=\"bad_mac\"}", "path faults (relay1, bad mac)")]
    [InlineData("massif_evidence_total{kind=\"wrong_payload\"}", "evidence (wrong payload)")]
    [InlineData("bad_mac", "bad mac")]
    public void Counters_are_told_in_words(string counter, string words) => Assert.Equal(words, new ReasonReport(counter, 1).InWords);

    [Fact]
    public void In_a_narrow_terminal_a_row_goes_on_in_an_indented_line_and_no_cell_is_broken()
    {
        using var output = new StringWriter();
        var parse = new System.CommandLine.RootCommand().Parse("");
        parse.InvocationConfiguration.Output = output;
        var table = new TextTable("LAST", "KEY", "COUNT", "ID", "NOTE");
        table.Row("12:00:00", "source.ip=192.0.2.1", "5", "316cc7ce67cd6599dddb0f92dd0cd4f1", "");
        table.Row("12:00:01", "source.ip=192.0.2.2", "17", "", "seen");
        table.Print(parse, 40);
        Assert.Equal(
            """
            LAST      KEY                  COUNT
                ID
                NOTE
            12:00:00  source.ip=192.0.2.1  5
                316cc7ce67cd6599dddb0f92dd0cd4f1
            12:00:01  source.ip=192.0.2.2  17
                seen

            """,
            output.ToString());
    }

    [Fact]
    public async Task Rows_are_never_broken_and_columns_that_say_nothing_are_left_out()
    {
        using var output = new StringWriter();
        var parse = new System.CommandLine.RootCommand().Parse("");
        parse.InvocationConfiguration.Output = output;
        var table = new TextTable("ID", "NOTE", "COUNT", "LAST");
        table.Row(new string('x', 200), "", "7", "");
        table.Row("y", "", "\u001b[31m", "end");
        table.Print(parse);
        Assert.Equal(
            $"ID{new string(' ', 200)}COUNT       LAST\n" +
            $"{new string('x', 200)}  7\n" +
            $"y{new string(' ', 201)}\\u001b[31m  end\n",
            output.ToString());

        Assert.DoesNotContain("NOTE", (await RunAsync("status")).Output, StringComparison.Ordinal);
        await StopAsync(0);
        Assert.Contains("NOTE", (await RunAsync("status")).Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("alarm", "show", "xyz")]
    [InlineData("tail", "nonsense")]
    [InlineData("tail", "--count", "0")]
    [InlineData("tail", "--from", "recently")]
    [InlineData("tail", "--where", "source.ip ==")]
    [InlineData("tail", "alarms", "--where", "source.ip == 192.0.2.1")]
    public async Task Wrong_arguments_are_usage(params string[] arguments)
    {
        var (code, _, error) = await RunAsync(arguments);
        Assert.Equal(2, code);
        Assert.NotEmpty(error);
    }

    [Fact]
    public async Task Whatever_is_missing_in_theDirectoryPath_is_told_at_once()
    {
        var empty = Path.Combine(DirectoryPath, "empty");
        Directory.CreateDirectory(empty);
        using var output = new StringWriter();
        using var error = new StringWriter();
        Assert.Equal(2, await CommandLine.RunAsync(["status", "--domain", empty], output, error));
        Assert.Contains("domain.yaml", error.ToString(), StringComparison.Ordinal);
        Assert.Contains("cert.pem", error.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Standard error that lets the replicas answer as soon as a message is written to it.</summary>
    private sealed class SignalWriter(TaskCompletionSource told) : StringWriter
    {
        public override void WriteLine(string? value)
        {
            base.WriteLine(value);
            told.TrySetResult();
        }
    }

}
