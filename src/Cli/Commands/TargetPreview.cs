using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Shows whom a command would hit, by the events of the last day that came from there, and what would become of it.</summary>
internal static class TargetPreview
{
    private const int LinesMax = 5;
    private const int ValuesMax = 5;
    private const int AddressesMax = 10;

    private static readonly string[] Fields = ["event.dataset", "host.name", "user.name", "event.outcome"];

    /// <summary>Prints it. Returns whether every edge would do it, as far as the cores know.</summary>
    public static async Task<bool> PrintAsync(
        ParseResult parse, DomainSession session, CommandRequest request, TextWriter output, CancellationToken cancel)
    {
        using var client = session.Connect();
        var (known, ranges) = (await client.GetCommandsAsync(null, cancel), request.Addresses);
        foreach (var range in ranges.Take(AddressesMax)) await PrintAsync(parse, client, range, output, cancel);
        if (ranges.Count > AddressesMax) await output.WriteLineAsync($"... and {ranges.Count - AddressesMax} more addresses");
        foreach (var line in (request with { Addresses = [.. ranges.Take(AddressesMax)] }).Changes())
            await output.WriteLineAsync(Output.Printable($"Would be: {line}"));
        var notes = CommandForecast.Of(request, known.Commands.Values, TimeProvider.System.GetUtcNow());
        foreach (var note in notes.Take(AddressesMax)) await output.WriteLineAsync(Output.Printable($"Note: {note.Text}."));
        if (notes.Count > AddressesMax) await output.WriteLineAsync($"... and {notes.Count - AddressesMax} more notes");
        if (request.Verb == CommandVerb.Deny)
        {
            await output.WriteLineAsync("Traffic is blocked only where an enforcer applies the block or a firewall fetches it.");
            await output.WriteLineAsync("An edge can still reject it because of its local limits. See: massif command query limits");
        }

        return !notes.Any(note => note.IsInVain);
    }

    /// <summary>Prints one object for each address. Returns the same as the text for people.</summary>
    public static async Task<bool> PrintJsonAsync(
        ParseResult parse, DomainSession session, CommandRequest request, CancellationToken cancel)
    {
        using var client = session.Connect();
        var (known, works) = (await client.GetCommandsAsync(null, cancel), true);
        foreach (var range in request.Addresses)
        {
            var notes = CommandForecast.Of(request with { Addresses = [range] }, known.Commands.Values, TimeProvider.System.GetUtcNow());
            works &= !notes.Any(note => note.IsInVain);
            var one = new JsonObject
            {
                ["action"] = YamlMap.Word(request.Verb),
                ["target"] = range.ToString(),
                ["events_last_day"] = await CountAsync(client, range, cancel),
                ["notes"] = new JsonArray([.. notes.Select(note => (JsonNode)note.Text)]),
            };
            Output.PrintRaw(parse, one.ToJsonString());
        }

        return works;
    }

    private static SearchRequest EventsOf(AddressRange range) => new()
    {
        Where = $"source.ip == {range}",
        Since = TimeProvider.System.GetUtcNow().AddDays(-1),
        NewestFirst = true,
        Limit = LinesMax,
    };

    private static async Task<long?> CountAsync(VotingClient client, AddressRange range, CancellationToken cancel) =>
        (await client.SearchAsync(EventsOf(range) with { Kind = SearchKind.Count }, cancel)).Read()?.Count;

    private static async Task PrintAsync(
        ParseResult parse, VotingClient client, AddressRange range, TextWriter output, CancellationToken cancel)
    {
        var events = EventsOf(range);
        if (await CountAsync(client, range, cancel) is not { } count)
        {
            await output.WriteLineAsync($"{range}: the search failed, so it is unknown who would be affected.");
            return;
        }

        var noun = count == 1 ? "event" : "events";
        await output.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"{range}: {count:N0} {noun} in the last day"));
        if (count == 0) return;
        foreach (var field in Fields)
        {
            var answer = await client.SearchAsync(events with { Kind = SearchKind.Values, Field = field, Limit = ValuesMax }, cancel);
            if (answer.Json is not { } json) continue;
            var values = json.GetProperty("values").EnumerateArray().Select(one => string.Create(
                CultureInfo.InvariantCulture, $"{Text(one.GetProperty("value"))} ({one.GetProperty("count").GetInt64():N0})")).ToList();
            if (values.Count > 0) await output.WriteLineAsync(Output.Printable($"  {field}: {string.Join(", ", values)}"));
        }

        if ((await client.SearchAsync(events, cancel)).Json is not { } newest) return;
        foreach (var one in newest.GetProperty("events").EnumerateArray())
            await output.WriteLineAsync($"  {EventLine.Of(one.GetRawText())}");
    }

    private static string Text(JsonElement value) => value.ValueKind == JsonValueKind.String ? value.GetString() ?? "" : value.GetRawText();
}
