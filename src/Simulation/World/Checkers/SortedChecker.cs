using Massif.Contracts;
using Massif.Events;
using Massif.Outputs.Gateway;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>An event at the destination of a sorted output, with the agreed time of its cut.</summary>
internal readonly record struct SortedRecord(SortKey Key, EventPlacement Placement, long Agreed);

/// <summary>Holds sorted outputs to their promises (F12, F13).</summary>
internal sealed class SortedChecker(DomainWorld world)
{
    /// <summary>A limit that no run reaches.</summary>
    public const long Unlimited = TimeSorter.MaxBytes;

    private readonly Dictionary<uint, Output> _outputs = [];
    private bool _mayRepeat;

    /// <summary>The limit of all sorters.</summary>
    public long MaxBytes { get; set; } = Unlimited;

    /// <summary>Returns a writer that continues an output; null if the output does not sort.</summary>
    public SortedWriter? Open(uint number, TenantOutput definition, OutputProgress progress)
    {
        if (definition.OrderWait is not { } wait) return null;
        if (!_outputs.TryGetValue(number, out var output)) _outputs.Add(number, output = new(definition.Name, wait, progress));
        return new(new(wait, MaxBytes, progress), output.File);
    }

    /// <summary>Notes an item that <see cref="OutputChecker"/> has accepted.</summary>
    public void HandedOn(uint number, in WriterItem item)
    {
        if (!_outputs.TryGetValue(number, out var output)) return;
        output.HasGap |= item.GapFrom > 0;
        output.Items[item.Position] = item;
    }

    /// <summary>The gateway lost its disk. A liar can then take it back to a place at which it never was.</summary>
    public void StateLost() => _mayRepeat = world.Plan.Uses(Tactics.ConfuseGateways) && world.Plan.Byzantine.Count > 0;

    /// <summary>Checks the destination of an output after everything is acknowledged.</summary>
    public void CheckEnd(uint number)
    {
        var output = _outputs[number];
        var (name, file) = (output.Name, output.File);
        if (output.HasGap) return; // What a gateway gets then depends on when it asks.
        var missing = KeysOf(output).Except(file.Select(record => record.Key)).Count();
        Demand.That(missing == 0, "ExactlyOnce", $"{name} lacks {missing} events");
        if (_mayRepeat) return;
        Demand.That(file.DistinctBy(record => record.Key).Count() == file.Count, "ExactlyOnce", $"{name} has an event twice");

        var inOrder = file.Where(record => record.Placement == EventPlacement.InOrder).Select(record => record.Key).ToList();
        Demand.That(inOrder.SequenceEqual(inOrder.Order(SortKey.Order)), "Sorted", $"{name} has an unmarked event out of order");
        foreach (var record in MaxBytes == Unlimited ? file : [])
            Demand.That(record.Placement == PlacementOf(record, output.Wait), "MarkedRightly", $"{name} has {record}");

        var other = SortedWriter.Sort(new(output.Wait, MaxBytes, output.Start), new(output.Items.Values), int.MaxValue);
        Demand.That(file.SequenceEqual(other), "SameOnAllGateways", $"a gateway that never crashed writes another sequence for {name}");
    }

    /// <summary>While the buffer has room, the mark of an event depends on no other event, and so on no other edge's clock.</summary>
    private static EventPlacement PlacementOf(SortedRecord record, TimeSpan wait) => (record.Key.Time - record.Agreed) switch
    {
        > SortCursor.LeadNanoseconds => EventPlacement.Early,
        var ahead when -ahead > wait.Ticks * TimeSpan.NanosecondsPerTick => EventPlacement.Late,
        _ => EventPlacement.InOrder,
    };

    private static IEnumerable<SortKey> KeysOf(Output output)
    {
        var unpacker = new BatchUnpacker();
        return output.Items.Values
            .Select(item => item.Head is { } head ? WaitingBatch.Of(item.Position, head, item.Payload.Span, unpacker) : null)
            .OfType<WaitingBatch>()
            .SelectMany(batch => Enumerable.Range(0, batch.Events.Count).Select(batch.KeyOf));
    }

    private sealed record Output(string Name, TimeSpan Wait, OutputProgress Start)
    {
        public List<SortedRecord> File { get; } = [];

        public SortedDictionary<ulong, WriterItem> Items { get; } = [];

        public bool HasGap { get; set; }
    }
}
