using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Events;
using Massif.Query;

namespace Massif.Outputs.Notifications;

/// <summary>Texts of events in messages for people. Their authors may be attackers.</summary>
internal static partial class SafeText
{
    /// <summary>Most characters of a text, if nothing else is said.</summary>
    public const int LengthMax = 120;

    /// <summary>
    /// Returns a text in one short line, with visible control characters, and so that no program makes a link of it:
    /// <c>evil[.]example</c>.
    /// </summary>
    /// <remarks>
    /// Mail programs, Slack and Matrix make links of whatever looks like a name of the internet, a URL or a path of Windows. Mattermost
    /// also takes what Slack takes, calls everybody at <c>@channel</c>, and makes links of Markdown.
    /// </remarks>
    /// <param name="text">The text.</param>
    /// <param name="lengthMax">Most characters of the result.</param>
    public static string Of(string text, int lengthMax = LengthMax)
    {
        var shown = LinkPart().Replace(EventText.Printable(Cut(text, lengthMax)), "[$0]");
        return Cut(shown.Replace("](", "] (", StringComparison.Ordinal), lengthMax);
    }

    /// <summary>Returns a value, followed by the name of its field. That is from a signed rule, so its dots stay.</summary>
    public static string Of(AlarmKeyField field) => $"{Of(field.Value)} ({EventText.Printable(field.Field)})";

    /// <summary>Returns the end of a line that names the author of an alarm's rule; empty if there is none.</summary>
    public static string CreditOf(IncidentAlarm alarm) =>
        Formats.Descriptions.CreditOf(Of(alarm.Author ?? "", RuleDefinition.MaxAuthorLength));

    /// <summary>Defangs whatever could end a ticket's code block, run a script, mention someone or imitate a marker.</summary>
    public static string ForTicket(string lines, int lengthMax) =>
        Cut(TicketMarkup().Replace(string.Join('\n', lines.Split('\n').Select(line => EventText.Printable(line))), "[$0]"), lengthMax);

    /// <summary>Also defangs references and tags, because a title is not in a code block. ServiceNow allows 160 characters.</summary>
    public static string ForTicketTitle(string title) => Cut(TitleMarkup().Replace(ForTicket(title, 160), "[$0]"), 160);

    /// <summary>Shortens a text without splitting a character.</summary>
    public static string Cut(string text, int lengthMax)
    {
        if (text.Length <= lengthMax) return text;
        var end = lengthMax - 3;
        return $"{text[..(char.IsHighSurrogate(text[end - 1]) ? end - 1 : end)]}...";
    }

    [GeneratedRegex(@"://|\\\\|\B@(?=\p{L})|(?<=[^\s/])[.\u3002\uFF0E\uFF61](?=\p{L})")]
    private static partial Regex LinkPart();

    [GeneratedRegex(
        @"`(?=``)|\{(?=noformat)|\$(?=\{)|\[(?=/?code|~)|(?<=javascript\s?):|(?<![a-z0-9])@(?!\])|@(?=\[)|(?<=massif)-(?=[0-9a-f]{16})",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TicketMarkup();

    [GeneratedRegex(@"[#!~%&$<](?=[\w""/])")]
    private static partial Regex TitleMarkup();
}
