using System.Globalization;
using System.Text;
using Massif.Mis.Edge.Inputs;

namespace Massif.Simulation;

/// <summary>The senders of one edge: a live one and one that replays, each with lines of its own, in chunks with random borders.</summary>
/// <remarks>As over plain TCP, what was under way to an edge that dies is gone: the sender goes on with the next line.</remarks>
internal sealed class LineFeed
{
    private const int Listeners = 2;
    private readonly DomainWorld _world;
    private readonly LineEdge _edge;
    private readonly Prng _prng;
    private readonly Sender[] _senders = new Sender[Listeners];
    private long _connections;

    public LineFeed(DomainWorld world, LineEdge edge, Prng prng)
    {
        (_world, _edge, _prng) = (world, edge, prng);
        for (var i = 0; i < Listeners; i++) _senders[i] = new(Write(i, world.Plan.LinesPerEdge / (i + 1)));
    }

    public bool IsDone => _senders.All(sender => sender.Line == sender.Lines.Count);

    /// <summary>The edge is gone: connections end, and a line of which a byte was sent counts as sent.</summary>
    public void Disconnect()
    {
        foreach (var sender in _senders)
        {
            sender.Connection = 0;
            if (sender.Offset == 0) continue;
            (sender.Line, sender.Offset) = (sender.Line + 1, 0);
        }
    }

    /// <summary>Sends a chunk if the edge takes one; a sender waits as long as it does not.</summary>
    public void Next()
    {
        if (IsDone) return;
        if (_edge.CanTake)
        {
            var listener = _prng.Below(Listeners);
            if (_senders[listener].Line == _senders[listener].Lines.Count) listener = 1 - listener;
            Send(listener);
        }

        var lines = _world.Plan.LinesPerEdge;
        var period = _edge.FeedPeriod ?? _world.Plan.FaultyPeriod;
        _world.Schedule(_prng.Between(1, 2 * period / lines / 2), new(WorldEventKind.Feed, _edge.Index, 0, 0, default));
    }

    private void Send(int listener)
    {
        var sender = _senders[listener];
        if (sender.Connection == 0)
        {
            sender.Connection = ++_connections;
            var peer = new System.Net.IPEndPoint(System.Net.IPAddress.Loopback, 1000 + listener);
            _edge.Take(new(EdgeInputKind.Opened, InputNumber: listener, Connection: sender.Connection, Peer: peer), []);
        }

        var wanted = _prng.OneIn(4) ? _prng.Between(1, 12) : _prng.Between(60, 400 + (2 * _world.Plan.PaddingBytes));
        var bytes = new List<byte>();
        var ended = new List<int>();
        while (bytes.Count < wanted && sender.Line < sender.Lines.Count)
        {
            var (number, framed) = sender.Lines[sender.Line];
            var take = (int)Math.Min(wanted - bytes.Count, framed.Length - sender.Offset);
            bytes.AddRange(framed.AsSpan(sender.Offset, take));
            sender.Offset += take;
            if (sender.Offset < framed.Length) break;
            ended.Add(number);
            (sender.Line, sender.Offset) = (sender.Line + 1, 0);
        }

        _edge.Take(new(EdgeInputKind.Chunk, Connection: sender.Connection, Bytes: bytes.ToArray()), [.. ended]);
    }

    private List<(int Number, byte[] Framed)> Write(int listener, int count)
    {
        var lines = new List<(int, byte[])>();
        for (var i = 0; i < count; i++)
        {
            var number = _world.Checker.Lines.New(_edge.Index, listener, out var serial);
            var text = Text(listener, serial);
            _world.Checker.Lines.Expect(number, text);
            var framed = _prng.OneIn(3) ? string.Create(CultureInfo.InvariantCulture, $"{text.Length} {text}") : text + "\n";
            lines.Add((number, Encoding.Latin1.GetBytes(framed)));
        }

        return lines;
    }

    private string Text(int listener, int serial)
    {
        var sinceStart = -TimeSpan.TicksPerSecond * _world.Plan.DrawAge?.Invoke(_prng) ?? serial * TimeSpan.TicksPerSecond / 2;
        var time = DateTime.UnixEpoch.AddTicks((SimulatedClock.WallStart / 100) + sinceStart);
        var head = string.Create(CultureInfo.InvariantCulture, $"<38>{time:MMM} {time.Day,2} {time:HH:mm:ss} host-{listener} ");
        var text = _prng.Chance(60)
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"sshd[{serial}]: Failed password for root from 10.0.0.{_prng.Below(3)} port {1024 + serial} ssh2")
            : string.Create(
                CultureInfo.InvariantCulture,
                $"app[{serial}]: {(_prng.Chance(50) ? "nothing to see" : "é ü ÿ")} {serial}");
        return $"{head}{text}{Padding()}";
    }

    /// <summary>Returns text that cannot be packed, so that it takes its length on disks too.</summary>
    private string Padding()
    {
        if (_world.Plan.PaddingBytes == 0 || _prng.Chance(30)) return "";
        return string.Create(1 + _prng.Below(_world.Plan.PaddingBytes), _prng, static (text, prng) =>
        {
            text[0] = ' ';
            foreach (ref var letter in text[1..]) letter = (char)('0' + prng.Below(75));
        });
    }

    private sealed class Sender(List<(int Number, byte[] Framed)> lines)
    {
        public List<(int Number, byte[] Framed)> Lines => lines;

        public int Line { get; set; }

        public int Offset { get; set; }

        public long Connection { get; set; }
    }
}
