using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>Reads what a node sends as its destination would, for checkers and for Byzantine nodes that change their frames.</summary>
internal sealed class Wiretap
{
    private readonly Dictionary<int, (ErasureCoder Coder, ShardAssembler Assembler)> _codes = [];

    /// <summary>Returns a frame, decrypted if it is a sealed envelope.</summary>
    public static ReadOnlyMemory<byte> Open(ReadOnlyMemory<byte> frame, EpochKeys keys) =>
        (FrameType)Frames.TypeOf(frame.Span) == FrameType.Envelope
        && Envelope.TryOpen(frame.Span, out var envelope) && envelope.Content == EnvelopeContent.Sealed
            ? SealedEnvelope.Open(envelope, 0, keys.Of(envelope.Destination(0).Value)) ?? frame
            : frame;

    /// <summary>Returns the INITIAL that a frame carries, or completes as its last shard; empty if there is none.</summary>
    public ReadOnlySpan<byte> InitialOf(ReadOnlyMemory<byte> frame, EpochKeys keys)
    {
        frame = Open(frame, keys);
        if (!Envelope.TryOpen(frame.Span, out var envelope)) return [];
        if (envelope.Content == EnvelopeContent.Initial) return envelope.Body;
        if (envelope.Content != EnvelopeContent.Shard || ShardBody.Read(frame[envelope.BodyOffset..]) is not { } shard) return [];
        if (!_codes.TryGetValue(shard.Total, out var code))
        {
            var coder = new ErasureCoder(shard.Needed, shard.Total);
            _codes.Add(shard.Total, code = (coder, new(coder, Frames.MaxLength, long.MaxValue)));
        }

        if (code.Assembler.Add(shard, out var shards) != ShardVerdict.Complete) return [];
        var message = new byte[shard.Length];
        code.Coder.Decode(shards, message);
        return message;
    }
}
