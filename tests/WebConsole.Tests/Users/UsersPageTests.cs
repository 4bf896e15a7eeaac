using Massif.Contracts;
using Massif.Domain;
using Microsoft.Playwright;

namespace Massif.WebConsole.Tests;

/// <summary>An administrator changes users, and finds that in the audit log.</summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.AgainInDeep)]
public sealed class UsersPageTests
{
    [ToolFact("chromium")]
    public async Task No_right_changes_before_it_is_confirmed()
    {
        await using var team = await TestTeam.StartAsync();
        team.SetRole("bob", PersonRole.Viewer);
        team.Decide(DecisionKind.Groups, $"{new GroupEdit("soc", PersonRole.Analyst)}");
        await using var ada = await team.OpenAsync("ada", PersonRole.Administrator, "/users");
        var (page, changes) = (ada.Page, team.Order.History.Count);
        var role = page.GetByLabel("Role of bob");
        await role.PressAsync("ArrowDown");
        await page.GetByText("Change bob from viewer to analyst?").WaitForAsync();
        await Expect(role).ToBeFocusedAsync();
        await ClickAsync(page, "Remove role");
        await page.GetByText("The members of soc lose this role.").WaitForAsync();
        await ada.CheckBothAsync("questions about rights");
        await page.Keyboard.PressAsync("Escape");
        await page.Locator(".user-question").GetByText("Cancel").ClickAsync();
        await Expect(role).ToHaveValueAsync("Viewer");
        await page.GetByLabel("Remove: bob").DblClickAsync();
        await page.Locator(".people .confirm").GetByText("Cancel").ClickAsync();
        await page.GetByLabel("Group", new() { Exact = true }).FillAsync("everyone");
        await page.GetByLabel("Its role").SelectOptionAsync("Administrator");
        await page.GetByText("Set role").DblClickAsync();
        await page.GetByText("Every member of everyone can sign in as administrator").WaitForAsync();
        await page.GetByLabel("Channels visible to bob").FillAsync("events");
        await role.SelectOptionAsync("Operator");
        await page.GetByText("Change bob from viewer to operator for events only?").WaitForAsync();
        Assert.Equal(changes, team.Order.History.Count);

        await ClickAsync(page, "Save");
        await page.GetByText("bob is an operator for events only.").WaitForAsync();
        Assert.Equal(new("bob", PersonRole.Operator) { Channels = ["events"] }, team.Order.PeopleNow.Find("bob"));
    }

    [ToolFact("chromium")]
    public async Task Links_are_shown_and_withdrawn_and_the_audit_log_names_who_did_what_to_whom()
    {
        await using var team = await TestTeam.StartAsync();
        using var otto = await team.SignInAsync("otto", PersonRole.Operator);
        team.SetRole("ann", PersonRole.Analyst);
        await using var ada = await team.OpenAsync("ada", PersonRole.Administrator, "/users");
        var page = ada.Page;
        await page.GetByLabel("New link for ann").ClickAsync();
        var withdrawn = await page.GetByLabel("Link URL").WaitForPropertyAsync("value", "key=.");
        await page.GetByText("Open link from ada").WaitForAsync();
        await page.GetByLabel("Withdraw the link for ann").ClickAsync();
        await Expect(page.GetByLabel("Link URL")).ToHaveCountAsync(0);
        using var ann = team.NewBrowser();
        Assert.Contains("is no longer valid", await ann.GetStringAsync(new Uri(withdrawn).PathAndQuery), StringComparison.Ordinal);

        await page.GetByLabel("New link for ann").ClickAsync();
        var key = TestTeam.KeyOf(new(await page.GetByLabel("Link URL").WaitForPropertyAsync("value", "key=.")));
        (await ann.PostAsJsonAsync("/join/password", new { key, password = TestTeam.Password })).Dispose();
        await Expect(page.GetByText("Open link")).ToHaveCountAsync(0);
        await page.GetByLabel("Sign otto out").ClickAsync();
        await Expect(page.GetByLabel("Sign otto out")).ToHaveCountAsync(0);
        await page.GotoAsync("/account");
        await page.GetByLabel("Current password").FillAsync(TestTeam.Password);
        await page.GetByLabel("New password").FillAsync("another good password");
        await page.GetByLabel("New password").PressAsync("Enter");
        await page.GetByText("Password updated").WaitForAsync();

        await Wait.UntilAsync(() => team.Order.Audit.Any(record => record.Action == AccountAction.PasswordChanged));
        const string Deny = "do: deny\naddresses: [198.51.100.7]\nseconds: 3600\n";
        Assert.Null(team.Order.Force(new(DecisionKind.Commands, 1, "console1/ann", DateTimeOffset.UtcNow, Deny, default)));
        var id = team.Order.History[^1].Details![0]["command"];
        team.Decide(DecisionKind.Commands, $"do: approve\ncommands: [{id}]\n");
        await page.GotoAsync("/audit");
        (string User, string Change)[] entries =
        [
            ("ada", "sign-in link for ann created by ada"), ("ada", "sign-in link for ann withdrawn"),
            ("ann", "password and passkeys of ann replaced through a link created by ada"), ("ada", "sessions of otto ended"),
            ("ada", "password of ada changed"), ("ann", $"command {id} requested, awaiting approval: deny 198.51.100.7"),
        ];
        foreach (var (user, change) in entries)
            await Expect(page.GetByRole(AriaRole.Row).Filter(new() { HasText = change }).First).ToContainTextAsync($"console1/{user}");
        await page.GetByText($"command {id} approved: deny 198.51.100.7").WaitForAsync();
    }

    private static async Task ClickAsync(IPage page, params string[] texts)
    {
        foreach (var text in texts) await page.GetByText(text, new() { Exact = true }).ClickAsync();
    }
}
