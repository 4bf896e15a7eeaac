using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>People in front of the console of a team.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class TeamPageTests : IAsyncLifetime
{
    private TestProvider? _provider;
    private TestTeam? _team;

    private string Address => _team!.Console.Address.GetLeftPart(UriPartial.Authority);

    public async Task InitializeAsync()
    {
        if (!ToolFactAttribute.IsInstalled("chromium")) return;
        _provider = await TestProvider.StartAsync();
        _team = await TestTeam.StartAsync(_provider.ForConsole);
    }

    public async Task DisposeAsync()
    {
        if (_team is not null) await _team.DisposeAsync();
        if (_provider is not null) await _provider.DisposeAsync();
    }

    [ToolFact("chromium")]
    public async Task The_first_administrator_invites_somebody_who_signs_in_with_a_passkey()
    {
        await using var alice = await OpenEmptyAsync();
        await alice.Page.GotoAsync((await _team!.Console.GreetAsync(default))!.Split('\n')[^1]);
        await alice.CheckBothAsync("the first link");
        await alice.Page.GetByLabel("Name").FillAsync("alice");
        await alice.Page.GetByLabel("New password").FillAsync(TestTeam.Password);
        await alice.Page.GetByText("Use this password").ClickAsync();
        await alice.Page.GetByText("Users", new() { Exact = true }).ClickAsync();
        await alice.Page.GetByLabel("Name").FillAsync("bob");
        await alice.Page.GetByText("Add", new() { Exact = true }).ClickAsync();
        var link = await alice.Page.GetByLabel("Link URL").WaitForPropertyAsync("value", "key=.");
        await alice.CheckBothAsync("people");

        await using var bob = await OpenEmptyAsync();
        await bob.AddPasskeyDeviceAsync();
        await bob.Page.GotoAsync(link);
        await bob.Page.GetByText("Create a passkey").ClickAsync();
        await bob.Page.GetByLabel("bob, your account").ClickAsync();
        await bob.Page.GetByText("You are a viewer of this domain").WaitForAsync();
        await bob.CheckBothAsync("the account");
        await bob.Page.GotoAsync($"{Address}/search?where=user.name+==+root");
        await bob.Page.Locator(".time-picker summary").ClickAsync();
        await bob.Page.GetByText("Last 7 days").ClickAsync();
        await bob.Page.ExpectParameterAsync("range", "7d");
        await bob.Page.GetByRole(AriaRole.Link, new() { Name = "Ledger" }).ClickAsync();
        await bob.Page.GetByText("Not available").WaitForAsync(); // These replicas serve none.
        await bob.CheckBothAsync("the ledger");
        await bob.Page.GetByLabel("bob, your account").ClickAsync();
        await bob.Page.GetByText("Sign out", new() { Exact = true }).ClickAsync();
        await bob.Page.GetByRole(AriaRole.Heading, new() { Name = "Sign in" }).WaitForAsync();
        await bob.Page.WaitForLoadStateAsync();
        await bob.Page.GetByText("Use a passkey").ClickAsync();
        await bob.Page.GetByLabel("bob, your account").WaitForAsync();

        await _team.RestartAsync(); // It submits its records when it stops, or keeps them for the next start.
        await Wait.UntilAsync(() => _team.Order.Audit.Count(record => record.Action == AuditAction.SignIn) == 3);
        Assert.Equal(
            [
                "alice link_used", "alice sign_in", "alice link_created", "bob link_used", "bob sign_in", "bob search", "bob search",
                "bob sign_out", "bob sign_in",
            ],
            _team.Order.Audit.OrderBy(record => record.Time).Select(record => $"{record.User} {record.Action}"));
    }

    [ToolFact("chromium")]
    public async Task Who_signed_in_long_ago_does_it_again_before_adding_a_way_in()
    {
        await using var alice = await OpenAsync("alice", PersonRole.Administrator, "/account");
        await alice.AddPasskeyDeviceAsync();
        foreach (var (page, button) in new[] { ("/account", "Add a passkey"), ("/account", "Connect account"), ("/users", "New link") })
        {
            await alice.Page.GotoAsync(Address + page);
            _team!.Clock.By += TimeSpan.FromMinutes(10);
            await alice.Page.GetByText(button, new() { Exact = true }).ClickAsync();
            await alice.Page.GetByText("Please sign in again").WaitForAsync();
            await SignInAsync(alice, "alice");
            await Expect(alice.Page).ToHaveURLAsync(new Regex($@":\d+{page}(\?|$)"));
            await alice.Page.WaitForLoadStateAsync();
        }

        await alice.Page.GotoAsync($"{Address}/account");
        await alice.Page.GetByText("Add a passkey").ClickAsync();
        await alice.Page.GetByText("You can sign in with the new passkey").WaitForAsync();
        _team!.Clock.By += TimeSpan.FromMinutes(10);
        await alice.Page.GetByLabel("Current password").FillAsync(TestTeam.Password);
        await alice.Page.GetByLabel("New password").FillAsync("another good password");
        await alice.Page.GetByText("Change password").ClickAsync();
        await alice.Page.GetByText("Please sign in again").WaitForAsync();
        await SignInAsync(alice, "alice"); // With the password as it was.
        await alice.Page.GetByText("so nothing was changed").WaitForAsync();

        await alice.Page.GotoAsync($"{Address}/users");
        _team!.Clock.By += TimeSpan.FromMinutes(10);
        await alice.Page.GetByLabel("Name", new() { Exact = true }).FillAsync("carol");
        await alice.Page.GetByText("Add", new() { Exact = true }).ClickAsync();
        await alice.Page.GetByText("Please sign in again").WaitForAsync();
        await SignInAsync(alice, "alice");
        await alice.Page.GetByText("so nothing was changed").WaitForAsync();
        await Expect(alice.Page.GetByLabel("Name", new() { Exact = true })).ToHaveValueAsync("carol");
    }

    [ToolFact("chromium")]
    public async Task A_session_that_is_ended_elsewhere_closes_the_open_page()
    {
        await using var bob = await OpenAsync("bob", PersonRole.Viewer, "/alarms?severity=high");
        await using var alice = await OpenAsync("alice", PersonRole.Administrator, "/users");
        await alice.Page.GetByLabel("Sign bob out").ClickAsync();
        await bob.Page.GetByRole(AriaRole.Heading, new() { Name = "Sign in" }).WaitForAsync();
        bob.Complaints.Clear(); // The browser complains of the lost connection.
        await bob.CheckBothAsync("the way in");
        await SignInAsync(bob, "bob");
        await bob.Page.GetByRole(AriaRole.Heading, new() { Name = "Alarms" }).WaitForAsync();
        await Expect(bob.Page).ToHaveURLAsync("/alarms?severity=high");
    }

    [ToolFact("chromium")]
    public async Task An_administrator_limits_somebody_to_channels()
    {
        await using var bob = await OpenAsync("bob", PersonRole.Viewer, "/account");
        await using var alice = await OpenAsync("alice", PersonRole.Administrator, "/users");
        var sees = alice.Page.GetByLabel("Channels visible to bob");
        await sees.FillAsync("payments, events");
        await alice.Page.GetByText("Save", new() { Exact = true }).ClickAsync();
        await Wait.UntilAsync(() => _team!.Order.People.Contains("channels: [payments, events]", StringComparison.Ordinal));
        await alice.CheckBothAsync("people with channels");
        await sees.FillAsync("Pay]ments");
        await alice.Page.GetByText("Save", new() { Exact = true }).ClickAsync();
        await alice.Page.GetByText("is not a valid channel name").WaitForAsync();

        await bob.Page.GetByRole(AriaRole.Heading, new() { Name = "Sign in" }).WaitForAsync(); // The page still had what he saw before.
        await SignInAsync(bob, "bob");
        await bob.Page.GetByText("You are restricted to the channels payments, events").WaitForAsync();
        await bob.Page.GotoAsync($"{Address}/");
        await bob.Page.GetByText("Replicas in agreement").WaitForAsync();
        await Expect(bob.Page.GetByText("Events per second")).ToHaveCountAsync(0);
        await bob.Page.GotoAsync($"{Address}/topology?node=core1");
        await bob.Page.GetByText("Certificate expires").WaitForAsync();
        await Expect(bob.Page.GetByText("Events since restart")).ToHaveCountAsync(0);
    }

    [ToolFact("chromium")]
    public async Task An_open_page_goes_on_after_a_restart_of_the_console()
    {
        await using var bob = await OpenAsync("bob", PersonRole.Viewer, "/topology");
        var isLoaded = new TaskCompletionSource();
        bob.Page.Load += (_, _) => isLoaded.TrySetResult();
        await _team!.RestartAsync();
        await Wait.ForAsync(isLoaded.Task); // By itself.
        await bob.Page.GetByLabel("bob, your account").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Buttons_for_outputs_are_there_for_operators_and_go_with_the_role()
    {
        _team!.Decide(
            DecisionKind.Outputs, "outputs:\n  - name: archive\n    gateway: gateway1\n    to:\n      kind: file\n      path: x\n");
        await using var victor = await OpenAsync("victor", PersonRole.Viewer, "/outputs");
        await victor.Page.Locator(".outputs").GetByText("archive").WaitForAsync();
        await Expect(victor.Page.Locator(".output-actions")).ToHaveCountAsync(0);

        await using var olga = await OpenAsync("olga", PersonRole.Operator, "/outputs");
        await olga.Page.GetByLabel("Pause archive").ClickAsync();
        await olga.Page.GetByLabel("Resume archive").WaitForAsync();
        Assert.Equal("console1/olga", _team.Order.History[^1].Operator);
        await olga.CheckBothAsync("the outputs of an operator");
        await olga.Page.GetByLabel("Retry records rejected by archive").ClickAsync();
        await Wait.UntilAsync(() => _team.Order.Outputs.Contains("retries: 1", StringComparison.Ordinal));

        _team.Decide(DecisionKind.People, PeopleList.Parse("people", _team.Order.People, new())!.With(new("olga", PersonRole.Viewer)));
        await olga.Page.GetByLabel("Resume archive").WaitForAsync(new() { State = WaitForSelectorState.Detached });
    }

    [ToolFact("chromium")]
    public async Task Who_has_connected_a_provider_signs_in_there_and_nobody_else_does()
    {
        await using var bob = await OpenEmptyAsync();
        await bob.Page.GotoAsync((await _team!.AddAsync("bob", PersonRole.Viewer)).ToString());
        await bob.Page.GetByText("Continue with Example ID").ClickAsync();
        await bob.Page.GetByLabel("bob, your account").ClickAsync();
        await bob.Page.GetByText("Connected").WaitForAsync();
        await bob.Page.GetByText("Sign out", new() { Exact = true }).ClickAsync();
        await bob.Page.GetByText("Continue with Example ID").ClickAsync();
        await bob.Page.GetByLabel("bob, your account").WaitForAsync();

        _provider!.Subject = "a stranger there";
        await using var stranger = await OpenEmptyAsync();
        await stranger.Page.GotoAsync($"{Address}/sign-in");
        await stranger.Page.GetByText("Continue with Example ID").ClickAsync();
        await stranger.Page.GetByText("No user is connected to this account at Example ID").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task Only_the_account_page_connects_a_provider()
    {
        await using var alice = await OpenAsync("alice", PersonRole.Viewer, "/account");
        var accounts = Path.Combine(_team!.Files, "accounts.json");
        _provider!.Subject = "mallory"; // Another page can have signed the browser in there.
        await alice.Page.RouteAsync("http://evil.example/**", route => route.FulfillAsync(new()
        {
            ContentType = "text/html",
            Body = $"""
                <form method="post" action="{Address}/account/openid"><button>Form</button></form>
                <a href="{Address}/sign-in/openid?connect=true">Link</a>
                <a href="{Address}/x/%252e%252e/sign-in/openid?connect=true">Detour</a>
                """,
        }));
        foreach (var (way, end) in new[] { ("Form", "Cross-origin request rejected"), ("Link", "Sign in"), ("Detour", "Overview") })
        {
            await alice.Page.GotoAsync("http://evil.example/");
            await alice.Page.GetByText(way).ClickAsync();
            await alice.Page.GetByRole(AriaRole.Heading, new() { Name = end }).WaitForAsync();
            Assert.DoesNotContain("mallory", await File.ReadAllTextAsync(accounts), StringComparison.Ordinal);
        }

        _provider.Subject = "alice there";
        await alice.Page.GotoAsync($"{Address}/account");
        await alice.Page.GetByText("Connect account").ClickAsync();
        await alice.Page.GetByText("Connected").WaitForAsync();
        await alice.Page.Locator("[data-sign-out]").ClickAsync();
        await alice.Page.GetByText("Continue with Example ID").ClickAsync();
        await alice.Page.GetByLabel("alice, your account").WaitForAsync();
    }

    [ToolFact("chromium")]
    public async Task A_password_is_not_put_into_the_address_if_the_script_is_late()
    {
        await using var open = await OpenEmptyAsync();
        await open.Page.RouteAsync("**/*.js*", route => route.AbortAsync());
        await open.Page.GotoAsync(Address + "/sign-in");
        var sent = await open.Page.RunAndWaitForRequestAsync(() => SignInAsync(open, "alice"), request => request.IsNavigationRequest);
        Assert.DoesNotContain("password=", sent.Url, StringComparison.Ordinal);
    }

    private static Task SignInAsync(OpenPage open, string name) => TestTeam.EnterPasswordAsync(open.Page, name);

    private Task<OpenPage> OpenEmptyAsync() => TestBrowser.OpenAsync(_team!.Console.Address);

    private Task<OpenPage> OpenAsync(string name, PersonRole role, string path) => _team!.OpenAsync(name, role, path);
}
