using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>A ticket's ID in the API, and the name by which people know it.</summary>
internal sealed record TicketKey(string Id, string Name);

/// <summary>Sends the requests of a template. Failures are thrown as <see cref="DestinationException"/>.</summary>
internal sealed class TicketClient(TicketOptions options, HttpSender http, TicketBook book)
{
    public async Task<List<TicketKey>> FindAsync(Dictionary<string, string> values, CancellationToken cancel) =>
        [.. (await QueryAsync(options.Requests["find"], values, cancel, isList: true)).Select(KeyOf).Distinct()];

    /// <summary>Throws unless the account can see its tickets. Otherwise, a 404 or an empty search says nothing about a ticket.</summary>
    public async Task ConfirmAccessAsync(Dictionary<string, string> values, CancellationToken cancel)
    {
        try
        {
            var results = await QueryAsync(options.Access ?? options.Requests["find"], values, cancel);
            if (options.Access is not null && results is []) throw NoAccess($"{http.Name} says that it lacks the permission");
        }
        catch (DestinationException failure) when (failure.Status is 400 or 403 or 404 && failure.RetryAfter <= TimeSpan.Zero)
        {
            throw NoAccess(failure.Message);
        }

        static DestinationException NoAccess(string cause) =>
            new($"The account cannot see the tickets; check its login and rights. {cause}") { Status = 401, IsUnavailable = true };
    }

    public async Task<TicketKey> CreateAsync(Dictionary<string, string> values, string text, CancellationToken cancel)
    {
        values = new(values) { ["text"] = SafeText.ForTicket(text, 3_700) }; // ServiceNow's description has 4,000 characters.
        values["reference"] = TicketComment.Of(text, "description").Reference;
        if (!options.Requests["create"].BodyWith(values).Contains(values["marker"], StringComparison.Ordinal))
            throw new DestinationException("The create request lacks {{marker}}, which prevents duplicates. Check fields and requests.");
        return KeyOf(await RunAsync("create", null, values, cancel));
    }

    public Task CommentAsync(TicketKey key, Dictionary<string, string> values, TicketComment comment, CancellationToken cancel) => RunAsync(
        "comment", key, new(values) { ["text"] = SafeText.ForTicket(comment.Text, 30_000), ["reference"] = comment.Reference }, cancel);

    public async Task<JsonNode?> RunAsync(string name, TicketKey? key, Dictionary<string, string> values, CancellationToken cancel)
    {
        values = new(values) { ["ticket"] = key?.Id ?? "" };
        try
        {
            return await RunOnceAsync(name, key, values, cancel);
        }
        catch (DestinationException failure) when (failure.Status is 400 or 403 or 413 or 422 && name is "create" or "comment" or "update")
        {
            // An attacker's words must not suppress a ticket by triggering a spam filter or a web application firewall.
            var original = new TicketComment(values["text"], values["reference"]);
            values["title"] = $"{values["severity"].ToUpperInvariant()}: incident {values["incident"]}";
            values["text"] = $"The ticket system rejected the full text. See: massif incident show {values["incident"]}";
            values["reference"] = TicketComment.Of("", original.Reference).Reference; // The substitute must not pass for the original.
            var result = await RunOnceAsync(name, key, values, cancel);
            book.Reject(values["incident"], original, failure.Message);
            return result;
        }
    }

    private async Task<JsonNode?> RunOnceAsync(string name, TicketKey? key, Dictionary<string, string> values, CancellationToken cancel)
    {
        var request = options.Requests[name];
        if (request.Unless is { } unless)
        {
            var answer = await SendAsync(unless, values, cancel);
            if (ResultsIn(answer, unless, values) is [var done, ..]) return done;

            // ServiceNow omits a field that the account may not read. Sending anyway would add a comment with every attempt.
            if (request.Confirm is { } field && TicketRequest.At(answer, field) is null)
                throw Ignored($"The account may not read {field} of {key?.Name}; check its rights.");
        }

        if (request.Lookup is { } lookup)
        {
            values["lookup"] = TicketRequest.At((await QueryAsync(lookup, values, cancel)).FirstOrDefault(), "id")?.ToString()
                ?? throw new DestinationException($"{http.Name} offers no way to {name} {key?.Name}.") { Status = 409 };
        }

        // A system may accept a request but change nothing. In ServiceNow, Closed is final, and forbidden fields are skipped.
        var result = await SendAsync(request, values, cancel);
        var isChecked = request.Confirm is not null || name is "close" or "reopen";
        if (isChecked && request.Unless is { } check && await QueryAsync(check, values, cancel) is [])
            throw Ignored($"{http.Name} ignored the request to {name} {key?.Name}; check its state and the account's rights.");
        return result;

        static DestinationException Ignored(string message) => new(message) { Status = 409 };
    }

    private async Task<List<JsonNode?>> QueryAsync(
        TicketRequest request, Dictionary<string, string> values, CancellationToken cancel, bool isList = false) =>
        ResultsIn(await SendAsync(request, values, cancel), request, values, isList);

    // An unexpected response is never an empty result, because that would open a second ticket.
    private List<JsonNode?> ResultsIn(JsonNode? answer, TicketRequest request, Dictionary<string, string> values, bool isList = false) =>
        answer switch
        {
            JsonArray items => [.. items.Where(item => request.Matches(item, values))],
            JsonObject item when !isList => request.Matches(item, values) ? [item] : [],
            _ => throw Unexpected(),
        };

    private async Task<JsonNode?> SendAsync(TicketRequest request, Dictionary<string, string> values, CancellationToken cancel)
    {
        using var body = request.Body.Length == 0 ? null : new StringContent(request.BodyWith(values), Encoding.UTF8, "application/json");
        var path = TicketRequest.Fill(request.Path, values, Uri.EscapeDataString);
        var answer = await http.SendAsync(new(request.Method), path, body, cancel);
        if (LoginFailureIn(answer) is { } reason)
            throw http.Refusal(answer with { Status = HttpStatusCode.Unauthorized }, $"{options.LoginHint}. {reason}".TrimEnd());
        if (!answer.IsSuccess) throw http.Refusal(answer);
        if (answer.Body.IsEmpty) return null;
        return TicketRequest.At(TicketRequest.Parse(Encoding.UTF8.GetString(answer.Body.Span)) ?? throw Unexpected(), request.List);
    }

    /// <summary>Returns why the login failed, or null. Jira serves such a request as anonymous, and says so only in a header.</summary>
    private static string? LoginFailureIn(HttpAnswer answer)
    {
        const string header = "X-Seraph-LoginReason";
        var reasons = answer.Headers?.TryGetValues(header, out var lines) == true ? string.Join(',', lines!) : "";
        var failure = reasons.Split(',', StringSplitOptions.TrimEntries)
            .FirstOrDefault(reason => reason is "AUTHENTICATED_FAILED" or "AUTHENTICATION_DENIED");
        if (failure is not null) return $"{header}: {failure}";
        return answer.Status == HttpStatusCode.Unauthorized ? answer.Reason : null;
    }

    private TicketKey KeyOf(JsonNode? item) => TicketRequest.At(item, options.IdField)?.ToString() is { Length: > 0 and < 256 } id
        ? new(id, HttpAnswer.Shown(TicketRequest.At(item, options.NameField)?.ToString() ?? id))
        : throw Unexpected();

    private DestinationException Unexpected() => new($"{http.Name} did not respond with the JSON of its API. Check the url.");
}
