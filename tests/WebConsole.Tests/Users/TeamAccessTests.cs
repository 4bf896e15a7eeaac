using System.Net;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.Tests;

/// <summary>Who gets an answer from a console for a team, and what people can do with requests made by hand.</summary>
public sealed class TeamAccessTests : IAsyncLifetime
{
    private TestTeam _team = null!;

    public async Task InitializeAsync() => _team = await TestTeam.StartAsync();

    public async Task DisposeAsync() => await _team.DisposeAsync();

    [Fact]
    public async Task The_first_link_makes_one_administrator_and_works_once()
    {
        var greeting = await _team.Console.GreetAsync(default);
        var key = TestTeam.KeyOf(new(greeting!.Split('\n')[^1]));
        using var browser = _team.NewBrowser();
        Assert.Contains("Create the first administrator", await browser.GetStringAsync($"/join?key={key}"), StringComparison.Ordinal);
        await RefusedAsync(HttpStatusCode.BadRequest, browser, "/join/password", new { key, name = "alice", password = "too short" });

        await TakenAsync(browser, "/join/password", new { key, name = "alice", password = TestTeam.Password });
        Assert.Equal("signed in\n", await browser.GetStringAsync("/session"));
        Assert.Equal("alice is an administrator", Assert.Single(Assert.Single(_team.Order.History).Changes));
        Assert.Null(await _team.Console.GreetAsync(default));

        using var second = _team.NewBrowser();
        await RefusedAsync(HttpStatusCode.Gone, second, "/join/password", new { key, name = "mallory", password = TestTeam.Password });
        Assert.Contains("is no longer valid", await second.GetStringAsync($"/join?key={key}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_many_who_use_a_link_at_once_one_gets_in()
    {
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Viewer));
        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(async _ =>
        {
            using var browser = _team.NewBrowser();
            using var answer = await browser.PostAsJsonAsync("/join/password", new { key, password = TestTeam.Password });
            return answer.StatusCode;
        }));
        Assert.Single(answers, HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task A_new_link_ends_every_earlier_way_in()
    {
        using var before = await _team.SignInAsync("bob", PersonRole.Viewer);
        var key = TestTeam.KeyOf(TeamLinks.Make(_team.Files, "bob").Link!);
        using var after = _team.NewBrowser();
        await TakenAsync(after, "/join/password", new { key, password = "another good password" });
        await SignedOutAsync(before);
        await RefusedAsync(HttpStatusCode.Unauthorized, before, "/sign-in/password", new { name = "bob", password = TestTeam.Password });
        await TakenAsync(before, "/sign-in/password", new { name = " BOB ", password = "another good password" });
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/export")]
    [InlineData("/session")]
    [InlineData("/users")]
    [InlineData("/_blazor")]
    public async Task Without_a_session_there_is_only_the_way_in(string path)
    {
        using var browser = _team.NewBrowser();
        browser.DefaultRequestHeaders.Add("Cookie", $"massif-console-{_team.Console.Address.Port}=00");
        await SignedOutAsync(browser, path);
        using var page = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Accept", "text/html" } } };
        using var answer = await browser.SendAsync(page);
        Assert.Equal($"/sign-in?next={Uri.EscapeDataString(path)}", answer.Headers.Location?.ToString());
    }

    [Theory]
    [InlineData("Origin", "http://example.org")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    public async Task A_page_of_somebody_else_cannot_sign_a_browser_in(string header, string value)
    {
        using var browser = await _team.SignInAsync("bob", PersonRole.Viewer);
        browser.DefaultRequestHeaders.Add(header, value);
        await RefusedAsync(HttpStatusCode.Forbidden, browser, "/sign-in/password", new { name = "bob", password = TestTeam.Password });
        await RefusedAsync(HttpStatusCode.Forbidden, browser, "/passkeys/ask", new { });
    }

    [Fact]
    public async Task Wrong_passwords_are_limited_and_then_the_right_one_does_not_help()
    {
        using var browser = await _team.SignInAsync("bob", PersonRole.Viewer);
        for (var i = 0; i < WrongPasswords.AccountMax; i++)
            await RefusedAsync(HttpStatusCode.Unauthorized, browser, "/sign-in/password", new { name = "bob", password = $"wrong {i}" });
        var right = new { name = "bob", password = TestTeam.Password };
        await RefusedAsync(HttpStatusCode.TooManyRequests, browser, "/sign-in/password", right);

        var key = TestTeam.KeyOf(TeamLinks.Make(_team.Files, "bob").Link!);
        await TakenAsync(browser, "/join/password", new { key, password = TestTeam.Password });
        await TakenAsync(browser, "/sign-in/password", right); // The link has lifted the lock.
    }

    [Fact]
    public async Task A_session_outlives_the_console_and_its_secret_is_in_no_file()
    {
        using var browser = _team.NewBrowser();
        var key = TestTeam.KeyOf(await _team.AddAsync("bob", PersonRole.Viewer));
        using var answer = await browser.PostAsJsonAsync("/join/password", new { key, password = TestTeam.Password });
        var cookie = Assert.Single(answer.Headers.GetValues("Set-Cookie"));
        Assert.EndsWith("; path=/; samesite=strict; httponly", cookie, StringComparison.Ordinal);

        await _team.RestartAsync();
        Assert.Equal("signed in\n", await browser.GetStringAsync("/session"));
        var secrets = new[] { key, TestTeam.Password, cookie.Split('=', ';')[1] };
        foreach (var file in Directory.EnumerateFiles(_team.Files, "*", SearchOption.AllDirectories))
        {
            var text = file + await File.ReadAllTextAsync(file);
            Assert.DoesNotContain(secrets, secret => text.Contains(secret, StringComparison.Ordinal));
            if (!OperatingSystem.IsWindows()) Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }
    }

    [Fact]
    public async Task A_browser_that_was_left_open_adds_no_passkey()
    {
        using var browser = await _team.SignInAsync("bob", PersonRole.Viewer);
        using (var answer = await browser.PostAsJsonAsync("/passkeys/ask", new { })) Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        _team.Clock.By = Sessions.Fresh;
        await RefusedAsync(HttpStatusCode.Forbidden, browser, "/passkeys/ask", new { });
        Assert.Equal("signed in\n", await browser.GetStringAsync("/session"));
        await TakenAsync(browser, "/sign-in/password", new { name = "bob", password = TestTeam.Password });
        using (var answer = await browser.PostAsJsonAsync("/passkeys/ask", new { })) Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task Who_loses_the_role_is_signed_out_and_cannot_come_back()
    {
        using var browser = await _team.SignInAsync("bob", PersonRole.Operator);
        _team.Decide(DecisionKind.People, PeopleList.Parse("people", _team.Order.People, new())!.Without("bob"));
        await Wait.UntilAsync(async () => !await IsSignedInAsync(browser), () => "bob is still signed in");
        await _team.Console.Services.GetRequiredService<PeopleWatch>().AskAsync(default); // The account ends just after the session.
        await RefusedAsync(HttpStatusCode.Unauthorized, browser, "/sign-in/password", new { name = "bob", password = TestTeam.Password });
    }

    [Fact]
    public async Task Replacing_an_indicator_list_in_the_console_returns_its_warnings()
    {
        await _team.AddAsync("ann", PersonRole.Analyst);
        using var client = new VotingClient(_team.Replicas.Options);
        var context = new ConsoleContext(client, _team.Key, new TestUser("ann", isLetThrough: true));
        var set = IndicatorFile.Read("198.51.100.7\n"u8.ToArray(), DateTimeOffset.UtcNow).Set;
        var withoutLists = RuleFiles.RuleFile.Parse("rules", ShippedRules.FirstRelease, new());
        Task<IntelUpdate> ReplaceAsync(DateTimeOffset? expires, Cep.RuleSet? rules) =>
            IntelOperations.ReplaceAsync(context, new("bad", set, expires, MayReplace: true), () => Task.FromResult(rules), default);

        var added = await ReplaceAsync(DateTimeOffset.UtcNow.AddDays(1), null);
        Assert.Equal((1, 0), (added.Added, added.Warnings.Count));
        Assert.Equal(2, (await ReplaceAsync(null, withoutLists)).Warnings.Count); // The expiry is gone, and no rule uses the list.
    }

    [Fact]
    public async Task A_viewer_can_decide_nothing_not_even_if_the_console_lets_him()
    {
        const string outputs = "outputs:\n  - name: archive\n    gateway: gateway1\n    to:\n      kind: file\n      path: x\n";
        _team.Decide(DecisionKind.Outputs, outputs);
        await _team.AddAsync("victor", PersonRole.Viewer);
        await _team.AddAsync("olga", PersonRole.Operator);
        using var client = new VotingClient(_team.Replicas.Options);
        Task<string?> PauseAsync(CurrentUser user) => new ConsoleContext(client, _team.Key, user).TryAsync(context =>
            OutputOperations.ChangeAsync(context, list => OutputOperations.Pause(list, list.Outputs[0]), default));

        var refusal = await PauseAsync(new TestUser("victor", isLetThrough: false));
        Assert.Equal("Your role does not allow this.", refusal);
        var error = await PauseAsync(new TestUser("victor", isLetThrough: true));
        Assert.Equal("core1, core2, core3, core4: \"victor\" has viewer permissions: this requires the role operator", error);
        Assert.Equal(outputs, _team.Order.Outputs);

        Assert.Null(await PauseAsync(new TestUser("olga", isLetThrough: true)));
        Assert.Contains("paused: true", _team.Order.Outputs, StringComparison.Ordinal);
        Assert.Equal("console1/olga", _team.Order.History[^1].Operator);
    }

    // A session that ends while a request runs ends the request too.
    private static async Task<bool> IsSignedInAsync(HttpClient browser)
    {
        try
        {
            using var answer = await browser.GetAsync("/session");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static async Task TakenAsync(HttpClient browser, string path, object body)
    {
        using var answer = await browser.PostAsJsonAsync(path, body);
        Assert.True(answer.StatusCode == HttpStatusCode.NoContent, $"{answer.StatusCode}: {await answer.Content.ReadAsStringAsync()}");
    }

    private static async Task RefusedAsync(HttpStatusCode status, HttpClient browser, string path, object body)
    {
        using var answer = await browser.PostAsJsonAsync(path, body);
        Assert.Equal(status, answer.StatusCode);
        Assert.False(answer.Headers.Contains("Set-Cookie"));
    }

    private static async Task SignedOutAsync(HttpClient browser, string path = "/session")
    {
        using var answer = await browser.GetAsync(path);
        Assert.Equal((HttpStatusCode.Unauthorized, "Please sign in.\n"), (answer.StatusCode, await answer.Content.ReadAsStringAsync()));
    }

    private sealed class TestUser(string name, bool isLetThrough) : CurrentUser
    {
        public override string Signer => $"console1/{name}";

        public override IReadOnlyList<string>? Channels => null;

        public override bool MayDecide(string kind) => isLetThrough;
    }
}
