using System.Security.Cryptography.X509Certificates;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Operators and consoles of a running domain decide what their roles allow, until they are removed.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PeopleTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new();

    private string Home => Path.Combine(It.Home, "clients", "console1");

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(It.Cores);
        await It.ReadyAsync(It.Cores);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_console_decides_what_its_people_may_until_it_is_removed()
    {
        await RunAsync("domain", "add", "console", "console1", "--yes");
        Assert.Contains("bob is a viewer.", await RunAsync("user", "set", "bob", "viewer"), StringComparison.Ordinal);
        using var certificate = X509Certificate2.CreateFromPemFile(Path.Combine(Home, "cert.pem"), Path.Combine(Home, "key.pem"));
        using var client = new VotingClient(It.ClientOf(certificate));

        await AtEveryCoreAsync(list => list.Find("bob") is not null);
        var people = (await client.GetPeopleAsync(default))!;
        Assert.Empty(await DecideAsync(client, "alice", DecisionKind.People, people.With(new("alice", PersonRole.Administrator))));
        await AtEveryCoreAsync(list => list.HasAdministrator);
        Assert.Matches(@"\n\d\S+ \S+ +console1/alice +2 +alice is an administrator", await RunAsync("history"));
        Assert.Matches(@"\nalice +administrator +all", await RunAsync("user", "ls"));

        var refusals = await DecideAsync(client, "bob", DecisionKind.Outputs, "outputs: []");
        Assert.Equal(4, refusals.Count);
        Assert.All(refusals, refusal => Assert.Contains("\"bob\" has viewer permissions", refusal, StringComparison.Ordinal));

        await RunAsync("domain", "remove", "console1", "--yes");
        Assert.False(Directory.Exists(Home));
        using var late = new VotingClient(It.ClientOf(certificate) with { Timeout = TimeSpan.FromSeconds(1) });
        Assert.All((await late.GetStatusAsync(default)).Replicas, replica => Assert.Null(replica.Report));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_second_operator_approves_a_command_until_removed()
    {
        var bob = Path.Combine(It.Home, "clients", "bob");
        await RunAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes");
        Assert.Empty(DomainMaker.Renew(It.Home, "bob"));
        using var certificate = X509Certificate2.CreateFromPemFile(Path.Combine(bob, "cert.pem"), Path.Combine(bob, "key.pem"));

        await RunAsync("command", "policy", "--second-person", "network");
        var proposed = await RunAsync("block", "203.0.113.0/28", "--yes");
        Assert.Contains("deny 203.0.113.0/28: proposed", proposed, StringComparison.Ordinal);
        var id = proposed.Split(' ')[0];
        var (code, _, error) = await InProcess.RunAsync("command", "approve", id, "--domain", It.Home);
        Assert.NotEqual(0, code);
        Assert.Contains("approved by a user other than the proposer", error, StringComparison.Ordinal);
        (_, var approved, _) = await InProcess.RunAsync("command", "approve", id, "--domain", bob);
        Assert.Contains($"{id}  deny 203.0.113.0/28: sent", approved, StringComparison.Ordinal); // No edge runs here.

        (code, _, error) = await InProcess.RunAsync("domain", "remove", "bob", "--yes", "--domain", bob);
        error = InProcess.WithoutSlowNotes(error);
        Assert.Equal((2, "You are bob. Another operator with the role admin can remove you.\n"), (code, error));
        await RunAsync("domain", "remove", "bob", "--yes");
        Assert.False(Directory.Exists(bob));
        using var late = new VotingClient(It.ClientOf(certificate) with { Timeout = TimeSpan.FromSeconds(1) });
        Assert.All((await late.GetStatusAsync(default)).Replicas, replica => Assert.Null(replica.Report));

        (code, _, error) = await InProcess.RunAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes", "--domain", It.Home);
        Assert.Equal(2, code);
        Assert.Contains("the certificate of an earlier bob, who was removed, would be valid again", error, StringComparison.Ordinal);
    }

    /// <summary>Waits until each core has such people, because each one judges a decision by its own list.</summary>
    private async Task AtEveryCoreAsync(Func<PeopleList, bool> holds)
    {
        foreach (var core in It.Options.Replicas)
        {
            using var alone = new VotingClient(It.Options with { Faults = 0, Replicas = [core] });
            await Wait.UntilAsync(
                async () => await alone.GetPeopleAsync(default) is { } list && holds(list), () => $"{core.Id} has other people");
        }
    }

    /// <summary>Signs for a person as the console does; returns why replicas refuse it.</summary>
    private async Task<IReadOnlyList<string>> DecideAsync(VotingClient client, string person, string kind, string text)
    {
        Assert.True(OperatorKeys.TryReadSignatureKey(await File.ReadAllTextAsync(Path.Combine(Home, "key.pem")), out var key));
        using var owned = key;
        var time = DateTimeOffset.UtcNow.AddSeconds(1); // Later than the decision before, which may be of this second.
        var decision = SignedText.Sign(It.Description, kind, $"console1/{person}", key, time, text);
        var answers = await client.DecideAsync(decision.ToBytes(), default);
        return [.. answers.Where(answer => answer.Refused).Select(answer => answer.Error!)];
    }

    private async Task<string> RunAsync(params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == 0, output + error);
        await It.NextEpochAsync();
        return output;
    }
}
