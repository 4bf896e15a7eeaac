using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Every line that was sent to an edge, and what became of it. An opaque batch counts as one line.</summary>
internal sealed class LineLedger(bool hasLines)
{
    private readonly List<Line> _lines = [];
    private readonly Dictionary<(int Edge, string Text), int> _byText = [];
    private readonly Dictionary<(int Edge, int Listener), int> _sent = [];
    private readonly Dictionary<(int Edge, int Listener, ulong Incarnation), int> _delivered = [];
    private readonly HashSet<int> _withoutOrder = [];

    /// <summary>Gets or sets an observer of the event of each delivered line.</summary>
    public Action<EventView>? Delivered { get; set; }

    /// <summary>Returns the name of an opaque batch: the number in front of its padding, and its length.</summary>
    public static string NameOf(ReadOnlySpan<byte> payload) =>
        string.Create(CultureInfo.InvariantCulture, $"{BinaryPrimitives.ReadInt32LittleEndian(payload)} of {payload.Length} bytes");

    /// <summary>Enters a line and returns its number here; <paramref name="serial"/> counts those of its sender.</summary>
    public int New(int edge, int listener, out int serial)
    {
        serial = _sent[(edge, listener)] = _sent.GetValueOrDefault((edge, listener)) + 1;
        _lines.Add(new(edge, listener, serial));
        return _lines.Count - 1;
    }

    /// <summary>Says by which text a line will be known when it is delivered.</summary>
    public void Expect(int number, string text) => _byText.Add((_lines[number].Edge, text), number);

    /// <summary>From now on these lines may not be lost.</summary>
    public void Promise(IReadOnlyList<int> lines)
    {
        foreach (var number in lines) _lines[number].Promised = true;
    }

    /// <summary>
    /// The spool of an edge is gone: nothing is promised of what was in it, and what comes of it later has no order with the rest.
    /// </summary>
    public void GiveUp(int edge)
    {
        _withoutOrder.Add(edge);
        foreach (var line in _lines)
            if (line.Edge == edge) line.Promised = false;
    }

    /// <summary>A batch of a correct edge is delivered for the first time.</summary>
    public void Deliver(in InstanceId instance, byte[] header, byte[] payload)
    {
        if (!hasLines)
        {
            Deliver(instance, NameOf(payload));
            return;
        }

        BatchHeader.TryRead(header, out var read);
        var events = new PackedBatch(payload, read.UnpackedLength).Unpack().Bytes.Span;
        Demand.That(BatchReader.TryOpen(events, out var reader, out var reason), "Integrity", $"{instance}: {reason}");
        foreach (var entry in reader)
        {
            if (entry.Dataset.SequenceEqual(Datasets.Massif.Utf8)) continue;
            var line = Deliver(instance, Encoding.Latin1.GetString(entry.Raw));
            var replayed = (entry.Flags & EventFlags.Replayed) != 0;
            Demand.That(replayed == (line.Listener == 1), "Integrity", $"line {line.Serial} has the wrong flags");
            Delivered?.Invoke(entry);
        }
    }

    /// <summary>What was promised must have been delivered by now.</summary>
    public void CheckEnd()
    {
        foreach (var line in _lines)
        {
            Demand.That(
                !line.Promised || line.Delivered,
                "NoLoss",
                $"line {line.Serial} of listener {line.Listener} of edge {line.Edge} was synced and never delivered");
        }
    }

    private Line Deliver(in InstanceId instance, string text)
    {
        var known = _byText.TryGetValue((instance.Stream.Source, text), out var number);
        Demand.That(known, "Integrity", $"{instance} holds a line that nobody sent: {text}");
        var line = _lines[number];
        Demand.That(!line.Delivered, "NoDuplicate", $"line {line.Serial} of listener {line.Listener} comes again with {instance}");
        line.Delivered = true;
        var sender = (line.Edge, line.Listener, _withoutOrder.Contains(line.Edge) ? instance.IncarnationNumber : 0);
        var last = _delivered.GetValueOrDefault(sender);
        Demand.That(line.Serial > last, "Fifo", $"line {line.Serial} comes after line {last} in {instance}");
        _delivered[sender] = line.Serial;
        return line;
    }

    private sealed record Line(int Edge, int Listener, int Serial)
    {
        public bool Promised { get; set; }

        public bool Delivered { get; set; }
    }
}
