using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>An engine with the answers of Docker on a socket, which can restart, forget its events and answer only half.</summary>
internal sealed class FakeEngine(string socket) : IAsyncDisposable
{
    private const int EventsMax = 256;
    private const long Second = 1_000_000_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, FakeContainer> _containers = [];
    private readonly List<(long Time, string Text)> _events = [];
    private TaskCompletionSource _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _running = new();
    private WebApplication? _web;
    private long _time;

    /// <summary>Gets or sets how many of the next answers end in the middle.</summary>
    public int HalfAnswers { get; set; }

    /// <summary>Gets or sets whether the times of lines have only whole seconds, as those of podman.</summary>
    public bool HasWholeSeconds { get; set; }

    /// <summary>Gets or sets whether events are lost, as if there had been more than the engine remembers.</summary>
    public bool IsForgetful { get; set; }

    /// <summary>Gets or sets the answer about a container that is not there.</summary>
    public (int Status, string Text) Missing { get; set; } = (StatusCodes.Status404NotFound, """{"message":"No such container"}""");

    public async Task StartAsync()
    {
        File.Delete(socket);
        _running = new();
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.ListenUnixSocket(socket));
        _web = builder.Build();
        _web.Run(AnswerAsync);
        await _web.StartAsync();
    }

    /// <summary>Ends all connections. The containers remain, the events do not.</summary>
    public async Task StopAsync()
    {
        if (_web is null) return;
        await _running.CancelAsync();
        await _web.DisposeAsync();
        _running.Dispose();
        (_web, HalfAnswers) = (null, 0);
        lock (_gate) _events.Clear();
    }

    public ValueTask DisposeAsync() => new(StopAsync());

    public void Run(string name, string image = "docker.io/library/nginx:1.27", bool hasTerminal = false) => Change(() =>
    {
        var id = Convert.ToHexStringLower(Encoding.UTF8.GetBytes(name)).PadRight(64, '0');
        _containers[name] = new(id, name, image, hasTerminal) { Started = Next() };
        Tell(_containers[name], "create");
        Tell(_containers[name], "start");
    });

    /// <summary>Runs a container that is gone before anybody can ask for it.</summary>
    public void RunShort(string name) => Change(() =>
    {
        var container = new FakeContainer("5".PadRight(64, '0'), name, "shop", HasTerminal: false);
        foreach (var action in new[] { "create", "start", "die", "destroy" }) Tell(container, action);
    });

    public void End(string name, int exitCode) => Change(() =>
    {
        (_containers[name].Status, _containers[name].ExitCode) = ("exited", exitCode);
        Tell(_containers[name], "die");
    });

    /// <summary>Ends a container that the engine removes by itself.</summary>
    public void EndAndRemove(string name) => Change(() =>
    {
        var container = _containers[name];
        _containers.Remove(name);
        Tell(container, "die");
        Tell(container, "destroy");
    });

    public void Remove(string name) => Change(() =>
    {
        var container = _containers[name];
        _containers.Remove(name);
        Tell(container, "destroy");
    });

    public void Restart(string name) => Change(() =>
    {
        (_containers[name].Status, _containers[name].Started) = ("running", Next());
        Tell(_containers[name], "start");
    });

    public void Rename(string name, string to) => Change(() =>
    {
        _containers.Remove(name, out var container);
        Tell(_containers[to] = container! with { Name = to }, "rename");
    });

    /// <summary>Reports the update of a service, with a time that is some nanoseconds in the past.</summary>
    public void Scale(string name, long age) => Change(() =>
    {
        var about = new Dictionary<string, string> { ["name"] = name, ["replicas.old"] = "1", ["replicas.new"] = "3" };
        var (place, actor) = (Next(), new { ID = "s1", Attributes = about });
        _events.Add((place, JsonSerializer.Serialize(new { Type = "service", Action = "update", Actor = actor, timeNano = place - age })));
    });

    public void Write(string name, string line, int source = 1, bool hasBreak = true) => Change(() =>
        _containers[name].Lines.Add((Next(), source, !hasBreak ? line : _containers[name].HasTerminal ? line + "\r\n" : line + "\n")));

    private void Change(Action change)
    {
        lock (_gate)
        {
            change();
            _news.SetResult();
            _news = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Returns a time that no other event or line has. A larger step would date them in the future.</summary>
    private long Next() => _time = Math.Max(_time + 100, (DateTime.UtcNow - DateTime.UnixEpoch).Ticks * 100);

    private void Tell(FakeContainer container, string action)
    {
        if (IsForgetful || _web is null) return;
        var about = new Dictionary<string, string> { ["name"] = container.Name, ["image"] = container.Image };
        if (action == "die") about["exitCode"] = container.ExitCode.ToString(CultureInfo.InvariantCulture);
        var time = Next();
        var text = JsonSerializer.Serialize(new
        {
            status = action,
            id = container.Id,
            Type = "container",
            Action = action,
            Actor = new { ID = container.Id, Attributes = about },
            scope = "local",
            time = time / Second,
            timeNano = time,
        });
        _events.Add((time, text));
        if (_events.Count > EventsMax) _events.RemoveAt(0);
    }

    private async Task AnswerAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var since = long.Parse(context.Request.Query["since"].FirstOrDefault("0")!, CultureInfo.InvariantCulture) * Second;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(_running.Token, context.RequestAborted);
        try
        {
            if (path is ["events"]) await EventsAsync(context.Response, since, end.Token);
            else if (path is ["containers", "json"]) await SayAsync(context, List());
            else if (path is ["containers", var id, "json"]) await SayAsync(context, Inspect(id));
            else if (path is ["containers", var of, "logs"]) await LogAsync(context, of, since, end.Token);
            else context.Response.StatusCode = StatusCodes.Status400BadRequest;
        }
        catch (OperationCanceledException)
        {
            context.Abort();
        }
    }

    private string List()
    {
        lock (_gate) return JsonSerializer.Serialize(_containers.Values.Select(one => new { one.Id, Names = new[] { $"/{one.Name}" } }));
    }

    private string? Inspect(string id)
    {
        lock (_gate)
        {
            return Find(id) is not { } one ? null : JsonSerializer.Serialize(new
            {
                one.Id,
                Name = $"/{one.Name}",
                State = new { one.Status, one.ExitCode, StartedAt = Time(one.Started, isWhole: false) },
                Config = new { one.Image, Tty = one.HasTerminal },
            });
        }
    }

    private async Task SayAsync(HttpContext context, string? text)
    {
        if (text is null) context.Response.StatusCode = Missing.Status;
        text ??= Missing.Text;
        var isHalf = HalfAnswers > 0;
        if (isHalf) HalfAnswers--;
        await context.Response.WriteAsync(isHalf ? text[..(text.Length / 2)] : text);
    }

    private async Task EventsAsync(HttpResponse response, long since, CancellationToken end)
    {
        await response.StartAsync(end);
        for (var told = since - 1; ;)
        {
            Task news;
            List<(long Time, string Text)> events;
            lock (_gate) (news, events) = (_news.Task, [.. _events.Where(one => one.Time > told)]);
            foreach (var (time, text) in events)
            {
                await response.WriteAsync(text + "\n", end);
                told = time;
            }

            await response.Body.FlushAsync(end);
            await news.WaitAsync(end);
        }
    }

    private async Task LogAsync(HttpContext context, string id, long since, CancellationToken end)
    {
        await context.Response.StartAsync(end);
        for (var told = 0; ;)
        {
            Task news;
            List<(long Time, int Source, string Text)> lines;
            FakeContainer? container;
            bool isRunning;
            lock (_gate)
            {
                (news, container) = (_news.Task, Find(id));
                lines = [.. container?.Lines.Skip(told) ?? []];
                isRunning = container is { Status: "running" };
            }

            told += lines.Count;
            foreach (var (time, source, text) in lines.Where(line => line.Time >= since))
                await context.Response.Body.WriteAsync(
                    Frame(container!.HasTerminal, source, $"{Time(time, HasWholeSeconds)} {text}"), end);
            await context.Response.Body.FlushAsync(end);
            if (!isRunning) return;
            await news.WaitAsync(end);
        }
    }

    private FakeContainer? Find(string id) => _containers.Values.FirstOrDefault(one => one.Id == id);

    private static string Time(long time, bool isWhole) => DateTime.UnixEpoch.AddTicks(time / 100).ToString(
        isWhole ? "yyyy-MM-dd'T'HH:mm:ss'Z'" : "yyyy-MM-dd'T'HH:mm:ss.fffffff'00Z'", CultureInfo.InvariantCulture);

    private static byte[] Frame(bool hasTerminal, int source, string text)
    {
        if (hasTerminal) return Encoding.UTF8.GetBytes(text);
        var bytes = Encoding.UTF8.GetBytes(text);
        byte[] frame = [(byte)source, 0, 0, 0, 0, 0, 0, 0, .. bytes];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(4), bytes.Length);
        return frame;
    }

    private sealed record FakeContainer(string Id, string Name, string Image, bool HasTerminal)
    {
        public string Status { get; set; } = "running";

        public int ExitCode { get; set; }

        public long Started { get; set; }

        public List<(long Time, int Source, string Text)> Lines { get; } = [];
    }
}
