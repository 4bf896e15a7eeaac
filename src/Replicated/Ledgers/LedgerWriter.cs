using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Wire;
using static System.FormattableString;

namespace Massif.Replicated.Ledgers;

/// <summary>Turns the entries of the feed into leaves. The JSON that it writes is hashed into the replicated state.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="ledger">The log.</param>
internal sealed class LedgerWriter(DomainDescription domain, AgreedLedger ledger)
{
    private readonly HashSet<string> _individual = [.. domain.Channels.Where(channel => channel.Ledger).Select(channel => channel.Name)];
    private readonly ContentSplitter _splitter = new();
    private readonly EventJsonWriter _events = new();
    private readonly ArrayBufferWriter<byte> _json = new();

    /// <summary>Seals a batch, and gives each event of a ledger channel a leaf.</summary>
    public void Add(ulong position, in OutputItemHead head, ReadOnlyMemory<byte> unpacked)
    {
        var id = new EventId(domain.Nodes[head.Source.Stream.Source].Id, head.Source.Number, head.Seq, 0);
        var batch = new SealedBatch(position, head.Time, id, head.DeadlineMilliseconds, []);
        var contents = _splitter.Split(new BatchPart(unpacked, default));
        foreach (var content in contents.Where(content => _individual.Contains(content.Channel)))
            foreach (var part in content.Parts) AddEvents(batch, content.Channel, part);
        ledger.Add(batch, contents);
    }

    /// <summary>Appends a revision of an alarm.</summary>
    public void Add(Alarm alarm)
    {
        _json.ResetWrittenCount();
        // The default escaping, because the relaxed one depends on the Unicode version of the runtime.
        using (var json = new Utf8JsonWriter(_json)) AlarmJson.Write(json, alarm);
        ledger.Add(LeafKind.Alarm, [], _json.WrittenSpan);
    }

    /// <summary>Appends an entry of the history: the decision with its signature, or the JSON of a change that nobody signed.</summary>
    public void Add(string kind, SignedText? decision, ReadOnlySpan<byte> json) =>
        ledger.Add(decision is null ? LeafKind.Change : LeafKind.Decision, [kind], decision is null ? json : decision.ToBytes());

    /// <summary>Appends a fault.</summary>
    public void Add(NodeFault fault) => ledger.Add(LeafKind.Fault, [], fault.ToJson());

    private void AddEvents(SealedBatch batch, string channel, BatchPart part)
    {
        BatchReader.TryOpenStart(part.Batch.Span, out var events);
        var index = 0;
        foreach (var view in events)
        {
            var number = part.NumberOf(index++);
            _json.ResetWrittenCount();
            _events.Write(_json, view with { Cutoff = batch.Cutoff }, batch.Batch with { Index = number });
            ledger.Add(LeafKind.Event, [channel, Invariant($"{number}")], _json.WrittenSpan);
        }
    }
}
