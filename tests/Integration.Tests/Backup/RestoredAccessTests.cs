using System.Text.Json;
using Massif.Backup;
using Massif.Integration.Tests.BadDays;
using Massif.Integration.Tests.Erasures;

namespace Massif.Integration.Tests.Backup;

/// <summary>What a backup without any option brings back, and what it does not.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RestoredAccessTests
{
    [Fact]
    public async Task A_restore_has_the_evidence_repeats_the_revocations_and_tells_the_tenant_of_the_rest()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.EditAsync("tenant", "add", "acme");
        await it.EditAsync("domain", "add", "operator", "ann", "--role", "admin", "--tenant", "acme", "--yes");
        await it.EditAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes");
        await rig.KeepAlarmAsync();
        foreach (var user in new[] { "stays", "leaver", "demoted" }) await it.InAcmeAsync("user", "set", user, "analyst", "--yes");
        foreach (var token in new[] { "seen", "unseen" }) await it.InAcmeAsync("token", "create", token);
        await it.RunAsync("user", "group", "set", "soc", "analyst", "--yes");
        await it.RunAsync("topic", "client", "add", "plc");
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();

        var shares = await File.ReadAllTextAsync(rig.FileOf(rig.Manifest.PartsOf(Part.Shares).Single()));
        Assert.StartsWith("age-encryption", shares, StringComparison.Ordinal);
        var ofBob = await AsAsync("bob", "domain", "restore", rig.Backup, "--verify");
        Assert.True(ofBob.Code == 1 && ofBob.Text.Contains("Only the administrator operator", StringComparison.Ordinal), ofBob.Text);

        // The provider's next decision in the tenant records this one too.
        Assert.Equal(0, (await AsAsync("ann", "token", "revoke", "seen", "--yes")).Code);
        await it.InAcmeAsync("user", "rm", "leaver", "--yes");
        await it.InAcmeAsync("user", "set", "demoted", "viewer", "--yes");
        await it.InAcmeAsync("user", "set", "stays", "operator", "--yes");
        await it.RunAsync("user", "group", "rm", "soc", "--yes");
        await it.RunAsync("topic", "client", "rm", "plc");
        Assert.Equal(0, (await AsAsync("ann", "token", "revoke", "unseen", "--yes")).Code);

        await rig.LoseAsync(rig.Nodes);
        var output = await it.RunAsync("domain", "restore", rig.Backup, "--yes");
        it.ReadDescription();
        Assert.Contains("Restored 1 kept record.", output, StringComparison.Ordinal);
        Assert.Contains("Tenant acme: query token unseen", output, StringComparison.Ordinal);
        Assert.Contains("Tenant acme: operator ann", output, StringComparison.Ordinal);
        var users = (await it.Client.In("acme").GetPeopleAsync(default))!.People;
        Assert.Equal(["stays Analyst", "demoted Viewer"], users.Select(user => $"{user.Name} {user.Role}"));
        Assert.Equal("unseen", JsonElement.Parse(await it.InAcmeAsync("token", "ls", "--json")).GetProperty("name").GetString());
        Assert.Empty((await it.Client.QueryAsync(Contracts.GroupApi.Get, Contracts.Empty.Value, default))!.Groups);
        Assert.Empty((await it.Client.GetTopicsAsync(default))!.Clients);

        var notice = FormattableString.Invariant($"lost any decisions made after {rig.Manifest.Attestation.Time.UtcDateTime:s}Z");
        Assert.Contains(notice, (await AsAsync("ann", "history")).Text, StringComparison.Ordinal);
        Assert.Contains(notice, (await AsAsync("ann", "check")).Text, StringComparison.Ordinal);

        async Task<(int Code, string Text)> AsAsync(string id, params string[] arguments)
        {
            var (code, printed, error) = await InProcess.RunAsync([.. arguments, "--domain", Path.Combine(it.Home, "clients", id)]);
            return (code, printed + error);
        }
    }
}
