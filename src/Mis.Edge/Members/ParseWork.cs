using Massif.Events;
using Massif.Get.Recognition;
using Massif.Hosting.Members;
using Massif.Mis.Edge.AccessPoints;

namespace Massif.Mis.Edge.Members;

/// <summary>The work of an edge's member: it parses bundles of messages.</summary>
internal sealed class ParseWork : IMemberWork
{
    /// <inheritdoc />
    public Func<IMemberWorker> Prepare(ReadOnlyMemory<byte> setup)
    {
        var translator = ParserSetup.Read(setup).Translator;
        return () => new ParseWorker(translator);
    }
}

/// <summary>An access point on a member.</summary>
/// <param name="translator">The parsers of the edge.</param>
internal sealed class ParseWorker(EventTranslator translator) : IMemberWorker
{
    private readonly AccessPoint _accessPoint = new();
    private readonly BatchBuilder _batch = new();
    private readonly byte[] _written = new byte[BatchBuilder.BytesMax];

    /// <inheritdoc />
    public ReadOnlyMemory<byte> Process(ReadOnlyMemory<byte> request)
    {
        var (reader, receipt, rawBytes) = (new ParseRequestReader(request), default(Receipt), 0);
        Span<byte> hasEvent = stackalloc byte[reader.Count];
        hasEvent.Clear();
        _batch.Reset();
        for (var i = 0; i < reader.Count; i++)
        {
            if (reader.ReadReceipt() is { } next) receipt = _accessPoint.WithoutState(next);
            var (flags, message) = reader.ReadMessage();
            if (_accessPoint.Translate(translator, message.Span, flags, receipt) is not { } draft || !_batch.TryAdd(draft)) continue;
            hasEvent[i] = 1;
            rawBytes += draft.Raw.Length;
        }

        _batch.Write(_written);
        return ParseReply.Write(reader.Number, hasEvent, _written.AsSpan(0, _batch.Bytes - rawBytes));
    }
}
