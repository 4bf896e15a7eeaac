using System.Net;
using System.Text.Json;
using Massif.Contracts;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.BadDays;

/// <summary>The commands for the two edges of a domain, as an operator and a firewall see them.</summary>
internal sealed class EdgeCommands(LiveDomain domain)
{
    private static readonly HttpClient Http = HttpClients.Create(Wait.Hang);

    public static string[] Edges { get; } = ["edge1", "edge2"];

    /// <summary>Runs <c>massif block</c>, or a subcommand of <c>massif command</c>.</summary>
    public Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments) =>
        InProcess.RunAsync([.. arguments[0] == "block" ? arguments : ["command", .. arguments], "--domain", domain.Home]);

    /// <summary>Runs a command that only reads. It is repeated while the cores are too busy to answer.</summary>
    public async Task<string> ReadAsync(params string[] arguments)
    {
        var (code, output, error) = (0, "", "");
        await Wait.UntilAsync(
            async () =>
            {
                (code, output, error) = await domain.TryAsync(arguments);
                return code == 0;
            },
            () => output + error);
        return output;
    }

    /// <summary>Returns the commands that <c>ls</c> shows.</summary>
    public async Task<List<CommandRecord>> ListAsync(params string[] options) =>
        Records(await ReadAsync(["command", "ls", "--json", .. options]));

    /// <summary>Orders one thing, and returns its id.</summary>
    public async Task<string> OrderAsync(params string[] arguments)
    {
        var (code, output, error) = await RunAsync([.. arguments, "--json"]);
        // On a busy machine an edge can need longer to lift a block than the command line waits.
        Assert.True(code == 0 || output.Contains("not lifted yet", StringComparison.Ordinal), output + error);
        return Assert.Single(Records(output)).Id;
    }

    /// <summary>Blocks an address, waits until it is in force at all edges, and returns the id.</summary>
    public async Task<string> DenyAsync(string address)
    {
        var id = await OrderAsync("block", address, "--yes");
        await UntilAsync(id, CommandStage.Active);
        return id;
    }

    /// <summary>Waits until a command has this state at all its edges.</summary>
    public async Task<CommandRecord> UntilAsync(string id, CommandStage state)
    {
        var shown = "";
        await Wait.UntilAsync(
            async () => Records(shown = await ReadAsync("command", "show", id, "--json"))[0].Edges.All(place => place.State == state),
            () => $"it is not {state} at all edges: {shown}");
        return Records(shown)[0];
    }

    /// <summary>Asks an edge for all its blocks, as a remediation component of CrowdSec does at its start.</summary>
    public Task<(HttpStatusCode Status, string Text)> AskAsync(string edge, string? key = null) =>
        AskAsync(domain, edge, key);

    /// <summary>The same for an edge of another domain.</summary>
    public static async Task<(HttpStatusCode Status, string Text)> AskAsync(
        LiveDomain domain, string edge, string? key = null)
    {
        var options = EdgeOptions.Of(domain[edge]).Commands.Enforcers.OfType<DecisionsOptions>().Single();
        using var request = new HttpRequestMessage(HttpMethod.Get, $"http://{options.Address}/v1/decisions/stream?startup=true");
        request.Headers.Add("X-Api-Key", key ?? File.ReadLines(options.KeyFile).First(line => !line.StartsWith('#')).Split(' ')[1]);
        try
        {
            using var answer = await Http.SendAsync(request);
            return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
        }
        catch (HttpRequestException silence)
        {
            return (0, silence.Message);
        }
    }

    /// <summary>Waits until the blocks of an edge meet a condition, and returns them by their addresses.</summary>
    public async Task<Dictionary<string, JsonElement>> BlocksAsync(string edge, Func<ICollection<string>, bool> holds)
    {
        var (blocks, text) = (new Dictionary<string, JsonElement>(), "");
        await Wait.UntilAsync(
            async () =>
            {
                (var status, text) = await AskAsync(edge);
                if (status != HttpStatusCode.OK) return false;
                var list = JsonElement.Parse(text).GetProperty("new");
                blocks = list.ValueKind == JsonValueKind.Null
                    ? []
                    : list.EnumerateArray().ToDictionary(one => one.GetProperty("value").GetString()!);
                return holds(blocks.Keys);
            },
            () => $"{edge} answers: {text}. {domain.LastWords(edge)}");
        return blocks;
    }

    private static List<CommandRecord> Records(string lines) =>
        [.. lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => CommandRecord.FromJson(line)!)];
}
