using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Massif.Tests.Support;

/// <summary>Sends syslog.</summary>
internal static class Senders
{
    private static readonly char[] Letters = [.. "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"];

    /// <summary>
    /// Sends lines over one TCP connection, with LF at the end of each. Returns when the edge has read everything and closed the
    /// connection.
    /// </summary>
    public static Task SendAsync(IPEndPoint listener, IEnumerable<string> lines) =>
        Task.Run(() => SendHereAsync(listener, lines)); // The next line may make its thread wait.

    private static async Task SendHereAsync(IPEndPoint listener, IEnumerable<string> lines)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(listener);
        await using var stream = new NetworkStream(socket);
        await using (var writer = new StreamWriter(stream, new UTF8Encoding(false), 16 * 1024, leaveOpen: true) { NewLine = "\n" })
        {
            foreach (var line in lines) await writer.WriteLineAsync(line);
        }

        socket.Shutdown(SocketShutdown.Send);
        var rest = new byte[1];
        while (await stream.ReadAsync(rest) > 0)
        {
            // An edge sends nothing. This waits until it closes its side of the connection.
        }
    }

    public static async Task SendDatagramAsync(IPEndPoint listener, string line)
    {
        using var socket = new Socket(SocketType.Dgram, ProtocolType.Udp);
        await socket.SendToAsync(Encoding.UTF8.GetBytes(line), listener);
    }

    public static IEnumerable<string> Numbered(string marker, int count, int bytes = 0) =>
        Enumerable.Range(1, count).Select(i => $"<13>1 - web-1 load - - - {marker} {i:D7}{Padding(i, bytes)}");

    /// <summary>Text that cannot be packed, so that it needs its full length on disks too. It is always the same.</summary>
    private static string Padding(int seed, int bytes) =>
        bytes == 0 ? "" : " " + new string(new Random(seed).GetItems(Letters, bytes));

    /// <summary>Sends lines without end, at most 20 per millisecond, until the connection breaks.</summary>
    public static IEnumerable<string> Endless(string marker)
    {
        var sent = 0;
        foreach (var line in Numbered(marker, int.MaxValue))
        {
            if (++sent % 20 == 0) RealTime.PassAsync(TimeSpan.FromMilliseconds(1), because: "the pace of the load").Wait();
            yield return line;
        }
    }

    /// <summary>Six failed logins from one address, which raise an alarm of the included rule.</summary>
    public static IEnumerable<string> BruteForce(string address) =>
        Enumerable.Range(1, 6).Select(i =>
            $"<38>1 - web-1 sshd {700 + i} - - Failed password for root from {address} port {40000 + i} ssh2");
}
