using System.Text;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Keeps the cores' signatures of the edge's newest state, and responds to the polls of agents (K12).</summary>
internal sealed class CommandRelay
{
    private const int SignaturesMax = 8; // Of one core: while much changes, the others may be some states behind.

    private static readonly byte[] Unchanged = [.. CommandPoll.Unchanged];
    private static readonly byte[] Malformed = [.. "500 malformed request"u8];

    private readonly Dictionary<ReplicaId, List<Signed>> _signatures = [];
    private volatile Published? _published; // Null until the cores have responded.

    /// <summary>Takes a verified signature, and publishes the state of the edge when f + 1 cores have signed it.</summary>
    public void Add(ReplicaId core, CommandOffer offer, ReadOnlyMemory<byte> signature, CommandState state, Quorums quorums)
    {
        if (!_signatures.TryGetValue(core, out var signed)) _signatures.Add(core, signed = []);
        signed.RemoveAll(one => (one.Epoch, one.Index) == (offer.Epoch, offer.Index));
        signed.Add(new(core, offer.Epoch, offer.Index, offer.Digest, signature));
        if (signed.Count > SignaturesMax) signed.RemoveAt(0);
        if (ReferenceEquals(_published?.State, state)) return;
        var matching = _signatures.Values.SelectMany(one => one)
            .Where(one => (one.Epoch, one.Index, one.Digest) == (state.Epoch, state.Index, state.Digest))
            .Select(one => (one.Core, one.Signature)).ToList();
        if (matching.Count < quorums.OneCorrect) return;
        _published = new(state, new(() =>
        {
            var whole = new CommandOffer(state.Epoch, state.Index, state.Digest, 0, CommandChange.WholeOf(state), 0);
            return [.. CommandPoll.State, .. new CommandCertificate(whole, matching).ToBytes()];
        }));
    }

    /// <summary>Returns the response to a poll. Thread-safe.</summary>
    /// <param name="request">The data of the poll.</param>
    /// <param name="descriptions">The descriptions that this edge has received.</param>
    public ReadOnlyMemory<byte> Respond(ReadOnlySpan<byte> request, DescriptionFiles descriptions)
    {
        if (CommandPoll.Read(request) is not { } poll) return Malformed;
        if (_published is not { State: var state } published || poll.DomainEpoch > state.Epoch) return Unchanged;
        if (poll.DomainEpoch == state.Epoch)
            return poll.Epoch == state.Epoch && poll.Index >= state.Index ? Unchanged : published.Bytes.Value;
        if (descriptions.After(poll.DomainEpoch) is { } next) return (byte[])[.. CommandPoll.Description, .. next.Span];
        return Encoding.ASCII.GetBytes(FormattableString.Invariant(
            $"500 the edge has no description that follows epoch {poll.DomainEpoch}; install the current domain.yaml on the agent"));
    }

    private sealed record Signed(ReplicaId Core, uint Epoch, long Index, Digest Digest, ReadOnlyMemory<byte> Signature);

    private sealed record Published(CommandState State, Lazy<byte[]> Bytes);
}
