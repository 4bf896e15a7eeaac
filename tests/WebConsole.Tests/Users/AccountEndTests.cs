using System.Net;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tests;

/// <summary>Links, passwords and sessions belong to one account and its creator, not to a name.</summary>
public sealed class AccountEndTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_name_that_is_added_again_has_no_old_password_session_or_link(bool isStopped)
    {
        await using var team = await TestTeam.StartAsync();
        using var browser = await team.SignInAsync("otto", PersonRole.Operator);
        var key = TestTeam.KeyOf(await team.AddAsync("bob", PersonRole.Viewer));
        await ChangeAsync(team, isStopped, ("otto", null), ("bob", null), ("otto", PersonRole.Administrator), ("bob", PersonRole.Viewer));
        if (isStopped) Assert.Equal(HttpStatusCode.Unauthorized, await SessionAsync(browser));
        Assert.NotEqual(HttpStatusCode.NoContent, await SignInAsync(team, "otto"));
        Assert.Equal(HttpStatusCode.Unauthorized, await SessionAsync(browser));
        Assert.Contains("is no longer valid", await browser.GetStringAsync($"/join?key={key}"), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Gone, await JoinAsync(team, key));
        Assert.Empty(new AccountStore(team.Files).All);

        Assert.Equal(HttpStatusCode.NoContent, await JoinAsync(team, TestTeam.KeyOf(TeamLinks.Make(team.Files, "otto").Link!)));
        Assert.Equal(HttpStatusCode.NoContent, await SignInAsync(team, "otto"));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData(PersonRole.Operator, false)]
    [InlineData(PersonRole.Operator, true)]
    public async Task A_link_ends_when_its_creator_loses_the_role_even_for_a_moment(PersonRole? role, bool isStopped)
    {
        await using var team = await TestTeam.StartAsync();
        foreach (var name in new[] { "ada", "bob", "ann", "eve" }) await team.AddAsync(name, PersonRole.Administrator);
        var links = team.Console.Services.GetRequiredService<AccountLinks>();
        var (ofBob, ofAda) = (links.Create("ann", "bob"), links.Create("eve", "ada"));
        await ChangeAsync(team, isStopped, ("bob", role), ("bob", PersonRole.Administrator));
        Assert.Equal((HttpStatusCode.Gone, HttpStatusCode.NoContent), (await JoinAsync(team, ofBob), await JoinAsync(team, ofAda)));
    }

    [Fact]
    public async Task Accounts_outlast_the_upgrade_until_their_user_is_removed()
    {
        await using var team = await TestTeam.StartAsync(level: FeatureLevels.Level4);
        using var browser = await team.SignInAsync("otto", PersonRole.Operator);
        await team.UpgradeAsync();
        team.SetRole("otto", PersonRole.Administrator);
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.OK), (await SignInAsync(team, "otto"), await SessionAsync(browser)));
        await ChangeAsync(team, isStopped: true, ("otto", null), ("otto", PersonRole.Administrator));
        Assert.NotEqual(HttpStatusCode.NoContent, await SignInAsync(team, "otto"));
    }

    [Fact]
    public async Task At_level_4_a_link_ends_when_the_console_sees_the_removal()
    {
        await using var team = await TestTeam.StartAsync(level: FeatureLevels.Level4);
        await team.AddAsync("ada", PersonRole.Administrator);
        var key = TestTeam.KeyOf(await team.AddAsync("bob", PersonRole.Viewer));
        team.SetRole("bob", null);
        await team.Console.Services.GetRequiredService<PeopleWatch>().AskAsync(default);
        team.SetRole("bob", PersonRole.Administrator);
        Assert.Equal(HttpStatusCode.Gone, await JoinAsync(team, key));
    }

    [Fact]
    public async Task A_removal_names_the_tokens_that_end()
    {
        await using var team = await TestTeam.StartAsync();
        foreach (var name in new[] { "ada", "bob" }) await team.AddAsync(name, PersonRole.Administrator);
        team.Decide(DecisionKind.Tokens, $"{new TokenEdit("grafana", new("grafana", TokenApi.HashOf("a"), []))}");
        var invite = new FleetEdit(Invite: new(new('a', 64), "edge1", "web", 1, DateTimeOffset.UtcNow.AddDays(1)));
        Assert.Null(team.Order.Force(new(DecisionKind.Fleet, 1, "console1/bob", DateTimeOffset.UtcNow, $"{invite}", default)));
        using var client = new VotingClient(team.Replicas.Options);
        var key = new SigningKey(team.Key.Domain, "operator", team.OperatorKey);
        var context = new ConsoleContext(client, key, new KeyOwner(key));

        Assert.Equal(
            ["The query token grafana, created by operator, ends with that access."],
            await TokenCreators.DescribeEndingAsync(context, team.Replicas.Domain.With(key.Domain.Operators[1]), default));
        Assert.Equal(
            ["user bob removed.", "The agent token aaaaaaaaaaaa, created by console1/bob, ends with that access."],
            (await UserOperations.ChangeAsync(context, users => users.Without("bob"), default)).Lines);
    }

    // The console runs no query between the changes, because each waits for the order, or the console is stopped.
    private static Task ChangeAsync(TestTeam team, bool isStopped, params (string Name, PersonRole? Role)[] changes)
    {
        void Apply()
        {
            foreach (var (name, role) in changes) team.SetRole(name, role);
        }

        if (isStopped) return team.RestartAsync(whileStopped: Apply);
        return team.Order.Query(_ =>
        {
            Apply();
            return Task.CompletedTask;
        });
    }

    private static async Task<HttpStatusCode> SessionAsync(HttpClient browser)
    {
        using var response = await browser.GetAsync("/session");
        return response.StatusCode;
    }

    private static Task<HttpStatusCode> SignInAsync(TestTeam team, string name) =>
        PostAsync(team, "/sign-in/password", new { name, password = TestTeam.Password });

    private static Task<HttpStatusCode> JoinAsync(TestTeam team, string key) =>
        PostAsync(team, "/join/password", new { key, password = TestTeam.Password });

    private static async Task<HttpStatusCode> PostAsync(TestTeam team, string path, object body)
    {
        using var browser = team.NewBrowser();
        using var response = await browser.PostAsJsonAsync(path, body);
        return response.StatusCode;
    }
}
