using Massif.WebConsole.Feeds.Pages;
using Massif.WebConsole.Shell;

namespace Massif.WebConsole.Tests;

/// <summary>What the menu shows, and what the form for outputs calls its fields.</summary>
public sealed class MenuAndLabelTests
{
    [Theory]
    [InlineData("account-lifecycle", 0, false)]
    [InlineData("account-lifecycle", 1, true)]
    [InlineData("account", 0, true)]
    public void A_built_in_process_is_in_use_only_once_it_has_a_case(string rule, long started, bool isUsed) =>
        Assert.Equal(isUsed, PagesInUse.IsUsed(new(rule, started, 0, 0, 0, 0, 0, 0, 0)));

    [Theory]
    [InlineData("mail", "password_file", "Password file", "contains the password.")]
    [InlineData("future", "api_key_file", "Api key file", "contains the api key.")]
    [InlineData("future", "queue_name", "Queue name", "queue_name")]
    public void Every_key_of_an_output_has_a_label(string kind, string key, string title, string help)
    {
        var label = OutputLabels.Of(kind, key);
        Assert.Equal(title, label.Title);
        Assert.Contains(help, label.Help, StringComparison.Ordinal);
    }
}
