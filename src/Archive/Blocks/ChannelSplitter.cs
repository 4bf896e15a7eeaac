using System.Text;
using Massif.Events;

namespace Massif.Archive.Blocks;

/// <summary>Takes batches apart by the channels of their events; not thread-safe.</summary>
/// <param name="channels">The channels whose events are kept apart.</param>
internal sealed class ChannelSplitter(IEnumerable<string> channels)
{
    /// <summary>Stands for all channels that are not kept apart.</summary>
    public const string Others = "";

    private readonly (string Name, byte[] Bytes)[] _channels = [.. channels.Select(name => (name, Encoding.UTF8.GetBytes(name)))];
    private readonly BatchUnpacker _unpacker = new();
    private readonly List<ushort> _numbers = [];

    private BatchBuilder Builder => field ??= new(); // It takes a megabyte, and most archives never need it.

    /// <summary>Returns the batch, or parts of it, with the events of one channel. The places of the events stay known.</summary>
    /// <param name="placed">The batch.</param>
    /// <param name="channel">The channel, or <see cref="Others"/>.</param>
    /// <param name="met">Receives the channels that are kept apart and have events in it.</param>
    public IReadOnlyList<PlacedBatch> PartsOf(in PlacedBatch placed, string channel, HashSet<string> met)
    {
        if (_channels.Length == 0) return [placed];
        var bytes = _unpacker.Unpack(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength);
        if (!BatchReader.TryOpen(bytes, out var batch, out _)) return channel == Others ? [placed] : []; // It has no events.
        var wanted = 0;
        foreach (var view in batch)
        {
            var own = ChannelOf(view);
            if (own == channel) wanted++;
            else if (own != Others) met.Add(own);
        }

        return wanted == batch.Count ? [placed] : wanted == 0 ? [] : Copy(placed, batch, channel);
    }

    // A part is not longer than the batch. But a faulty edge can make batches that the builder would not, so there may be two.
    private List<PlacedBatch> Copy(in PlacedBatch placed, BatchReader batch, string channel)
    {
        var (parts, number) = (new List<PlacedBatch>(), 0);
        foreach (var view in batch)
        {
            if (ChannelOf(view) == channel)
            {
                if (!Builder.TryAdd(view))
                {
                    parts.Add(Build(placed));
                    Builder.TryAdd(view);
                }

                _numbers.Add((ushort)placed.NumberOf(number));
            }

            number++;
        }

        parts.Add(Build(placed));
        return parts;
    }

    private PlacedBatch Build(in PlacedBatch placed)
    {
        var bytes = Builder.Build();
        var part = placed with { Batch = new(bytes, bytes.Length), Numbers = _numbers.ToArray() };
        Builder.Reset();
        _numbers.Clear();
        return part;
    }

    private string ChannelOf(in EventView view)
    {
        var own = view.Channel;
        foreach (var (name, bytes) in _channels)
            if (own.SequenceEqual(bytes)) return name;
        return Others;
    }
}
