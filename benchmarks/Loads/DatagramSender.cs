using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>Sends lines over UDP, one in each datagram.</summary>
/// <remarks>
/// With one call for each datagram, the sender is slower than the receiver. So it sends each line eight times with one call, and the
/// kernel cuts it into datagrams (UDP_SEGMENT, udp(7)).
/// </remarks>
internal sealed class DatagramSender : IDisposable
{
    private const int Copies = 8;
    private const int SolUdp = 17;
    private const int UdpSegment = 103;

    private static readonly byte[][] Lines = [.. SyslogLines.Current().Select(Encoding.UTF8.GetBytes)];

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
    private long _sent;

    /// <summary>Chooses the destination; nothing is sent yet.</summary>
    public DatagramSender(IPEndPoint listener) => _socket.Connect(listener);

    /// <summary>Gets how many datagrams it has sent.</summary>
    public long Sent => Interlocked.Read(ref _sent);

    /// <summary>
    /// Sends at a steady rate until it is told to stop, and then to the last line of the samples. So the mean length of the lines is
    /// exact, and a receiver can count them by their bytes.
    /// </summary>
    /// <param name="perSecond">Datagrams per second; infinite for as fast as possible.</param>
    /// <param name="stop">Tells it to stop.</param>
    public Task SendAsync(double perSecond, CancellationToken stop) => Task.Factory.StartNew(
        () => Send(perSecond, stop), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <inheritdoc />
    public void Dispose() => _socket.Dispose();

    private void Send(double perSecond, CancellationToken stop)
    {
        var watch = Stopwatch.StartNew();
        var copies = new byte[Copies * Lines.Max(line => line.Length)];
        for (var sent = 0L; sent % (Copies * Lines.Length) != 0 || !stop.IsCancellationRequested; sent += Copies)
        {
            while (sent > perSecond * watch.Elapsed.TotalSeconds) Thread.Sleep(1);
            var line = Lines[sent / Copies % Lines.Length];
            for (var i = 0; i < Copies; i++) line.CopyTo(copies, i * line.Length);
            _socket.SetRawSocketOption(SolUdp, UdpSegment, BitConverter.GetBytes(line.Length));
            _socket.Send(copies.AsSpan(0, Copies * line.Length));
            Interlocked.Add(ref _sent, Copies);
        }
    }
}
