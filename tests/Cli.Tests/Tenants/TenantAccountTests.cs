using System.Net;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests.Tenants;

/// <summary>The accounts of tenants' users on the provider's team console.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantAccountTests : IAsyncLifetime
{
    private const string OfAcme = "a phrase of the first", OfBeta = "a phrase of the second";

    private LiveDomain It { get; } = new(options => options with { Relays = 0, PathFaults = 0 });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Two_tenants_have_an_ann_and_each_account_ends_with_its_user_or_tenant()
    {
        await It.ChangeAsync("tenant", "add", "acme", "beta");
        await It.ChangeAsync("domain", "add", "console", "main");
        foreach (var (tenant, user) in new[] { ("acme", "ann"), ("beta", "ann"), ("beta", "bob") })
            await It.RunAsync("user", "set", user, user == "ann" ? "administrator" : "viewer", "--tenant", tenant, "--yes");
        var home = Path.Combine(It.Home, "clients", "main");
        await using var console = await TestConsole.StartTeamAsync(home);
        var acme = await console.JoinAsync(await console.LinkAsync("ann", "--tenant", "acme"), OfAcme);
        var beta = await console.JoinAsync(await console.LinkAsync("beta/ann"), OfBeta);
        var bob = await console.JoinAsync(await console.LinkAsync("beta/bob"));

        Assert.Equal(HttpStatusCode.NoContent, (await SignInAsync("acme/ann", OfAcme)).Status);
        var wrong = await SignInAsync("acme/ann", OfBeta);
        Assert.Equal(HttpStatusCode.Unauthorized, wrong.Status);
        foreach (var name in new[] { "ann", "acme/bob", "initech/ann", "default/ann" })
            Assert.Equal(wrong, await SignInAsync(name, OfAcme));

        await It.RunAsync("user", "rm", "bob", "--tenant", "beta", "--yes");
        await TestConsole.ExpectStatusAsync(bob, "/t/beta/alarms", HttpStatusCode.Unauthorized);

        await console.LinkAsync("acme/ann"); // It stays unused.
        await TestConsole.ExpectStatusAsync(acme, "/t/acme/alarms", HttpStatusCode.OK);
        await It.RunAsync("tenant", "rm", "acme", "--yes");
        await TestConsole.ExpectStatusAsync(acme, "/session", HttpStatusCode.Unauthorized);
        await TestConsole.ExpectStatusAsync(beta, "/t/beta/alarms", HttpStatusCode.OK);
        var data = Path.Combine(home, "data");
        Assert.False(Directory.Exists(Path.Combine(data, "tenants", "acme")));
        var files = Directory.GetFiles(Path.Combine(data, "links")).Concat(["accounts.json", "sessions.json"]);
        var stored = string.Concat(files.Select(file => File.ReadAllText(Path.Combine(data, file))));
        Assert.DoesNotContain("acme/", stored, StringComparison.Ordinal);
        Assert.Contains("beta/ann", stored, StringComparison.Ordinal);

        async Task<(HttpStatusCode Status, string Text)> SignInAsync(string name, string password)
        {
            using var response = await console.NewBrowser().PostAsJsonAsync("/sign-in/password", new { name, password });
            return (response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_user_cannot_approve_her_own_proposal_on_the_other_console()
    {
        await It.ChangeAsync("tenant", "add", "acme");
        await It.ChangeAsync("domain", "add", "edge", "acme1", "--address", It.Address, "--tenant", "acme");
        await It.ChangeAsync("domain", "add", "console", "main");
        await It.ChangeAsync("domain", "add", "console", "own", "--tenant", "acme");
        await It.RunAsync("user", "set", "bob", "administrator", "--tenant", "acme", "--yes");
        await It.RunAsync("user", "set", "ann", "analyst", "--tenant", "acme", "--yes");
        var parse = CommandLine.Create().Parse("console --tenant acme");
        var deny = new CommandRequest(CommandVerb.Deny) { Addresses = [Address("192.0.2.7")], Length = TimeSpan.FromHours(1) };
        Assert.Empty(await OrderAsync("own", "ann", deny));
        await It.RunAsync("user", "set", "ann", "operator", "--tenant", "acme", "--yes");
        var listed = "";
        string[] list = ["command", "ls", "--tenant", "acme", "--json"];
        await Wait.UntilAsync(
            async () => (listed = await It.RunAsync(list)).Contains('{', StringComparison.Ordinal),
            () => "The proposal is not listed.");
        var approve = new CommandRequest(CommandVerb.Approve) { Commands = [CommandRecord.FromJson(listed.Trim())!.Id] };

        var errors = await OrderAsync("main", "acme/ann", approve);
        Assert.Contains("other than the proposer", string.Concat(errors), StringComparison.Ordinal);
        Assert.Empty(await OrderAsync("main", "acme/bob", approve));

        static AddressRange Address(string text) => AddressRange.Parse(text, out _)!.Value;

        async Task<IReadOnlyList<string>> OrderAsync(string console, string user, CommandRequest request)
        {
            using var session = OperatorAccess.OpenSession(parse, Path.Combine(It.Home, "clients", console))!;
            await session.CatchUpAsync(default);
            var key = session.ReadKey().Key;
            return await DecisionMaker.MakeAsync(
                session.Cores, session.Domain, DecisionKind.Commands, $"{console}/{user}", key, $"{request}", default);
        }
    }
}
