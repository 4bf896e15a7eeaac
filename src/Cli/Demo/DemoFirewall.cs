using System.Net;
using System.Text.Json;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli;

/// <summary>A range of addresses that the simulated firewall blocks.</summary>
/// <param name="Address">The range.</param>
/// <param name="Command">The id of the command behind it.</param>
internal sealed record DemoBlock(string Address, string Command);

/// <summary>Where the first edge of a demonstration says what is blocked.</summary>
/// <param name="Address">The address of the API of CrowdSec's remediation components.</param>
/// <param name="Key">The value for the header X-Api-Key.</param>
internal sealed record DemoDecisions(string Address, string Key);

/// <summary>A firewall that blocks nothing, but shows what it would block: it asks an edge, as real ones do.</summary>
internal sealed class DemoFirewall : IDisposable
{
    private readonly HttpClient _http = HttpClients.Create(TimeSpan.FromSeconds(2));
    private readonly Uri _list;

    /// <summary>Makes the firewall for an edge.</summary>
    public DemoFirewall(NodeOptions edge)
    {
        var options = EdgeOptions.Of(edge).Commands.Enforcers.OfType<DecisionsOptions>().First();
        var key = File.ReadLines(options.KeyFile).First(line => !line.StartsWith('#')).Split(' ')[1];
        Source = new($"http://{options.Address}", key);
        _list = new($"{Source.Address}/v1/decisions/stream?startup=true");
        _http.DefaultRequestHeaders.Add("X-Api-Key", key);
    }

    /// <summary>Gets where it asks.</summary>
    public DemoDecisions Source { get; }

    /// <summary>Gets what it blocks.</summary>
    public IReadOnlyList<DemoBlock> Blocks { get; private set; } = [];

    /// <summary>Asks the edge again. While there is no answer, everything stays as it is.</summary>
    public async Task<IReadOnlyList<DemoBlock>> AskAsync(CancellationToken cancel)
    {
        try
        {
            using var answer = await _http.GetAsync(_list, cancel);
            if (answer.StatusCode != HttpStatusCode.OK) return Blocks;
            using var json = JsonDocument.Parse(await answer.Content.ReadAsStringAsync(cancel));
            if (json.RootElement.GetProperty("new") is not { ValueKind: JsonValueKind.Array } list) return Blocks = [];
            Blocks = [.. list.EnumerateArray().Select(one => new DemoBlock(
                one.GetProperty("value").GetString() ?? "", (one.GetProperty("scenario").GetString() ?? "").Split('/', ':')[1]))];
        }
        catch (Exception silence) when (silence is HttpRequestException or JsonException or OperationCanceledException)
        {
            cancel.ThrowIfCancellationRequested();
        }

        return Blocks;
    }

    /// <inheritdoc />
    public void Dispose() => _http.Dispose();
}
