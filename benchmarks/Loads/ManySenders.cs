using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>Many machines that send over TCP, each with its own address on loopback and its own host name, as fast as they may.</summary>
internal sealed class ManySenders : IDisposable
{
    private const int LinesOfEach = 16;

    private static readonly string[] Lines = [.. SyslogLines.Current()];

    private readonly Connections _connections;
    private readonly List<(Socket Socket, byte[] Lines)> _machines;
    private readonly Thread _thread;
    private volatile bool _stop;

    /// <summary>Connects all and starts.</summary>
    public ManySenders(IPEndPoint listener, int count)
    {
        _connections = new(Enumerable.Repeat(listener, count));
        _machines = [.. _connections.Sockets.Select((socket, i) => (socket, LinesOf(i)))];
        _thread = new(Run) { IsBackground = true, Name = "bench senders" };
        _thread.Start();
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _stop = true;
        _connections.Dispose(); // Ends a waiting send.
        _thread.Join();
    }

    private static byte[] LinesOf(int machine)
    {
        var lines = Enumerable.Range(machine * LinesOfEach, LinesOfEach).Select(i => Lines[i % Lines.Length] + "\n");
        return Encoding.UTF8.GetBytes(string.Concat(lines).Replace(" web-1 ", $" web-{machine + 1} ", StringComparison.Ordinal));
    }

    private void Run()
    {
        try
        {
            while (!_stop)
                foreach (var (socket, lines) in _machines)
                    for (var sent = 0; sent < lines.Length && !_stop;) sent += socket.Send(lines.AsSpan(sent));
        }
        catch (Exception end) when (end is SocketException or ObjectDisposedException)
        {
            // The benchmark is over, or the edge has ended, which the measurement detects.
        }
    }
}
