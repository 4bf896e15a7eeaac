using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace Massif.Mis.Edge.Tests.Enforcers.Decisions;

/// <summary>
/// A network namespace with a firewall of its own, a listener behind it, and one link to this machine. Its addresses are from
/// 198.18.0.0/15, which RFC 2544 keeps for tests.
/// </summary>
internal sealed class GuardedMachine : IAsyncDisposable
{
    private const int Port = 4433;
    private readonly string _name = string.Create(CultureInfo.InvariantCulture, $"guarded-{Environment.ProcessId}");
    private readonly string _link = string.Create(CultureInfo.InvariantCulture, $"g{Environment.ProcessId}");
    private readonly List<System.Diagnostics.Process> _processes = [];

    /// <summary>Gets the address of this machine on which the edge listens. It is never blocked.</summary>
    public static IPAddress Here { get; } = AddressOf(0);

    /// <summary>Gets two other addresses of this machine, which together are a network.</summary>
    public static IReadOnlyList<IPAddress> Senders { get; } = [AddressOf(2), AddressOf(3)];

    private static IPAddress Guarded { get; } = AddressOf(1);

    public static async Task<GuardedMachine> CreateAsync()
    {
        var machine = new GuardedMachine();
        var link = machine._link;
        await RunAsync("ip", "netns", "add", machine._name);
        await RunAsync("ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", machine._name);
        await RunAsync("ip", "addr", "add", $"{Here}/32", "peer", $"{Guarded}", "dev", link);
        foreach (var sender in Senders) await RunAsync("ip", "addr", "add", $"{sender}/32", "dev", link);
        await RunAsync("ip", "link", "set", link, "up");
        await machine.InsideAsync("ip", "addr", "add", $"{Guarded}/32", "peer", $"{Here}", "dev", "eth0");
        await machine.InsideAsync("ip", "link", "set", "eth0", "up");
        await machine.InsideAsync("ip", "route", "add", $"{Senders[0]}/31", "dev", "eth0");
        machine.Start("openssl", "s_server", "-quiet", "-nocert", "-accept", $"{Guarded}:{Port}");
        return machine;
    }

    /// <summary>Starts a program there.</summary>
    public void Start(params string[] command)
    {
        var process = Shell.Start("ip", ["netns", "exec", _name, .. command]); // Which the program replaces, with the same process id.
        _processes.Add(process);
        process.OutputDataReceived += (_, _) => { };
        process.ErrorDataReceived += (_, _) => { };
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>Runs a program there and returns what it printed.</summary>
    public Task<string> InsideAsync(params string[] command) => RunAsync("ip", ["netns", "exec", _name, .. command]);

    /// <summary>Returns whether a connection from one of the addresses of this machine succeeds.</summary>
    public static async Task<bool> ConnectsAsync(IPAddress from)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(from, 0));
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(5)); // The firewall answers a blocked attempt at once.
        try
        {
            await socket.ConnectAsync(new IPEndPoint(Guarded, Port), timeout.Token);
            return true;
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        await RunAsync("ip", "link", "delete", _link); // With the namespace it would go some time later, and the next test needs its name.
        await RunAsync("ip", "netns", "delete", _name);
    }

    private static async Task<string> RunAsync(string program, params string[] arguments)
    {
        var done = await Shell.RunAsync(program, arguments);
        Assert.True(done.Code == 0, $"{program} {string.Join(' ', arguments)}: {done.Error}");
        return done.Output;
    }

    // Four addresses for each process, so that two runs of tests do not meet.
    private static IPAddress AddressOf(int number)
    {
        var host = ((Environment.ProcessId & 0x7FFF) << 2) + number;
        return new([198, (byte)(18 + (host >> 16)), (byte)(host >> 8), (byte)host]);
    }
}
