using System.Net;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.WebConsole.Tests;

/// <summary>Whom a person at an OpenID provider is connected to, with requests made by hand.</summary>
public sealed class OpenIdTests : IAsyncLifetime
{
    private TestProvider _provider = null!;
    private TestTeam _team = null!;

    public async Task InitializeAsync()
    {
        _provider = await TestProvider.StartAsync();
        _team = await TestTeam.StartAsync(_provider.ForConsole);
    }

    public async Task DisposeAsync()
    {
        await _team.DisposeAsync();
        await _provider.DisposeAsync();
    }

    [Fact]
    public async Task The_same_subject_of_another_provider_is_somebody_else()
    {
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Viewer));
        Assert.Contains("url=/\"", await GoAsync($"/sign-in/openid?key={key}"), StringComparison.Ordinal);
        Assert.Contains("url=/\"", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);

        await using var other = await TestProvider.StartAsync();
        await _team.RestartAsync(other.ForConsole);
        Assert.Contains("note=openid-unknown", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 401, 0)]
    [InlineData(true, 401, 1)]
    [InlineData(true, 400, 1)]
    public async Task The_secret_is_sent_with_the_method_that_the_provider_enforces(bool requiresBasic, int status, int rejected)
    {
        (_provider.RequiresBasic, _provider.RejectionStatus) = (requiresBasic, status);
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Viewer));
        Assert.Contains("url=/\"", await GoAsync($"/sign-in/openid?key={key}"), StringComparison.Ordinal);
        Assert.Contains("url=/\"", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);
        Assert.Equal(rejected, _provider.Rejected);

        _provider.RequiresBasic = !requiresBasic;
        Assert.Contains("url=/\"", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Connecting_needs_the_token_of_the_account_page()
    {
        using var alice = await _team.SignInAsync("alice", PersonRole.Viewer);
        using var form = new FormUrlEncodedContent([]);
        using var answer = await alice.PostAsync("/account/openid", form);
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Null(new AccountStore(_team.Files).Find("alice")!.OpenId);
    }

    /// <summary>A provider may let everybody in who uses the browser of a person that signed in there in the morning.</summary>
    [Fact]
    public async Task Who_signs_in_again_shows_the_provider_too_who_it_is()
    {
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Viewer));
        using var browser = _team.NewBrowser();
        await GoAsync($"/sign-in/openid?key={key}", browser);
        Assert.Equal(HttpStatusCode.OK, await AskForPasskeyAsync(browser)); // The link has shown it.
        await GoAsync("/sign-in/openid", browser);
        Assert.Equal(HttpStatusCode.Forbidden, await AskForPasskeyAsync(browser));
        await GoAsync("/sign-in/openid?again=true", browser);
        Assert.Equal(HttpStatusCode.OK, await AskForPasskeyAsync(browser));
        _provider.SignedIn = null;
        await GoAsync("/sign-in/openid?again=true", browser);
        Assert.Equal(HttpStatusCode.Forbidden, await AskForPasskeyAsync(browser));
    }

    [Theory]
    [InlineData("/soc/Tier 1", false, true)]
    [InlineData("0f5e0a52-7c1d-4f0b-9a55-3d2f6b1c8e77", false, false)]
    [InlineData("Sécurité, \"équipe\"", true, true)]
    public async Task A_group_admits_until_it_is_left_or_loses_its_role(string group, bool isThin, bool isList)
    {
        await UseGroupAsync(group);
        object member = isList ? new List<string> { "Everyone", group } : group;
        (_provider.IsThin, _provider.Claims["groups"], _provider.Claims["preferred_username"]) = (isThin, member, "Ann@Example.org");
        using var browser = _team.NewBrowser();
        await GoAsync("/sign-in/openid", browser);
        Assert.Equal("signed in\n", await GoAsync("/session", browser));
        Assert.Equal("console1/ann@example.org", _team.Order.History[^1].Operator);

        _provider.Claims["groups"] = group.ToUpperInvariant();
        Assert.Contains("note=openid-no-group", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);
        Assert.Equal("Please sign in.\n", await GoAsync("/session", browser));

        _provider.Claims["groups"] = member;
        Assert.Contains("url=/\"", await GoAsync("/sign-in/openid", browser), StringComparison.Ordinal);
        _team.Decide(DecisionKind.Groups, $"{new GroupEdit(group)}");
        await Wait.UntilAsync(async () => await IsSignedOutAsync(browser), () => "ann is still signed in");
    }

    [Fact]
    public async Task A_name_from_the_provider_takes_over_nobody()
    {
        await UseGroupAsync("soc");
        (_provider.Claims["groups"], _provider.Claims["preferred_username"]) = ("soc", "bob");
        using var browser = _team.NewBrowser();
        await GoAsync("/sign-in/openid", browser);
        _provider.Subject = "another";
        await GoAsync("/sign-in/openid");
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Administrator));
        await Wait.UntilAsync(async () => await IsSignedOutAsync(browser), () => "the member has become the listed bob");
        _provider.Subject = "4711";
        await GoAsync("/sign-in/openid");
        var names = new AccountStore(_team.Files).All.Select(one => one.Name);
        Assert.Matches("^bob-[0-9a-f]{6} bob-[0-9a-f]{6}$", string.Join(' ', names));

        await GoAsync($"/sign-in/openid?key={key}");
        Assert.Equal([true, false], new AccountStore(_team.Files).All.Select(one => one.IsFromGroups));
    }

    [Fact]
    public async Task The_cores_serve_a_member_only_through_her_console()
    {
        _team.Decide(DecisionKind.Groups, $"{new GroupEdit("soc", PersonRole.Viewer)}");
        Assert.Null(_team.Order.Force(new(DecisionKind.Membership, 1, "console1/ann", DateTimeOffset.UtcNow, "[\"soc\"]", default)));
        var replicas = _team.Replicas;
        replicas.Trust = new(_team.Key.Domain, replicas.Domain.Authority);
        for (var core = 0; core < 4; core++)
        {
            await replicas.StopAsync(core);
            await replicas.RestartAsync(core);
        }

        using var console = new Client.VotingClient(
            replicas.Options with { Certificate = replicas.Domain.Certificate("console", "console1") });
        using var other = new Client.VotingClient(replicas.Options);
        Assert.NotNull(await console.For("ann").GetPeopleAsync(default));
        Assert.Null(await other.For("ann").GetPeopleAsync(default));
    }

    [Fact]
    public async Task Omitted_groups_are_explained()
    {
        await UseGroupAsync("soc");
        _provider.Claims["_claim_names"] = new Dictionary<string, object> { ["groups"] = "src1" };
        Assert.Contains("note=openid-overage", await GoAsync("/sign-in/openid"), StringComparison.Ordinal);
        Assert.Empty(new AccountStore(_team.Files).All);
    }

    private static async Task<bool> IsSignedOutAsync(HttpClient browser)
    {
        using var answer = await browser.GetAsync("/sign-in"); // The end of a session would abort a request for another page.
        return answer.StatusCode == HttpStatusCode.OK;
    }

    private Task UseGroupAsync(string group)
    {
        _team.Decide(DecisionKind.Groups, $"{new GroupEdit(group, PersonRole.Analyst)}");
        return _team.RestartAsync(_provider.ForConsole with { GroupsClaim = "groups" });
    }

    private static async Task<HttpStatusCode> AskForPasskeyAsync(HttpClient browser)
    {
        using var answer = await browser.PostAsJsonAsync("/passkeys/ask", new { });
        return answer.StatusCode;
    }

    private async Task<string> GoAsync(string path)
    {
        using var browser = _team.NewBrowser();
        return await GoAsync(path, browser);
    }

    /// <summary>Follows all redirects, and returns the page at their end.</summary>
    private static async Task<string> GoAsync(string path, HttpClient browser)
    {
        for (var next = new Uri(browser.BaseAddress!, path); ;)
        {
            using var answer = await browser.GetAsync(next);
            if (answer.Headers.Location is not { } location) return await answer.Content.ReadAsStringAsync();
            next = new(next, location);
        }
    }
}
