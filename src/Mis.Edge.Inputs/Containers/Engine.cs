using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>A container as its engine describes it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Image">The name of its image.</param>
/// <param name="Status">created, running, paused, exited and the like.</param>
/// <param name="Started">When it was started last, as the engine writes it.</param>
/// <param name="ExitCode">How it ended last.</param>
internal sealed record Container(string Id, string Name, string Image, string Status, string Started, int ExitCode)
{
    /// <summary>Gets whether its processes run or can go on.</summary>
    public bool IsRunning => Status is "running" or "paused" or "restarting" or "stopping";

    /// <summary>Gets when it was created, as the engine writes it.</summary>
    [JsonIgnore]
    public string? Created { get; init; }

    /// <summary>Gets when it last exited, as the engine writes it.</summary>
    [JsonIgnore]
    public string? Finished { get; init; }

    /// <summary>Gets its task; null if it belongs to no service.</summary>
    [JsonIgnore]
    public SwarmTask? Swarm { get; init; }
}

/// <summary>The Swarm task that a container runs, according to its labels.</summary>
/// <param name="Id">The ID of the task.</param>
/// <param name="Service">The name of its service.</param>
/// <param name="ServiceId">The ID of its service.</param>
internal sealed record SwarmTask(string Id, string Service, string ServiceId);

/// <summary>One event of a container or a Swarm service.</summary>
/// <param name="Time">Nanoseconds since 1970 UTC.</param>
/// <param name="Action">What happened, in the words of the engine.</param>
/// <param name="Id">The id of the container or service.</param>
/// <param name="Name">Its name.</param>
/// <param name="Image">The name of its image.</param>
/// <param name="ExitCode">How it ended; null for other events.</param>
internal sealed record ContainerEvent(long Time, string Action, string Id, string Name, string Image, string? ExitCode)
{
    /// <summary>Gets whether it is about a service. Its image is then empty, unless an update changes it.</summary>
    public bool IsOfService { get; init; }

    /// <summary>Gets the task of a container; null if it belongs to no service.</summary>
    public SwarmTask? Swarm { get; init; }

    /// <summary>Gets the number of replicas of a service before an update; empty unless that changes it.</summary>
    public string ReplicasOld { get; init; } = "";

    /// <summary>Gets the number of replicas after that update.</summary>
    public string ReplicasNew { get; init; } = "";
}

/// <summary>
/// The interface of Docker (Docker Engine API 1.24 and later) on a local socket, which podman has too. Paths without a version mean the
/// newest.
/// </summary>
/// <remarks>Its answers have no limit, because who controls the engine controls the machine.</remarks>
/// <param name="socket">The path of the socket.</param>
internal sealed class Engine(string socket) : IDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(10);

    // Podman answers so, with status 500, if a container is removed while it answers.
    private static readonly string[] GoneCauses = ["{\"cause\":\"no such container\"", "{\"cause\":\"container has already been removed\""];

    private readonly HttpClient _http = new(new SocketsHttpHandler { ConnectCallback = (_, cancel) => ConnectAsync(socket, cancel) })
    {
        BaseAddress = new("http://engine/"),
        Timeout = Timeout.InfiniteTimeSpan, // Events and logs have no end.
    };

    /// <summary>Returns the ids of all containers.</summary>
    /// <exception cref="IOException">The engine does not answer as it should.</exception>
    public async Task<IReadOnlyList<string>> ListAsync(CancellationToken cancel)
    {
        using var list = await AskAsync("containers/json?all=1", cancel) ?? throw new IOException("the engine returned no container list");
        if (list.RootElement.ValueKind != JsonValueKind.Array) throw new IOException("the engine returned an invalid container list");
        return [.. list.RootElement.EnumerateArray().Select(one => Text(one, "Id")).Where(id => id.Length > 0)];
    }

    /// <summary>Returns a container and whether it has a terminal; null if it is gone.</summary>
    /// <exception cref="IOException">The engine does not answer as it should.</exception>
    public async Task<(Container Container, bool HasTerminal)?> InspectAsync(string id, CancellationToken cancel)
    {
        using var found = await AskAsync($"containers/{Uri.EscapeDataString(id)}/json", cancel);
        if (found is null) return null;
        var (root, state, config) = (found.RootElement, Part(found.RootElement, "State"), Part(found.RootElement, "Config"));
        var status = Text(state, "Status");
        if (status.Length == 0) throw new IOException($"the engine returned no state for container {id}");
        var (name, exitCode) = (Text(root, "Name").TrimStart('/'), (int)Integer(state, "ExitCode"));
        var container = new Container(id, name, Text(config, "Image"), status, Text(state, "StartedAt"), exitCode)
        {
            Created = Text(root, "Created"),
            Finished = Text(state, "FinishedAt"),
            Swarm = TaskOf(Part(config, "Labels")),
        };
        return (container, Part(config, "Tty").ValueKind == JsonValueKind.True);
    }

    /// <summary>Returns the log of a container from a second on, and then what it writes until it ends; null if it is gone.</summary>
    /// <exception cref="IOException">The engine cannot read this log.</exception>
    public Task<Stream?> LogsAsync(string id, long since, CancellationToken cancel) => OpenAsync(
        $"containers/{Uri.EscapeDataString(id)}/logs?follow=1&stdout=1&stderr=1&timestamps=1&since={Number(since)}", cancel);

    /// <summary>Returns the events of containers and services from a second on: those that the engine remembers, then new ones.</summary>
    /// <exception cref="IOException">The connection is broken.</exception>
    public async IAsyncEnumerable<ContainerEvent> EventsAsync(
        long since, [EnumeratorCancellation] CancellationToken cancel)
    {
        var filter = Uri.EscapeDataString("""{"type":["container","service"]}""");
        await using var stream = await OpenAsync($"events?since={Number(since)}&filters={filter}", cancel)
            ?? throw new IOException("the engine returned no event stream");
        using var reader = new StreamReader(stream);
        while (await reader.ReadLineAsync(cancel) is { } line)
        {
            if (line.Length > 0 && Read(line) is { } one) yield return one;
        }
    }

    /// <summary>Reads a time of the engine, as nanoseconds since 1970 UTC; null for the year 1, which means never.</summary>
    public static long? TimeOf(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        && time.UtcDateTime.Year is >= 1970 and < 2100
            ? (time - DateTimeOffset.UnixEpoch).Ticks * 100
            : null;

    /// <inheritdoc />
    public void Dispose() => _http.Dispose();

    private static ContainerEvent? Read(string line)
    {
        using var json = Parse(line);
        var root = json.RootElement;
        var type = Text(root, "Type");
        if (type is not ("container" or "service")) return null;
        var actor = Part(root, "Actor");
        var about = Part(actor, "Attributes");
        var exit = Text(about, "exitCode") is { Length: > 0 } code ? code : Text(about, "containerExitCode"); // podman says the second.
        var action = Text(root, "Action");
        var end = action is "die" or "died" ? exit : null;
        var one = new ContainerEvent(Integer(root, "timeNano"), action, Text(actor, "ID"), Text(about, "name"), Text(about, "image"), end);
        return type == "container" ? one with { Swarm = TaskOf(about) } : one with
        {
            IsOfService = true,
            Image = Text(about, "image.new"),
            ReplicasOld = Text(about, "replicas.old"),
            ReplicasNew = Text(about, "replicas.new"),
        };
    }

    private static SwarmTask? TaskOf(JsonElement labels) => Text(labels, "com.docker.swarm.service.id") is { Length: > 0 } service
        ? new(Text(labels, "com.docker.swarm.task.id"), Text(labels, "com.docker.swarm.service.name"), service)
        : null;

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancel)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancel);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task<JsonDocument?> AskAsync(string path, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(AnswerTimeout);
        try
        {
            await using var answer = await OpenAsync(path, limit.Token);
            if (answer is null) return null;
            using var reader = new StreamReader(answer);
            return Parse(await reader.ReadToEndAsync(limit.Token));
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new IOException("the container engine is not responding");
        }
    }

    private async Task<Stream?> OpenAsync(string path, CancellationToken cancel)
    {
        try
        {
            var answer = await _http.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, cancel);
            if (answer.StatusCode == HttpStatusCode.OK) return await answer.Content.ReadAsStreamAsync(cancel);
            using (answer)
            {
                if (answer.StatusCode == HttpStatusCode.NotFound) return null;
                var reason = await answer.Content.ReadAsStringAsync(cancel);
                if (Array.Exists(GoneCauses, cause => reason.StartsWith(cause, StringComparison.Ordinal))) return null;
                throw new IOException($"the container engine returned status {(int)answer.StatusCode}: {reason.Trim()}");
            }
        }
        catch (HttpRequestException failure)
        {
            var reason = File.Exists(socket) ? failure.GetBaseException().Message : "no such socket; check that the engine is running";
            throw new IOException($"cannot connect to the container engine at {socket}: {reason}", failure);
        }
    }

    private static JsonDocument Parse(string text)
    {
        try
        {
            return JsonDocument.Parse(text);
        }
        catch (JsonException failure)
        {
            throw new IOException("the container engine sent an incomplete response", failure);
        }
    }

    private static JsonElement Part(JsonElement of, string name) =>
        of.ValueKind == JsonValueKind.Object && of.TryGetProperty(name, out var part) ? part : default;

    private static string Text(JsonElement of, string name) =>
        Part(of, name) is { ValueKind: JsonValueKind.String } text ? text.GetString()! : "";

    private static long Integer(JsonElement of, string name) =>
        Part(of, name) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt64(out var value) ? value : 0;

    private static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);
}
