using System.Buffers.Binary;
using Massif.Contracts;
using Massif.Outputs.Gateway;

namespace Massif.Simulation;

/// <summary>
/// The writers of a gateway. They need some time for a block, fail for a while, and end with the gateway. Their destinations stay, and work
/// like files: a writer cuts them to the mark with which it continues.
/// </summary>
internal sealed class SimulatedWriters(DomainWorld world, GatewayProcess gateway) : IOutputWriters
{
    private readonly Prng _prng = gateway.Prng.Fork("writers");
    private readonly SortedDictionary<uint, List<ulong>> _files = []; // By output: the positions whose records stand there.
    private readonly Dictionary<uint, Writer> _writers = [];
    private readonly HashSet<uint> _doomed = []; // Outputs during whose next block the gateway ends.

    /// <summary>Returns the positions whose records stand at the destination of an output, in their order there.</summary>
    public IReadOnlyList<ulong> Written(uint output) => FileOf(output);

    /// <inheritdoc />
    public void Open(uint output, int run, TenantOutput definition, OutputProgress progress)
    {
        world.Outputs.Opened(output, definition, progress.Position);
        _writers[output] = new(output, run, progress) { Sorted = world.Outputs.Sorted.Open(output, definition, progress) };
        PlanWrite(run);
    }

    /// <inheritdoc />
    public void Write(uint output, in WriterItem item)
    {
        var writer = _writers[output];
        world.Outputs.HandedOn(output, item);
        writer.Items.Enqueue(item);
        Demand.That(writer.Items.Count <= OutputChecker.WindowMax, "BoundedMemory", $"{writer.Items.Count} items wait for output {output}");
        if (writer.Items.Count == 1) PlanWrite(writer.Run);
    }

    /// <inheritdoc />
    /// <remarks>
    /// The destination may still take a block. The report about it comes when the next writer has begun, and that one gets not far.
    /// </remarks>
    public void Close(uint output)
    {
        if (!_writers.Remove(output, out var writer) || !writer.HasWork || world.HasHealed || !_prng.OneIn(2)) return;
        WriteBlock(writer);
        if (world.Plan.Has(FaultKinds.Crash)) _doomed.Add(output);
    }

    /// <summary>The gateway ends, and its writers with it.</summary>
    public void Drop() => _writers.Clear();

    /// <summary>A writer has had the time that it needs for its next block.</summary>
    public void WriteDue(int run)
    {
        if (_writers.Values.FirstOrDefault(one => one.Run == run) is not { HasWork: true } writer) return;
        WriteBlock(writer);
        if (writer.HasWork) PlanWrite(run);
    }

    /// <summary>Returns the mark of a destination with some records.</summary>
    public static byte[] MarkOf(int records)
    {
        var mark = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(mark, records);
        return mark;
    }

    /// <summary>Writes the next items, or fails.</summary>
    private void WriteBlock(Writer writer)
    {
        if (writer.Sorted is { } sorted)
        {
            var progress = sorted.Write(writer.Items, writer.Progress, fails: !world.HasHealed && _prng.OneIn(5), _prng);
            writer.Progress = progress ?? writer.Progress;
            gateway.Report(new(writer.Output, writer.Run, progress, progress is null ? "the destination does not answer" : ""));
            return;
        }

        var file = FileOf(writer.Output);
        var length = writer.Progress.Mark.IsEmpty ? file.Count : BinaryPrimitives.ReadInt32LittleEndian(writer.Progress.Mark.Span);
        file.RemoveRange(length, file.Count - length);
        var block = writer.Items.Take(1 + _prng.Below(writer.Items.Count)).ToList();
        var records = block.Where(item => item.Head is not null).Select(item => item.Position).ToList();
        if (writer.Progress.Mark.IsEmpty) records.RemoveAll(file.Contains); // A file without a mark is compared with what comes again.
        var isDoomed = _doomed.Remove(writer.Output);
        if (!world.HasHealed && (isDoomed || _prng.OneIn(5)))
        {
            file.AddRange(records.Take(_prng.Below(records.Count + 1)));
            gateway.Report(new(writer.Output, writer.Run, null, "the destination does not answer"));
            if (isDoomed) world.Schedule(_prng.Between(1, 200_000), new(WorldEventKind.ProcessFault, 0, 0, gateway.Index, default));
            return;
        }

        file.AddRange(records);
        foreach (var _ in block) writer.Items.Dequeue();
        writer.Progress = writer.Progress with
        {
            Position = block[^1].Position,
            Records = writer.Progress.Records + (ulong)records.Count,
            Mark = records.Count > 0 ? MarkOf(file.Count) : writer.Progress.Mark,
        };
        gateway.Report(new(writer.Output, writer.Run, writer.Progress, ""));
    }

    private List<ulong> FileOf(uint output)
    {
        if (!_files.TryGetValue(output, out var file)) _files.Add(output, file = []);
        return file;
    }

    private void PlanWrite(int run)
    {
        var pause = _prng.Delay(VirtualTime.Millisecond / 10, 5 * VirtualTime.Millisecond, world.HasHealed ? 0 : 10);
        world.Schedule(pause, new(WorldEventKind.Write, gateway.Index, gateway.Incarnation, run, default));
    }

    private sealed class Writer(uint output, int run, OutputProgress progress)
    {
        public uint Output => output;

        public int Run => run;

        public OutputProgress Progress { get; set; } = progress;

        public Queue<WriterItem> Items { get; } = [];

        public SortedWriter? Sorted { get; init; }

        public bool HasWork => Items.Count > 0 || Sorted?.HasWork == true;
    }
}
