using Massif.Domain;

namespace Massif.WebConsole.Tests;

/// <summary>On a slow connection, a user can choose a file before the console has finished the page.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FileInputTests
{
    // The observer runs before the page handles the console's next message.
    private const string ChooseAtOnce =
        """
        const observer = new MutationObserver(() => {
          const input = document.querySelector("input[type=file]:enabled");
          if (!input) return;
          observer.disconnect();
          const chosen = new DataTransfer();
          chosen.items.add(new File(["title: ["], "early.yaml"));
          input.files = chosen.files;
          input.dispatchEvent(new Event("change", { bubbles: true }));
        });
        observer.observe(document, { subtree: true, childList: true, attributes: true });
        """;

    [ToolFact("chromium")]
    public async Task A_file_that_is_chosen_as_soon_as_the_input_is_enabled_is_read()
    {
        await using var team = await TestTeam.StartAsync();
        await using var open = await team.OpenAsync("ada", PersonRole.Administrator, "/account");
        await open.Page.AddInitScriptAsync(ChooseAtOnce);
        foreach (var path in (string[])["/dashboards/-/new", "/proposals"])
        {
            await open.Page.GotoAsync(path);
            await Expect(open.Page.Locator("main")).ToContainTextAsync("early.yaml"); // The error names the file.
        }
    }
}
