using System.Net;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Tests;

public sealed class ConsoleAuditTests
{
    [Fact]
    public async Task Failed_sign_ins_beyond_the_limit_are_counted_and_records_survive_a_restart()
    {
        await using var team = await TestTeam.StartAsync();
        using (await team.SignInAsync("bob", PersonRole.Viewer)) { }
        team.Order.IsBusy = true;
        using var stranger = team.NewBrowser();
        for (var i = 0; i < ConsoleAudit.FailuresMax + 7; i++)
        {
            using var response = await stranger.PostAsJsonAsync("/join/password", new { key = "guess", password = TestTeam.Password });
            Assert.Equal(HttpStatusCode.Gone, response.StatusCode);
        }

        await team.RestartAsync();
        team.Order.IsBusy = false;
        await team.RestartAsync();
        await Wait.UntilAsync(() => team.Order.Audit.Count >= ConsoleAudit.FailuresMax + 2);
        Assert.Equal(
            ["omitted 1", "sign_in 1", $"sign_in_failed {ConsoleAudit.FailuresMax}"],
            team.Order.Audit.CountBy(record => record.Action).Select(one => $"{one.Key} {one.Value}").Order(StringComparer.Ordinal));
        Assert.Equal(7, team.Order.Audit.Single(record => record.Action == AuditAction.Omitted).Counts![AuditAction.SignInFailed]);
    }

    [Fact]
    public async Task Only_an_administrator_sees_audit_entries()
    {
        await using var team = await TestTeam.StartAsync();
        using var client = new VotingClient(team.Replicas.Options);
        bool MayReadAudit(KeyOwner owner) => new UserLedger(new(client, null, owner), owner).MayReadAudit;
        Assert.True(MayReadAudit(new(team.Key with { Id = "operator", Key = team.OperatorKey })));
        Assert.False(MayReadAudit(new(team.Key)));
    }
}
