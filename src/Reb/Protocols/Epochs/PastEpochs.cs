using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Broadcast;
using Massif.Reb.Protocols.Transfer;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Reb.Protocols.Epochs;

/// <summary>
/// The journals of earlier epochs. Each epoch has a journal of its own, because its records are only valid with its members and keys (T13).
/// The older ones are read for their batches, and for the state with which the present epoch begins.
/// </summary>
public sealed class PastEpochs : IProtocol
{
    private readonly IKernel _kernel;
    private readonly List<PastEpoch> _epochs; // The newest first.
    private readonly Counters.Counter _bytes;
    private readonly int _opened; // How many of the newest journals are not closed yet.

    /// <summary>Opens the journals of earlier epochs that are on the disk.</summary>
    public PastEpochs(IKernel kernel)
    {
        _kernel = kernel;
        LogIndexFiles.DeleteOrphans(kernel.Parts.Disk);
        _epochs = [.. Journal.EpochsOn(kernel.Parts.Disk).Where(epoch => epoch < kernel.Parts.Domain.Epoch).OrderDescending()
            .Select(epoch => new PastEpoch(kernel.Parts, epoch))];
        _opened = _epochs.Count;
        _bytes = kernel.Parts.Counters.Of("massif_past_journals_bytes");
    }

    private PastEpochs(IKernel kernel, List<PastEpoch> epochs)
    {
        (_kernel, _epochs, _opened) = (kernel, epochs, 1);
        _bytes = kernel.Parts.Counters.Of("massif_past_journals_bytes");
    }

    /// <inheritdoc />
    public string Name => "past epochs";

    /// <summary>Gets the size of the journals in bytes.</summary>
    public long TotalBytes => _epochs.Sum(epoch => epoch.TotalBytes);

    /// <summary>Gets or sets what returns the state with which the present epoch began; null while it is not durable here.</summary>
    internal Func<ReadOnlyMemory<byte>?> PresentStart { get; set; } = static () => null;

    /// <summary>
    /// Reads a batch that was ordered in an earlier epoch; false if it was never delivered here or retention has deleted it.
    /// </summary>
    public bool TryRead(StreamIncarnation incarnation, ulong seq, out EncodedBatch batch)
    {
        var read = Locate(incarnation, seq)?.Read();
        batch = read.GetValueOrDefault();
        return read is not null;
    }

    /// <summary>Returns these journals and the current one as the past of the next epoch, without reading any of them.</summary>
    /// <param name="next">The kernel of the next epoch.</param>
    /// <param name="broadcast">The broadcast of this epoch. Its replica has stopped, and all its records are durable.</param>
    /// <param name="transfer">The state transfer of this epoch.</param>
    public PastEpochs ContinueIn(IKernel next, BroadcastProtocol broadcast, TransferProtocol transfer) =>
        new(next, [new(_kernel.Journal, broadcast.Payloads, transfer.Checkpoints), .. _epochs]);

    /// <summary>Deletes these journals.</summary>
    public void DropAll()
    {
        while (_epochs.Count > 0)
            if (!_epochs[^1].DropOldest()) _epochs.RemoveAt(_epochs.Count - 1);
        _bytes.Value = _kernel.Journal.PastBytes = 0;
    }

    /// <summary>Returns the number of bytes in these journals at or after a place.</summary>
    public long BytesFrom(JournalPlace place) => _epochs.Sum(epoch => epoch.BytesFrom(place));

    /// <summary>Returns where a batch of an earlier epoch is, without reading it.</summary>
    public StoredBatch? Locate(StreamIncarnation incarnation, ulong seq)
    {
        for (var i = 0; i < _epochs.Count; i++)
            if (seq <= OrderedIn(i)?.GetValueOrDefault(incarnation) && _epochs[i].Locate(incarnation, seq) is { } found) return found;
        return null;
    }

    /// <summary>
    /// Returns how far an epoch ordered. A replica that missed the end knows it from the begin of the next epoch; null if it has neither.
    /// </summary>
    private IReadOnlyDictionary<StreamIncarnation, ulong>? OrderedIn(int index)
    {
        var epoch = _epochs[index];
        if (epoch.Ordered is not null) return epoch.Ordered;
        var following = index == 0 ? _kernel.Parts.Domain.Epoch : _epochs[index - 1].Number;
        var state = epoch.ReadEnd();
        if (state is null && following == epoch.Number + 1) state = index == 0 ? PresentStart() : _epochs[index - 1].ReadStart();
        return epoch.Ordered = state is { } known ? AgreedOrder.ReadTips(known.Span) : null;
    }

    /// <summary>
    /// Returns the state with which the present epoch begins; null if this replica did not see the end of the one before. Then it has to
    /// get the state from others.
    /// </summary>
    internal ReadOnlyMemory<byte>? ReadStart() =>
        _epochs is [var last, ..] && last.Number + 1 == _kernel.Parts.Domain.Epoch ? last.ReadEnd() : null;

    /// <inheritdoc />
    /// <remarks>Closing writes an index, which must wait until all logs of the disk have cut their torn ends.</remarks>
    public void Start(in ClockReading now)
    {
        foreach (var epoch in _epochs.Take(_opened)) epoch.Journal.Close();
    }

    /// <inheritdoc />
    /// <remarks>All journals together keep to the limit; the oldest files go first.</remarks>
    public void EndTurn(in ClockReading now)
    {
        if (_epochs.Count == 0) return;
        foreach (var epoch in _epochs) epoch.Journal.CheckSuspect();
        var journal = _kernel.Journal;
        while ((journal.PastBytes = TotalBytes) > 0 && journal.MayDrop(journal.PastBytes + journal.TotalBytes, _epochs[^1].Journal))
            if (!_epochs[^1].DropOldest()) _epochs.RemoveAt(_epochs.Count - 1);
        _bytes.Value = TotalBytes;
    }
}
