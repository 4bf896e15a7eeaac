using System.Net;
using System.Text.Json;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Decisions;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>A list for remediation components that runs, and a component that asks it.</summary>
internal sealed class RunningDecisions : IAsyncDisposable
{
    public const string Key = "0123456789abcdef0123456789abcdef";

    private readonly HttpClient _client = new();
    private readonly TimeProvider _time;
    private DecisionsEnforcer _enforcer;
    private DecisionsOptions _options;

    private RunningDecisions(DecisionsOptions options, TimeProvider time, DecisionsEnforcer enforcer) =>
        (_options, _time, _enforcer) = (options with { Address = enforcer.EndPoint }, time, enforcer);

    public static string Folder { get; } = Directory.CreateTempSubdirectory("massif-decisions-").FullName;

    public Counters Counters { get; private set; } = new();

    public IPEndPoint EndPoint => _enforcer.EndPoint;

    public string KeyFile => _options.KeyFile;

    private string State => _options.KeyFile + ".state";

    public static async Task<RunningDecisions> StartAsync(
        TimeProvider time, Func<DecisionsOptions, DecisionsOptions>? change = null, Func<EnforcerContext, EnforcerContext>? observe = null)
    {
        var options = new DecisionsOptions(OwnAddress.AnyPort, Path.Combine(Folder, Path.GetRandomFileName()));
        options = change?.Invoke(options) ?? options;
        WriteKeys(options.KeyFile, $"fw {Key}\n");
        var counters = new Counters();
        return new(options, time, await OpenAsync(options, counters, time, observe)) { Counters = counters };
    }

    public static void WriteKeys(string file, string text)
    {
        File.WriteAllText(file, text);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    /// <summary>Returns a block that ends so long after <paramref name="now"/>.</summary>
    public static Block Block(string range, DateTimeOffset now, TimeSpan length, string reason = "") =>
        new(AddressRange.Parse(range, out _)!.Value, now + length, "0123456789abcdef", reason);

    public Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(params IReadOnlyList<Block> blocks) =>
        _enforcer.ApplyAsync(blocks, CancellationToken.None);

    /// <summary>Stops the edge and starts it again, with the same files and the same port.</summary>
    public async Task RestartAsync()
    {
        await _enforcer.DisposeAsync();
        _enforcer = await OpenAsync(_options, Counters = new(), _time);
    }

    /// <summary>Asks as a component does.</summary>
    public async Task<(int Status, string Body)> AskAsync(
        string path, string program = "crowdsec-nginx-bouncer/v1.1.3", string? key = Key, string method = "GET")
    {
        var scheme = _options.Tls is null ? "http" : "https";
        using var request = new HttpRequestMessage(new(method), $"{scheme}://{EndPoint}{path}");
        if (key is not null) request.Headers.Add("X-Api-Key", key);
        request.Headers.TryAddWithoutValidation("User-Agent", program);
        using var answer = await _client.SendAsync(request);
        return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    /// <summary>Asks for the changes, and returns the values that were deleted and those that are new.</summary>
    public async Task<(string Deleted, string New)> ChangesAsync(string query = "", string program = "crowdsec-nginx-bouncer/v1.1.3")
    {
        var (status, body) = await AskAsync("/v1/decisions/stream" + query, program);
        Assert.Equal(200, status);
        using var json = JsonDocument.Parse(body);
        return (Values(json.RootElement.GetProperty("deleted")), Values(json.RootElement.GetProperty("new")));
    }

    public static string Values(JsonElement list) => list.ValueKind == JsonValueKind.Null
        ? ""
        : string.Join(' ', list.EnumerateArray().Select(one => one.GetProperty("value").GetString()));

    public long Count(string name) => Counters.All().Single(counter => counter.Name == name).Value;

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _enforcer.DisposeAsync();
        File.Delete(KeyFile);
        if (Directory.Exists(State)) Directory.Delete(State, recursive: true);
    }

    private static Task<DecisionsEnforcer> OpenAsync(
        DecisionsOptions options, Counters counters, TimeProvider time, Func<EnforcerContext, EnforcerContext>? observe = null)
    {
        var state = Directory.CreateDirectory(options.KeyFile + ".state").FullName;
        var context = new EnforcerContext(state, counters, NullLogger.Instance);
        return DecisionsEnforcer.OpenAsync(options, observe?.Invoke(context) ?? context, time);
    }
}
