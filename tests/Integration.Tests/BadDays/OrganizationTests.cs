using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Reb.Protocol;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Two organizations share a domain, whose joined edge is a process.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OrganizationTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    private string Bob => It.At("bob");

    private DomainDescription Current => DomainDescription.Load(Path.Combine(It.Home, "domain.yaml")).Domain!;

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(It.Cores);
        await It.ReadyAsync(It.Cores);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Under_a_rule_one_administrator_changes_nothing_and_two_change_everything()
    {
        await JoinAsync(0, Bob, "operator", "bob", "--role", "admin", "--organization", "globex");
        var edited = (await RunAsync(0, "domain", "show", "--yaml"))
            .Replace("- id: operator\n", "- id: operator\n    organization: acme\n", StringComparison.Ordinal);
        await File.WriteAllTextAsync(It.At("new.yaml"), edited + "approvals:\n  users: {organizations: 2}\n");
        await RunAsync(0, "domain", "apply", It.At("new.yaml"), "--yes");

        await UsersNeedTwoAsync();
        var withoutRule = Regex.Replace(DomainText.Of(Current), @"approvals:\n(  .*\n)+", "");
        var removal = DomainEdit.Next(Current, DomainDescription.Parse(withoutRule).Domain!);
        Assert.False(removal.Approvals.Any);
        await CoresRejectAsync(DecisionKind.Domain, DomainText.Of(removal));

        await ApproveAsync(await JoinAsync(6, It.At("edge2"), "edge", "edge2", "--address", It.Address, "--organization", "globex"));
        var nodeFile = Path.Combine(It.At("edge2"), "node.yaml");
        using var edge = new TestProcess(It.At("edge2.log"), ["edge", "-c", nodeFile]);
        await CarriesAsync(nodeFile, "joined");

        await RecoveryNeedsTwoAsync();
        await CarriesAsync(nodeFile, "recovered");
        var history = await RunAsync(0, "history");
        Assert.Matches("operator, bob +4 +edge edge2 added; edge2 belongs to globex", history);
        Assert.Matches("operator, bob +5 +the domain was restarted", history);
    }

    private async Task UsersNeedTwoAsync()
    {
        await CoresRejectAsync(DecisionKind.People, "people: [{name: eve, role: administrator}]\n");
        var output = await RunAsync(6, "user", "set", "alice", "analyst");
        var text = await File.ReadAllTextAsync(FileIn(output));
        await File.WriteAllTextAsync(FileIn(output), text.Replace("alice", "eve", StringComparison.Ordinal));
        Assert.Contains("was edited", (await TryAsync(Bob, "proposal", "sign", FileIn(output), "--yes")).Error, StringComparison.Ordinal);
        await File.WriteAllTextAsync(FileIn(output), text.Replace("\n", " \r\n", StringComparison.Ordinal)); // As it may arrive by mail.
        await RunAsync(6, "proposal", "submit", FileIn(output));
        Assert.DoesNotContain("alice", await RunAsync(0, "user", "ls"), StringComparison.Ordinal);
        Assert.Matches("Changes:\n.*alice", await ApproveAsync(output));
        await It.PrintsAsync("alice", "user", "ls");
        Assert.Contains("applied earlier", await RunAsync(0, "proposal", "submit", FileIn(output)), StringComparison.Ordinal);
        await It.PrintsAsync("# approved: bob ", "ledger", "ls", "--kind", "decision", "--json");
    }

    private async Task RecoveryNeedsTwoAsync()
    {
        foreach (var id in new[] { "core3", "core4" }) await It.StopHereAsync(id);
        using var client = new RestartClient(It.Options);
        var output = "";
        await Wait.UntilAsync( // Until the two remaining cores are at rest and have noticed that they have no quorum.
            async () =>
            {
                var (code, printed, error) = await TryAsync(It.Home, "domain", "recover", "--lost", "core3", "--lost", "core4", "--yes");
                output = printed + error;
                var status = await It.Client.GetStatusAsync(default);
                return code == 6 && status.Replicas.Take(2).All(core => core.Report?.AgreementTrouble is not null);
            },
            () => output);
        var state = (await client.GetStateAsync("core1", default))!.Value;
        var restart = DomainEdit.Restart(Current, Current.Nodes, Digest.Of(state.Span), "operator");
        var alone = SignAlone(DecisionKind.Domain, DomainText.Of(restart));
        var answer = await client.RestartAsync("core1", alone.ToBytes(), state, Digest.Of(state.Span).ToString(), default);
        Assert.Contains("needs the signatures of 2 administrators", answer.Error, StringComparison.Ordinal);

        Assert.Contains("RECOVERY from the state of core1, core2", await ApproveAsync(output), StringComparison.Ordinal);
        await It.StartHereAsync(["core3", "core4"]);
        await It.ReadyAsync(It.Cores);
    }

    private async Task CarriesAsync(string nodeFile, string marker)
    {
        var options = NodeOptions.Load(nodeFile, Mis.Edge.Settings.EdgeOptions.Read).Options!;
        var listener = Mis.Edge.Settings.EdgeOptions.Of(options).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address;
        await Wait.UntilAsync(
            async () => await Record.ExceptionAsync(() => Senders.SendAsync(listener, Senders.Numbered(marker, 20))) is null,
            () => $"edge2 does not listen: {File.ReadAllText(It.At("edge2.log"))}");
        await It.DeliveredAsync(marker, 20, "core1", "core2");
    }

    /// <summary>Invites and joins. Returns the inviter's output.</summary>
    private async Task<string> JoinAsync(int code, string directory, params string[] guest)
    {
        var log = directory + ".invite";
        using var ports = new FreePorts();
        string[] options = guest[0] == "edge" ? ["http", "syslog", "replay", "decisions"] : [];
        string[] chosen = [.. options.SelectMany(name => new[] { $"--{name}-port", $"{ports.Next()}" })];
        ports.Dispose();
        using var inviter = new TestProcess(
            log, ["domain", "invite", .. guest, .. chosen, "--listen", $"{It.Address}:0", "--domain", It.Home]);
        await Wait.UntilAsync(
            () => inviter.HasEnded || (File.Exists(log) && File.ReadAllText(log).Contains("Waiting on", StringComparison.Ordinal)));
        var token = Regex.Match(await File.ReadAllTextAsync(log), @"massif1_\S+").Value;
        var joined = await InProcess.RunAsync("join", token, directory);
        Assert.True(joined.Code == code, joined.Error + inviter.LastWords());
        await Wait.UntilAsync(() => inviter.HasEnded);

        var secret = await File.ReadAllLinesAsync(Path.Combine(directory, "key.pem"));
        Assert.DoesNotContain(
            Directory.EnumerateFiles(It.Home, "*.pem", SearchOption.AllDirectories), file => File.ReadLines(file).Contains(secret[^2]));
        var output = await File.ReadAllTextAsync(log);
        Assert.Contains(joined.Output.Split('\n')[0], output, StringComparison.Ordinal); // The fingerprint.
        return output;
    }

    /// <summary>Bob signs the proposal that a command printed, and the operator submits it. Returns what Bob saw.</summary>
    private async Task<string> ApproveAsync(string printed)
    {
        var (code, shown, error) = await TryAsync(Bob, "proposal", "sign", FileIn(printed), "--yes");
        Assert.True(code == 0, error);
        await RunAsync(0, "proposal", "submit", FileIn(printed));
        return shown;
    }

    /// <summary>Bypasses the command line, as a dishonest administrator would.</summary>
    private async Task CoresRejectAsync(string kind, string text)
    {
        var decision = SignAlone(kind, text).ToBytes();
        await Wait.UntilAsync( // A core may still be starting the epoch.
            async () => (await It.Client.DecideAsync(decision, default)).All(answer => answer.Code == RejectionCodes.NeedsApproval),
            () => "not every core rejects it");
    }

    private SignedText SignAlone(string kind, string text)
    {
        var pem = File.ReadAllText(Path.Combine(It.Home, "clients", "operator", "key.pem"));
        Assert.True(OperatorKeys.TryReadSignatureKey(pem, out var key));
        using (key) return SignedText.Sign(Current, kind, "operator", key, DateTimeOffset.UtcNow, text);
    }

    private async Task<string> RunAsync(int expected, params string[] arguments)
    {
        var (code, output, error) = await TryAsync(It.Home, arguments);
        Assert.True(code == expected, $"{code}: {output}{error}");
        return output;
    }

    private static Task<(int Code, string Output, string Error)> TryAsync(string home, params string[] arguments) =>
        InProcess.RunAsync([.. arguments, "--domain", home]);

    private static string FileIn(string output) => Regex.Match(output, "Proposal: (.*)").Groups[1].Value;
}
