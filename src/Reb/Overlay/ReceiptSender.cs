using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Overlay;

/// <summary>Acknowledges envelopes over the route by which they came, so that their source can measure it (O1).</summary>
/// <remarks>A receipt says nothing about the disk, and does not wait for it. Its body is the source's session and the numbers.</remarks>
/// <param name="self">This replica.</param>
/// <param name="session">A session that no other sender of this node has.</param>
/// <param name="keys">The keys of this node.</param>
/// <param name="links">Its links.</param>
internal sealed class ReceiptSender(NodeIndex self, ulong session, PairwiseKeys keys, ILinks links)
{
    private const int NumbersMax = 256, ReceiptsMax = 64; // Beyond these, receipts are sent before the turn ends.

    private readonly ulong[] _numbers = new ulong[ReplayGuard.MaxPaths];
    private readonly List<Receipt> _receipts = [];

    /// <summary>Notes an authentic envelope whose body is intact.</summary>
    public void Add(in Envelope envelope)
    {
        var key = (envelope.Source, envelope.Session, (byte)envelope.Path);
        if (_receipts.Find(known => known.Key == key) is not { } receipt)
        {
            _receipts.Add(receipt = new(key, new NodeIndex[envelope.RouteLength], []));
            for (var i = 0; i < envelope.RouteLength; i++) receipt.Route[^(i + 1)] = envelope.Relay(i);
        }

        receipt.Numbers.Add(envelope.Number);
        if (receipt.Numbers.Count == NumbersMax || _receipts.Count == ReceiptsMax) Flush();
    }

    /// <summary>Sends the receipts.</summary>
    public void Flush()
    {
        foreach (var ((source, theirs, path), route, numbers) in _receipts)
        {
            var body = new byte[sizeof(ulong) * (1 + numbers.Count)];
            var writer = new WireWriter(body);
            writer.UInt64(theirs);
            foreach (var number in numbers) writer.UInt64(number);
            var address = new EnvelopeAddress(self, session, ++_numbers[path], EnvelopeContent.Receipt, path, route);
            if (route.Length == 0) links.TrySend(source, Envelope.Build(address, [source], Digest.Of(body), body, keys));
            else links.TrySend(route[0], SealedEnvelope.Build(address, [source], Digest.Of(body), body, keys));
        }

        _receipts.Clear();
    }

    private sealed record Receipt((NodeIndex Source, ulong Session, byte Path) Key, NodeIndex[] Route, List<ulong> Numbers);
}
