namespace Massif.WebConsole.Feeds.Pages;

/// <summary>How the form presents a setting of an output.</summary>
/// <param name="Title">The label.</param>
/// <param name="Help">What to enter.</param>
/// <param name="Example">A value to show while the field is empty.</param>
internal sealed record SettingLabel(string Title, string Help, string Example = "");

/// <summary>The words for the kinds and keys of outputs. One that is not listed here gets a label made from its name.</summary>
internal static class OutputLabels
{
    private const string SecretFile = "_file";

    /// <summary>Returns the name of a kind of output.</summary>
    public static string NameOf(string kind) => kind switch
    {
        "mail" => "Email",
        "slack" => "Slack or Mattermost",
        "teams" => "Microsoft Teams",
        "pagerduty" => "PagerDuty",
        "servicenow" => "ServiceNow",
        "thehive" => "TheHive",
        "gitlab" => "GitLab",
        _ => Capitalized(kind),
    };

    /// <summary>Returns the label of a key.</summary>
    public static SettingLabel Of(string kind, string key) => (kind, key) switch
    {
        ("mail", "address") => new("Recipients", "Email addresses, separated by commas.", "soc@example.org"),
        ("mail", "server") => new("Mail server", "Host and port. Default: the gateway's own machine.", "mail.example.org:587"),
        ("mail", "user") => new("User name", "Only if the mail server requires a login."),
        ("slack", "url_file") => Secret("Webhook URL file", "the URL of the incoming webhook", "slack.url"),
        ("teams", "url_file") => Secret("Webhook URL file", "the URL of the channel's workflow", "teams.url"),
        ("pagerduty", _) when IsSecret(key) => Secret("Integration key file", "the service's Events API v2 key", "pagerduty.key"),
        ("pagerduty", "region") => new("Region", "Enter eu if the account is in PagerDuty's EU service region."),
        ("matrix", "url") => new("Homeserver URL", "The server of the account that posts.", "https://matrix.example.org"),
        ("matrix", "room") => new("Room", "An unencrypted room to which that account is invited.", "#soc:example.org"),
        ("webhook", "url") => new("URL", "Receives each incident as JSON.", "https://tool.example.org/incident"),
        ("jira", "project") => new("Project key", "The project in which tickets are opened.", "SOC"),
        ("jira", "user") => new("Account email", "Leave it empty for Jira Data Center.", "bot@example.org"),
        ("gitlab", "project") => new("Project path", "The project in which issues are opened.", "soc/incidents"),
        (_, "url") => new($"{NameOf(kind)} URL", "The base URL of the service.", $"https://{kind}.example.org"),
        (_, "user") => new("User name", "The account that Massif uses."),
        _ when IsSecret(key) => Secret(Capitalized(key), $"the {Spaced(key[..^SecretFile.Length])}", $"{kind}.{key[..^SecretFile.Length]}"),
        _ => new(Capitalized(key), $"The setting {key} of this output."),
    };

    private static bool IsSecret(string key) => key.EndsWith(SecretFile, StringComparison.Ordinal);

    private static SettingLabel Secret(string title, string content, string file) =>
        new(title, $"The path of a file on the gateway that contains {content}.", $"/etc/massif/{file}");

    private static string Spaced(string name) => name.Replace('_', ' ');

    private static string Capitalized(string name) => char.ToUpperInvariant(name[0]) + Spaced(name[1..]);
}
