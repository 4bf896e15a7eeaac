using System.Text.Json;
using Massif.Domain;

namespace Massif.Cli.Tests.Tenants;

/// <summary>The daily work of a tenant's operator, and of the provider across tenants.</summary>
[Collection(MarkedDomain.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class TenantCommandTests(MarkedDomain domain)
{
    [Theory]
    [InlineData("status", "acme-edge")]
    [InlineData("status --json", "acme-edge")]
    [InlineData("check", "acme-edge")]
    [InlineData("path ls", "acme-edge")]
    [InlineData("tail --from beginning --count 1 --where failed", "acme-mark-event")]
    [InlineData("alarm ls", MarkedDomain.Attacker)]
    [InlineData("incident ls", MarkedDomain.Attacker)]
    [InlineData("history", "acme-mark-user")]
    [InlineData("user ls", "acme-mark-user")]
    [InlineData("token ls", "acme-mark-token")]
    [InlineData("intel ls", "acme-mark-list")]
    [InlineData("table ls", "acme-mark-table")]
    [InlineData("asset ls", "acme-mark-asset")]
    [InlineData("scan ls", "acme-mark-scan")]
    [InlineData("dashboard ls", "board")]
    [InlineData("ledger status", "core4")]
    public async Task A_command_shows_the_tenant_to_its_key_and_to_the_provider(string command, string expected)
    {
        var words = command.Split(' ');
        var runs = new[] { (domain.Acme, words), (domain.Provider, [.. words, "--tenant", "acme"]) };
        await Task.WhenAll(runs.Select(async run =>
        {
            var text = "";
            await Wait.UntilAsync(
                async () => (text = (await domain.TryAsync(run.Item1, run.Item2)).Text).Contains(expected, StringComparison.Ordinal),
                () => $"massif {string.Join(' ', run.Item2)} prints: {text}");
            AssertOwn(text);
        }));
    }

    [Fact]
    public async Task A_tenant_is_healthy_and_its_key_can_leave_it_by_no_option()
    {
        await Wait.UntilAsync(async () => (await domain.TryAsync(domain.Acme, "status")).Code == 0, () => "The status stays bad.");
        var (other, unknown) = (await RunAsync("globex"), await RunAsync("initech"));
        Assert.Equal((1, other.Text), unknown);
        Assert.Contains("needs a key of the provider", (await domain.TryAsync(domain.Acme, "ledger", "ls")).Text, StringComparison.Ordinal);
        AssertOwn(await domain.RunAsync(domain.Acme, "alarm", "ls", "--tenant", "all"));

        Task<(int Code, string Text)> RunAsync(string tenant) => domain.TryAsync(domain.Acme, "alarm", "ls", "--tenant", tenant);
    }

    [Fact]
    public async Task The_provider_works_one_queue_and_acts_on_its_IDs()
    {
        foreach (var noun in new[] { "alarm", "incident" })
        {
            var lines = (await domain.RunAsync(domain.Provider, noun, "ls", "--tenant", "all", "--json")).Split('\n');
            var rows = lines.Where(line => line.StartsWith('{')).Select(line => JsonElement.Parse(line))
                .Select(row => (row.GetProperty("tenant").GetString(), row.GetProperty("id").GetString())).ToList();
            Assert.All(domain.All, tenant => Assert.Contains((tenant.Name, tenant.Alarm), rows));
            var table = await domain.RunAsync(domain.Provider, noun, "ls", "--tenant", "all");
            Assert.Contains($" globex/{domain.Globex.Alarm}", table, StringComparison.Ordinal);
        }

        await domain.RunAsync(domain.Provider, "incident", "ack", $"globex/{domain.Globex.Alarm[..8]}");
        await domain.Live.PrintsAsync("acknowledged", "alarm", "show", $"globex/{domain.Globex.Alarm}");
        var (code, text) = await domain.TryAsync(domain.Provider, "alarm", "ack", $"acme/{domain.Acme.Alarm}", "--tenant", "globex");
        Assert.Equal((2, "A command acts in one tenant, and this one names acme and globex.\n"), (code, text));
    }

    [Fact]
    public async Task A_tenant_proves_its_event_its_alarm_and_a_whole_incident()
    {
        var (acme, policy, file) = (domain.Acme, domain.Live.At("acme.policy"), domain.Live.At("acme.proof"));
        await domain.RunAsync(acme, "ledger", "policy", "--out", policy);
        string[][] commands =
        [
            ["ledger", "prove", acme.Event, "--form", "statement"], ["ledger", "prove", acme.Event, "--form", "batch"],
            ["ledger", "prove", acme.Alarm], ["ledger", "prove", $"acme/{acme.Alarm}"], ["incident", "report", acme.Alarm],
            ["report", "audit"],
        ];
        foreach (var command in commands)
        {
            File.Delete(file);
            await domain.RunAsync(acme, [.. command, "--out", file]);
            var (code, output, error) = await InProcess.RunAsync("verify", file, "--policy", policy);
            Assert.True(code == 0 && output.Contains("tenant       acme", StringComparison.Ordinal), output + error);
            AssertOwn(output);
        }

        var figures = (await InProcess.RunAsync("verify", file, "--domain", domain.HomeOf(acme.Admin), "--json")).Output;
        Assert.Contains(acme.Alarm, figures, StringComparison.Ordinal);
        AssertOwn(figures);
    }

    [Fact]
    public async Task A_key_that_has_missed_epochs_catches_up_without_learning_of_other_tenants()
    {
        var (current, home) = (domain.Live.Description, CopyHomeOf(domain.Acme.Admin));
        var description = Path.Combine(home, "domain.yaml");
        var text = await File.ReadAllTextAsync(description);
        AssertOwn(text);
        await File.WriteAllTextAsync(
            description, text.Replace($"epoch: {current.Epoch} ", $"epoch: {current.Epoch - 1} ", StringComparison.Ordinal));

        var (_, output, error) = await InProcess.RunAsync("domain", "show", "--domain", home);
        Assert.True(output.Contains($"epoch {current.Epoch}:", StringComparison.Ordinal), output + error);
        Assert.Equal(text, await File.ReadAllTextAsync(description));
        Assert.Contains(NextDomain.Failures(current, DomainDescription.Parse(text).Domain!), error => error.Key == "copy_for");
    }

    [Theory]
    [InlineData("alarm")]
    [InlineData("incident")]
    public async Task The_queue_fails_if_one_tenant_cannot_be_read(string noun)
    {
        var (current, home) = (domain.Live.Description, CopyHomeOf(domain.Provider.Admin));
        var withUnknown = DomainText.Of(DomainEdit.WithTenants(current, [.. current.Tenants, new(3, "initech")]));
        await File.WriteAllTextAsync(Path.Combine(home, "domain.yaml"), withUnknown);
        var (code, output, error) = await InProcess.RunAsync([noun, "ls", "--tenant", "all", "--domain", home, .. InProcess.Patient]);
        Assert.Equal(1, code);
        Assert.Contains(domain.Acme.Alarm, output, StringComparison.Ordinal);
        Assert.Contains("initech", error.TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
    }

    private string CopyHomeOf(string id)
    {
        var home = Directory.CreateDirectory(domain.Live.At($"copy-{Guid.NewGuid():N}")).FullName;
        foreach (var file in Directory.GetFiles(domain.HomeOf(id))) File.Copy(file, Path.Combine(home, Path.GetFileName(file)));
        return home;
    }

    private void AssertOwn(string text) =>
        Assert.All(domain.Foreign, word => Assert.False(text.Contains(word, StringComparison.Ordinal), $"{word} is in: {text}"));
}
