using System.Text.Json.Nodes;
using Massif.Outputs.Notifications;
using Massif.Outputs.Notifications.Teams;
using Massif.Outputs.Tests.Destinations.Http;

namespace Massif.Outputs.Tests.Notifications;

public sealed class TeamsTests : IDisposable
{
    private const string Query = "?api-version=1&sp=%2Ftriggers%2Fmanual%2Frun&sv=1.0&sig=s3cret";

    private readonly TemporaryDirectory _scratch = new();

    public void Dispose() => _scratch.Dispose();

    [Fact]
    public async Task A_workflow_gets_a_card_in_which_text_stays_text()
    {
        await using var teams = await HttpReceiver.StartAsync(_ => new(202));
        var message = Messages.About("**x** <at>all</at> {{{DATE(2017-02-14T06:00:00Z)}}");
        Assert.Null(await SendAsync($"\uFEFF{teams.Url}invoke{Query}\r\n", message));
        var request = Assert.Single(teams.Requests);
        Assert.Equal($"/invoke{Query}", request.Path);
        Assert.False(request.Headers.ContainsKey("Authorization")); // A workflow rejects it beside the signature.
        var card = CardIn(request);
        var text = TextOf(card);
        Assert.StartsWith("CRITICAL: ", text, StringComparison.Ordinal);
        Assert.Contains("**x** <at>all</at> {{{ DATE(", text, StringComparison.Ordinal);
        Assert.Equal($"https://console.example.org/incidents/{message.Thread}", (string?)card["actions"]![0]!["url"]);
    }

    [Fact]
    public async Task A_long_message_fits_and_still_names_its_incident()
    {
        await using var teams = await HttpReceiver.StartAsync(_ => new(202));
        var message = Messages.About("alice");
        var advice = string.Concat(Enumerable.Repeat($"\n  {new string('\u4E2D', 1_000)}", 5));
        Assert.Null(await SendAsync($"{teams.Url}", message with { Text = message.Text + advice }));
        var request = Assert.Single(teams.Requests);
        Assert.InRange(System.Text.Encoding.Unicode.GetByteCount(request.Body), 0, 28_000);
        Assert.Matches($"(?s)alice.*massif incident show {message.Thread}.*lines were omitted", TextOf(CardIn(request)));
    }

    [Theory]
    [InlineData(401, "let anyone trigger the workflow")]
    [InlineData(404, "did not find")]
    [InlineData(429, "is overloaded")]
    public async Task A_failure_is_retried_and_does_not_reveal_the_url(int status, string error)
    {
        await using var teams = await HttpReceiver.StartAsync(_ => new(status, RetryAfter: "30"));
        var failure = await Assert.ThrowsAsync<DestinationException>(() => SendAsync($"{teams.Url}invoke{Query}", Messages.About("a")));
        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotMatch("invoke|s3cret", failure.Message);
        Assert.Equal(TimeSpan.FromSeconds(30), failure.RetryAfter);
    }

    private static JsonNode CardIn(Request request)
    {
        var body = JsonNode.Parse(request.Body)!;
        var attachment = Assert.Single(body["attachments"]!.AsArray())!;
        Assert.Equal(("message", "application/vnd.microsoft.card.adaptive"), ((string?)body["type"], (string?)attachment["contentType"]));
        return attachment["content"]!;
    }

    /// <summary>Returns the lines of a card, which must consist of the only element that ignores Markdown.</summary>
    private static string TextOf(JsonNode card) => string.Join('\n', card["body"]!.AsArray().Select(block =>
    {
        var run = Assert.Single(block!["inlines"]!.AsArray())!;
        Assert.Equal(("RichTextBlock", "TextRun"), ((string?)block["type"], (string?)run["type"]));
        return (string?)run["text"];
    }));

    private async Task<string?> SendAsync(string url, Notification message)
    {
        await File.WriteAllTextAsync(_scratch["url"], url);
        var options = new TeamsOptions(new() { Console = new("https://console.example.org/") }, _scratch["url"], null);
        return await Messages.SendAsync(options, message);
    }
}
