using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>What a Byzantine replica sends to a gateway in place of the frames of its host. All of them tell the same lies.</summary>
internal sealed class OutputLies(DomainWorld world, ILinks links, Prng prng)
{
    private const int PositionsMax = 64;

    /// <summary>Sends a frame of the host, another one, or none.</summary>
    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        var body = frame[Frames.HeaderLength..];
        switch ((FrameType)Frames.TypeOf(frame.Span))
        {
            case FrameType.OutputItem when Uses(Tactics.WithholdItems) && prng.Chance(80): return true;
            case FrameType.OutputItem when Uses(Tactics.ForgeItems): return links.TrySend(to, Forged(body));
            case FrameType.OutputDigests when OutputFrames.ReadDigests(body.Span, out var output, out var first) is { } digests:
                if (Uses(Tactics.FalseGone) && prng.OneIn(4))
                    links.TrySend(to, OutputFrames.Build(FrameType.OutputGone, output, first + (ulong)prng.Below(PositionsMax)));
                if (Uses(Tactics.ForgeItems)) return SendForged(to, output, first, digests.Length);
                return links.TrySend(to, Uses(Tactics.ConfuseGateways) ? Confusing(output, first, digests) : frame);
            case FrameType.OutputList when Uses(Tactics.ConfuseGateways) && OutputFrames.ReadList(body.Span) is { } list:
                return links.TrySend(to, OutputFrames.Build(Confusing(list)));
            case FrameType.OutputMemory when Uses(Tactics.ConfuseGateways) && OutputFrames.ReadMemory(body.Span) is { } memory:
                return links.TrySend(to, OutputFrames.Build(memory with
                {
                    Life = memory.Life + (ulong)prng.Below(3),
                    Position = prng.OneIn(3) ? ulong.MaxValue : memory.Position + (ulong)prng.Below(PositionsMax),
                    Sorted = memory.Sorted is null ? null : new(ulong.MaxValue, new(prng.Chance(50) ? long.MaxValue : 0)),
                }));
            default: return links.TrySend(to, frame);
        }
    }

    private bool Uses(Tactics tactic) => world.Plan.Uses(tactic);

    /// <summary>Returns an invented item in place of the right one, or the right head with another payload.</summary>
    private byte[] Forged(ReadOnlyMemory<byte> body)
    {
        OutputFrames.TryReadItem(body, out var output, out var position, out var head, out var payload);
        if (payload.IsEmpty || prng.Chance(50)) return Invented(output, position, out _);
        var other = payload.ToArray();
        other[prng.Below(other.Length)] ^= 0x55;
        return OutputFrames.Build(output, position, head, other);
    }

    /// <summary>Sends invented items with their digests.</summary>
    private bool SendForged(NodeIndex to, OutputKey output, ulong first, int count)
    {
        var digests = new Digest[count];
        for (var i = 0; i < count; i++)
        {
            var item = Invented(output, first + (ulong)i, out digests[i]);
            if (i < PositionsMax) links.TrySend(to, item);
        }

        return links.TrySend(to, OutputFrames.Build(output, first, digests));
    }

    private static byte[] Invented(OutputKey output, ulong position, out Digest digest)
    {
        var payload = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(payload, position);
        var head = new OutputItemHead(OutputItemKind.Decision, 0, default, 0, payload.Length, Digest.Of(payload));
        digest = head.Digest;
        return OutputFrames.Build(output, position, head, payload);
    }

    /// <summary>Returns outputs that nobody decided, or a restart of the domain behind which nothing that was written counts.</summary>
    private AgreedOutputs Confusing(AgreedOutputs list) => prng.Chance(50)
        ? list with { Keys = [.. list.Keys.Select(one => (one.Key with { Number = one.Key.Number + 1 }, one.Start))] }
        : list with { RestartEpoch = list.RestartEpoch + 1, RestartPosition = 0 };

    /// <summary>Returns some other digests, and more of them than there are entries.</summary>
    private byte[] Confusing(OutputKey output, ulong first, Digest[] digests)
    {
        var all = digests.Concat(Enumerable.Repeat(default(Digest), prng.Below(PositionsMax))).Take(OutputFrames.DigestsMax);
        return OutputFrames.Build(output, first, [.. all.Select(digest => prng.Below(4) switch
        {
            0 => default,
            1 => new(prng.Next(), 0, 0, 0),
            _ => digest,
        })]);
    }
}
