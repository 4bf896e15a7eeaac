using System.Globalization;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>What Byzantine replicas tell edges about their commands. All of them sign the same false states.</summary>
internal sealed class CommandLies(CoreProcess node, Prng prng)
{
    private const int OldMax = 16;

    private readonly List<byte[]> _old = [];

    /// <summary>Returns what to send to an edge instead of a message; null for nothing.</summary>
    public byte[]? InsteadOf(ReadOnlySpan<byte> body, NodeIndex edge)
    {
        if (CommandMessage.Read(body) is not { } message) return body.ToArray();
        if (_old.Count < OldMax) _old.Add(body.ToArray());
        return prng.Below(8) switch
        {
            0 => null,
            1 => prng.Pick(_old),
            2 or 3 => Forged(message, edge),
            4 => (message with { Offer = message.Offer with { Change = Extended(message.Offer.Change, message.Offer.Index) } }).ToBytes(),
            5 or 6 => (message with { Time = message.Time + (prng.Between(-9_000, 9_000) * VirtualTime.Second) }).ToBytes(),
            _ => body.ToArray(),
        };
    }

    /// <summary>A state that nobody agreed on, with a true signature of this replica.</summary>
    private byte[] Forged(CommandMessage message, NodeIndex edge)
    {
        var index = message.Offer.Index + prng.Below(2);
        var state = CommandState.Empty.With(message.Offer.Epoch, index, Extended(new(true, [], []), index));
        var signature = node.Epoch.Keys.SignerOf(node.Index).Sign(CommandStatement.Of(edge.Value, state.Epoch, index, state.Digest));
        return new CommandMessage(
            message.Question, message.Time, new(state.Epoch, index, state.Digest, 0, CommandChange.WholeOf(state), 0), signature).ToBytes();
    }

    private static CommandChange Extended(CommandChange change, long index)
    {
        var target = string.Create(CultureInfo.InvariantCulture, $"192.0.2.{index % CommandChecker.Addresses}");
        var until = SimulatedClock.WallStart + (3_600 * VirtualTime.Second);
        return change with { Changed = [.. change.Changed, new((ulong)index, CommandKind.Deny, target, "", until, IsConfirmed: true)] };
    }
}
