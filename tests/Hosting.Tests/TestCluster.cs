using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Provisioning;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Tests;

/// <summary>A node and its members in one process, on loopback.</summary>
internal sealed class TestCluster : IAsyncDisposable
{
    public const string Build = "1.0+test";

    private readonly string _home = Directory.CreateTempSubdirectory("massif-cluster-").FullName;
    private readonly FreePorts _ports = new();
    private readonly List<MemberNode> _members = [];
    private CancellationTokenSource? _stop;
    private Task _running = Task.CompletedTask;

    public TestCluster() => Core = NewMachine("core1");

    public Machine Core { get; }

    public NodeMembers Node { get; private set; } = null!;

    public Lines Log { get; } = new();

    public string File => Path.Combine(_home, MemberList.FileName);

    public static string TextOf(MemberReply reply) => reply.Error ?? Encoding.UTF8.GetString(reply.Body.Span);

    public Machine NewMachine(string id, string host = "127.0.0.1")
    {
        var (certificate, key, pin) = MemberOptions.MakeKeys("test", id, DateTimeOffset.UtcNow);
        return new(certificate, key, new(id, new(host, _ports.Next()), pin));
    }

    public void List(params MemberAddress[] members) => List(100, members);

    public void List(int spareAbove, params MemberAddress[] members)
    {
        var list = new MemberList(Core.Listed.Address, members) { SpareAbovePercent = spareAbove };
        System.IO.File.WriteAllText(File + ".new", list.ToYaml("core1"));
        System.IO.File.Move(File + ".new", File, overwrite: true);
    }

    public void StartNode()
    {
        var certificate = Core.Certificate();
        Node = new(File, "core1", () => certificate, Build, Log);
        Node.Configure("first"u8.ToArray());
        _stop = new();
        _running = Task.Run(() => Node.Service.RunAsync(_stop.Token));
    }

    public async Task StopNodeAsync()
    {
        if (_stop is null) return;
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        _stop.Dispose();
        _stop = null;
    }

    public MemberNode StartMember(Machine machine, Services? services = null, string build = Build, MemberAddress? node = null)
    {
        services ??= new(machine.Listed.Id);
        var options = new MemberOptions(machine.Listed.Id, machine.Listed.Address, node ?? Core.Listed);
        _members.Add(MemberNode.Start(options, machine.Certificate(), build, services, services, Log));
        return _members[^1];
    }

    public MemberReport Report(string id) => Node.Reports.FirstOrDefault(report => report.Id == id) ?? new(Trouble: "not listed");

    public Task UntilAsync(Func<bool> holds) => UntilAsync(() => Task.FromResult(holds()));

    public Task UntilAsync(Func<Task<bool>> holds) =>
        Wait.UntilAsync(holds, () => string.Join('\n', Node.Reports) + '\n' + _running.Exception + '\n' + string.Join('\n', Log.All));

    /// <summary>Waits until eight consecutive requests get exactly these replies.</summary>
    public Task RepliesAsync(Func<ulong, Task<MemberReply>> send, params string[] expected) => UntilAsync(async () =>
    {
        var replies = new SortedSet<string>(StringComparer.Ordinal);
        for (var key = 0UL; key < 8; key++) replies.Add(TextOf(await send(key)));
        Log.All.Enqueue(string.Join(", ", replies));
        return replies.SequenceEqual(expected);
    });

    public Task RoutesAsync(params string[] expected) =>
        RepliesAsync(_ => Node.RouteAsync("x"u8.ToArray(), TimeSpan.FromSeconds(5)), expected);

    public Task PlacesAsync(params string[] expected) =>
        RepliesAsync(key => Node.PlaceAsync(key, "x"u8.ToArray(), TimeSpan.FromSeconds(5)), expected);

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_members.Select(member => member.DisposeAsync().AsTask()).Append(StopNodeAsync()));
        _ports.Dispose();
        Directory.Delete(_home, recursive: true);
    }

    public sealed record Machine(string Pem, string Key, MemberAddress Listed)
    {
        public X509Certificate2 Certificate() => X509Certificate2.CreateFromPem(Pem, Key);
    }

    /// <summary>Workers reply with the member's ID and the setup, and the store with the ID.</summary>
    public sealed class Services(string id) : IMemberWork, IMemberStore
    {
        public string? Error { get; set; }

        public bool IsFull => Error is not null;

        public Func<IMemberWorker> Prepare(ReadOnlyMemory<byte> setup) => setup.Span.SequenceEqual("bad"u8)
            ? throw new InvalidDataException("bad setup")
            : () => new Echo($"{id} {Encoding.UTF8.GetString(setup.Span)}");

        public async Task<ReadOnlyMemory<byte>> HandleAsync(ReadOnlyMemory<byte> request, CancellationToken cancel)
        {
            if (request.Span.SequenceEqual("hang"u8)) await new TaskCompletionSource().Task;
            if (request.Span.SequenceEqual("fail"u8)) throw new IOException("no space");
            return request.Length > 100 ? request : Encoding.UTF8.GetBytes(id);
        }
    }

    public sealed class Lines : ILogger
    {
        public ConcurrentQueue<string> All { get; } = [];

        public bool Has(string part) => All.Any(line => line.Contains(part, StringComparison.Ordinal));

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            All.Enqueue(formatter(state, exception));
    }

    private sealed class Echo(string reply) : IMemberWorker
    {
        public ReadOnlyMemory<byte> Process(ReadOnlyMemory<byte> request) => Encoding.UTF8.GetBytes(reply);
    }
}
