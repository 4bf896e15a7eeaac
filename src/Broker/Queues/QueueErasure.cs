using System.Buffers.Binary;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Broker.Queues;

/// <summary>Rewrites the ordered queues without erased messages, one file in each turn (F14).</summary>
/// <remarks>A crash-tolerant message does not have the ID of its event, so that queue is emptied, which its readers see as a gap.</remarks>
internal sealed class QueueErasure
{
    private const int RetryMs = 1_000;

    private readonly BrokerContext _context;
    private readonly ErasedIds _erased;
    private readonly BlockDecoder _decoder;
    private readonly Queue<(MessageLog Log, long File)> _files = [];
    private long? _ticket; // Of the sync after which the closed files can be read and replaced.
    private bool _isSynced;
    private Instant _retryAt;
    private int _changed; // Messages in the current file.

    public QueueErasure(BrokerContext context, MessageStore store, ErasedIds erased)
    {
        (_context, _erased, _decoder) = (context, erased, new(context));
        foreach (var log in store.Logs[..Lane.Direct])
            foreach (var file in log.CloseFiles()) _files.Enqueue((log, file));
        var direct = store.Logs[Lane.Direct];
        foreach (var _ in direct.CloseFiles()) direct.DropOldest();
    }

    public bool IsDone => _isSynced && _files.Count == 0;

    public bool HasWork => _isSynced && _files.Count > 0 && _context.Now >= _retryAt;

    public void OnSyncRequested(long ticket) => _ticket ??= ticket;

    public void OnSynced(long ticket) => _isSynced |= _ticket <= ticket;

    public void Advance()
    {
        if (!HasWork) return;
        try
        {
            var (log, file) = _files.Peek();
            _changed = 0;
            log.Rewrite(file, EraseFrom);
            _files.Dequeue();
            _context.Parts.Counters.Of("massif_output_erased_total").Add(_changed);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _context.Log($"cannot erase messages from a queue: {failure.Message}; retrying");
            _retryAt = _context.Now.PlusMilliseconds(RetryMs);
        }
    }

    private static byte[] ItemOf(in OutputItemHead head, OutputItemKind kind, byte[] payload)
    {
        var item = new byte[head.Length + payload.Length];
        (head with { Kind = kind, UnpackedLength = payload.Length, PayloadHash = Digest.Of(payload) }).Write(item);
        payload.CopyTo(item, head.Length);
        return item;
    }

    /// <summary>Returns what remains of an item, which is empty if nothing does; null if it does not change.</summary>
    private byte[]? EraseFrom(ReadOnlyMemory<byte> item)
    {
        OutputItemHead.TryRead(item.Span, out var head);
        if (head.Kind == OutputItemKind.Alarm) return EraseFrom(head, Alarm.Read(item.Span[head.Length..]));
        if (head.Kind == OutputItemKind.Decision) return EraseFrom(head, PastDecision.FromJson(item.Span[head.Length..]));
        if (head.Kind is not (OutputItemKind.Batch or OutputItemKind.Selection)) return null;
        var first = new EventId(_context.Parts.Domain.Nodes[head.Source.Stream.Source].Id, head.Source.Number, head.Seq, 0);
        return _erased.Touches(first) ? EraseFrom(head, _decoder.OfItem(default, item), first) : null;
    }

    private byte[]? EraseFrom(in OutputItemHead head, Alarm alarm)
    {
        var listsErased = alarm.Events.Any(_erased.Contains);
        if (!listsErased && !_erased.Contains(alarm.Id.ToString())) return null;
        _changed++;
        if (listsErased && alarm.Events.All(_erased.Contains)) return [];
        return ItemOf(head, head.Kind, alarm.Without(_erased.Contains, keepsAddresses: false).ToBytes(isDescribed: true));
    }

    private byte[]? EraseFrom(in OutputItemHead head, PastDecision decision)
    {
        if (!_erased.Contains(ErasedText.MarkOf(decision))) return null;
        _changed++;
        return ItemOf(head, head.Kind, ErasedText.RemainderOf(decision).Stored().ToJson());
    }

    private byte[]? EraseFrom(in OutputItemHead head, MessageBlock block, EventId first)
    {
        var (rest, indexes, number) = (new BatchBuilder(), new List<ushort>(), 0);
        foreach (var view in block.Events)
        {
            var message = block.Messages[number++];
            if (_erased.Contains(first with { Index = message.Index }) || !rest.TryAdd(view)) continue;
            indexes.Add((ushort)(message.Index | (message.IsRefused ? RetainedMessage.RefusedFlag : 0)));
        }

        if (indexes.Count == number) return null;
        _changed += number - indexes.Count;
        if (indexes.Count == 0) return [];
        var selection = new byte[2 + (2 * indexes.Count) + rest.Bytes];
        foreach (var (at, value) in indexes.Prepend((ushort)indexes.Count).Index())
            BinaryPrimitives.WriteUInt16LittleEndian(selection.AsSpan(2 * at), value);
        rest.Write(selection.AsSpan(2 + (2 * indexes.Count)));
        return ItemOf(head, OutputItemKind.Selection, selection);
    }
}
