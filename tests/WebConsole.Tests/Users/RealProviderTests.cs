using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>Signing in at oidc-provider, which .ci/install sets up. It gives the groups only through UserInfo.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RealProviderTests
{
    [ToolFact("chromium", also: "openid-provider")]
    public async Task Invited_users_and_members_of_a_group_sign_in_and_nobody_else_does()
    {
        using var provider = Massif.Tests.Support.Shell.Start("openid-provider", []);
        await using var input = provider.StandardInput; // Closing it ends the provider.
        var issuer = await Wait.ForAsync(provider.StandardOutput.ReadLineAsync()) ?? await provider.StandardError.ReadToEndAsync();
        await using var team = await TestTeam.StartAsync(
            new(new(issuer), "massif", "a secret", "Example ID") { GroupsClaim = "groups", Scopes = ["groups"] });
        await input.WriteLineAsync(new Uri(team.Console.Address, "/signin-oidc").AbsoluteUri);
        while (await Wait.ForAsync(provider.StandardOutput.ReadLineAsync()) is not (null or "ready")) continue;
        team.Decide(DecisionKind.Groups, $"{new GroupEdit("soc", PersonRole.Analyst)}");

        var invitation = await team.AddAsync("bob", PersonRole.Viewer);
        await SignInAsync(invitation.PathAndQuery, "robert", page => page.GetByLabel("bob, your account"));
        await SignInAsync("/account", "robert", page => page.GetByText("You are a viewer"));
        await SignInAsync("/account", "sam", page => page.GetByText("You are an analyst"));
        await SignInAsync("/account", "bob", page => page.GetByText("None of your groups at Example ID has a role here."));

        async Task SignInAsync(string path, string name, Func<IPage, ILocator> expected)
        {
            await using var open = await TestBrowser.OpenAsync(team.Console.Address);
            var page = open.Page;
            await page.GotoAsync(path);
            await page.GetByText("Continue with Example ID").ClickAsync();
            await page.Locator("[name=login]").FillAsync(name);
            await page.Locator("[name=password]").FillAsync("any");
            await page.GetByRole(AriaRole.Button, new() { Name = "Sign-in" }).ClickAsync();
            await page.GetByRole(AriaRole.Button, new() { Name = "Continue" }).ClickAsync();
            await expected(page).WaitForAsync();
        }
    }
}
