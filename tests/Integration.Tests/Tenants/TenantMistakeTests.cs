using Massif.Domain;
using Massif.Integration.Tests.BadDays;

namespace Massif.Integration.Tests.Tenants;

/// <summary>Commands say so when they do less for a tenant than their user may expect.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TenantMistakeTests : IAsyncLifetime
{
    private RestoreRig Rig { get; } = new(options => options with { Replicas = 1 });

    private LiveDomain It => Rig.It;

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await It.ChangeAsync("tenant", "add", "acme", "beta");
    }

    public async Task DisposeAsync() => await Rig.DisposeAsync();

    [Fact]
    public async Task A_shared_edge_names_a_tenant_that_it_does_not_serve_and_an_analyst_learns_that_it_cannot_erase()
    {
        await It.ChangeAsync("domain", "add", "edge", "hub", "--tenant", "acme", "--tenant", "default");
        var config = await File.ReadAllTextAsync(It.NodeFile("hub"));
        const string Input = "    - {name: foreign, protocol: tcp, address: \"127.0.0.1:6999\", tenant: beta}\n";
        config = config.Replace("\n  syslog:\n", $"\n  syslog:\n{Input}", StringComparison.Ordinal);
        await File.WriteAllTextAsync(It.NodeFile("hub"), config);
        AssertSays(0, "will not read the inputs of the tenant beta", await InProcess.RunAsync("check-config", It.NodeFile("hub")));
        AssertSays(2, "edge1 does not serve the tenant", await It.TryAsync("agent", "invite", "--edge", "edge1", "--tenant", "acme"));
        AssertSays(0, "The provider manages the agents of shared edges", await It.TryAsync("agent", "ls", "--tenant", "acme"));

        await It.ChangeAsync("domain", "add", "operator", "ann", "--tenant", "acme");
        Assert.Equal(OperatorRole.Analyst, It.Description.AllOperators().Single(one => one.Id == "ann").Role);
        AssertSays(1, "requires the role admin", await RunAsAsync("ann", "erase", "user.name:jdoe", "--reason", "asked", "--yes"));
        AssertSays(0, "There are no erasures", await It.TryAsync("erase", "status", "--tenant", "all"));

        var longer = await It.TryAsync("retention", "set", "365d", "--channel", "events", "--tenant", "acme", "--dry-run");
        AssertSays(0, "earlier events of acme/events share files that are kept 30 days", longer);
    }

    [Fact]
    public async Task A_hold_names_its_tenant_and_a_later_administrator_learns_that_the_signature_does_not_lift_it()
    {
        await It.ChangeAsync("domain", "add", "operator", "bob", "--role", "admin");
        AssertSays(0, "covers only the tenant default", await It.TryAsync("hold", "add", "case", "--since", "1d"));
        await It.ChangeAsync("domain", "add", "operator", "carl", "--role", "admin");
        await File.WriteAllTextAsync(It.At("new.yaml"), DomainText.Of(It.Description) + "approvals:\n  domain: {admins: 2}\n");
        await It.ChangeAsync("domain", "apply", It.At("new.yaml"));

        AssertSays(6, ".proposal", await It.TryAsync("hold", "lift", "case", "--yes"));
        var proposal = Directory.GetFiles(Path.Combine(It.Home, "proposals")).Single();
        AssertSays(0, "but the hold needs two signatures", await RunAsAsync("carl", "proposal", "sign", proposal, "--yes"));
        AssertSays(0, "It has enough signatures", await RunAsAsync("bob", "proposal", "sign", proposal, "--yes"));
        await It.RunAsync("proposal", "submit", proposal);
    }

    private static void AssertSays(int code, string text, (int Code, string Output, string Error) run) => Assert.True(
        run.Code == code && (run.Output + run.Error).Contains(text, StringComparison.Ordinal), $"{run.Code}: {run.Output}{run.Error}");

    private Task<(int Code, string Output, string Error)> RunAsAsync(string id, params string[] arguments) =>
        InProcess.RunAsync([.. arguments, "--domain", Path.Combine(It.Home, "clients", id)]);
}
