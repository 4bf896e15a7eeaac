using System.Text;
using System.Text.Json.Nodes;
using Massif.Cep;

namespace Massif.Outputs.Notifications.Teams;

/// <summary>Writes a message as an Adaptive Card. All text is in text runs, because text blocks and facts interpret Markdown.</summary>
internal static class TeamsCard
{
    /// <summary>
    /// The longest request, which is ASCII. Teams allows about 28 KB and may count two bytes a character. A larger card would be lost
    /// unnoticed, because the workflow responds before it posts.
    /// </summary>
    public const int BytesMax = 13_000;

    private const string Shortened = "The longest lines were omitted, because Teams limits the size of a message.";

    /// <summary>Returns the body of the request.</summary>
    public static byte[] Of(Notification message, Uri? console)
    {
        var link = console is null || message.Incidents.Count == 0 ? null
            : message.Kind == NotificationKind.Incident ? $"{console}incidents/{message.Thread}"
            : $"{console}incidents";
        var all = message.Text.Split('\n');
        var (heading, lines) = (all[0], all[1..].ToList());
        var body = Write(heading, message.Severity, lines, link);
        while (body.Length > BytesMax && lines.Count > 0)
        {
            lines.Remove(lines.MaxBy(line => line.Length)!);
            body = Write(heading, message.Severity, [.. lines, "", Shortened], link);
        }

        return body;
    }

    private static byte[] Write(string heading, AlarmSeverity severity, List<string> lines, string? link)
    {
        var title = RunOf(heading);
        title["weight"] = "Bolder";
        title["color"] = severity >= AlarmSeverity.High ? "Attention" : "Default";
        var blocks = new JsonArray(BlockOf(title, beginsParagraph: false));
        foreach (var (index, line) in lines.Index().Where(line => line.Item.Length > 0))
            blocks.Add((JsonNode)BlockOf(RunOf(line), beginsParagraph: index > 0 && lines[index - 1].Length == 0));

        var card = new JsonObject
        {
            ["$schema"] = "http://adaptivecards.io/schemas/adaptive-card.json",
            ["type"] = "AdaptiveCard",
            ["version"] = "1.2",
            ["msteams"] = new JsonObject { ["width"] = "Full" },
            ["body"] = blocks,
        };
        if (link is not null)
            card["actions"] = new JsonArray(new JsonObject { ["type"] = "Action.OpenUrl", ["title"] = "Open in Massif", ["url"] = link });

        var attachment = new JsonObject
        {
            ["contentType"] = "application/vnd.microsoft.card.adaptive",
            ["contentUrl"] = null,
            ["content"] = card,
        };
        return Encoding.UTF8.GetBytes(new JsonObject { ["type"] = "message", ["attachments"] = new JsonArray(attachment) }.ToJsonString());
    }

    private static JsonObject BlockOf(JsonObject run, bool beginsParagraph) => new()
    {
        ["type"] = "RichTextBlock",
        ["spacing"] = beginsParagraph ? "Medium" : "None",
        ["inlines"] = new JsonArray(run),
    };

    // Even a text run evaluates {{DATE(...)}} and {{TIME(...)}}.
    private static JsonObject RunOf(string line) => new()
    {
        ["type"] = "TextRun",
        ["text"] = line.Replace("{{DATE(", "{{ DATE(", StringComparison.Ordinal).Replace("{{TIME(", "{{ TIME(", StringComparison.Ordinal),
    };
}
