using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Attestations;

/// <summary>Records what wardens start. The rules are in docs/internals/protocols/attestation.md.</summary>
public sealed class AgreedAttestations(DomainDescription domain, AgreedLedger ledger) : IOrderedApplication, IPostHandler
{
    /// <summary>How many entries an idle warden can add at once. It gains one more each minute.</summary>
    public const int Burst = 60;

    private const long Cost = 60_000_000_000;

    private State _state = new(0, []);

    /// <summary>Gets the latest attestation of each node that has a warden.</summary>
    public AttestationsResponse Current => new(_state.Revision, [.. Warded.Select(account => account.Latest)]);

    /// <inheritdoc />
    public string Topic => Attestation.Topic;

    /// <inheritdoc />
    public string Name => "attestations";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    // AT5
    private IEnumerable<Account> Warded => _state.Accounts.Where(
        account => domain.Find(account.Latest.Node) is { Role: not NodeRole.Retired } node && WardenOf(node) == account.Warden);

    /// <inheritdoc />
    public Rejection? Check(Post post, long time)
    {
        if (!post.IsFromWarden) return new(RejectionCodes.Forbidden, "only a node's warden can attest it"); // AT1
        if (Attestation.Read(post.Body) is not { } attestation) return Rejection.Invalid("the attestation is malformed"); // AT2
        var account = AccountOf(post);
        if (account?.Latest.Attestation == attestation) return new(RejectionCodes.Recorded, "the attestation is in the ledger"); // AT3
        return account?.FullAt - time > (Burst - 1) * Cost ? new(RejectionCodes.Busy, "the warden's quota is used up") : null; // AT4
    }

    /// <inheritdoc />
    public void Apply(Post post, long time)
    {
        var (attestation, before) = (Attestation.Read(post.Body)!, AccountOf(post));
        var latest = new NodeAttestation(post.Node.Id, DateTimeOffset.UnixEpoch.AddTicks(time / 100), attestation);
        var account = new Account(latest, WardenOf(post.Node)!, Math.Max(before?.FullAt ?? 0, time) + Cost);
        _state = new(_state.Revision + 1, [.. Warded.Where(other => other != before), account]);
        string[] outcome = attestation.Started is { } start ? ["started", start.Version, start.Release] : ["rejected"];
        ledger.Add(LeafKind.Attest, [post.Node.Id, .. outcome], Encoding.ASCII.GetBytes(ApiJson.Write(attestation)));
    }

    /// <inheritdoc />
    public void BeginCut(long time)
    {
    }

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (_state.Revision > 0) destination.Write(Encoding.ASCII.GetBytes(ApiJson.Write(_state)));
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => _state = state.IsEmpty
        ? new(0, [])
        : ApiJson.TryRead<State>(state) ?? throw new FormatException("The state of the attestations cannot be read.");

    private static string? WardenOf(DomainNode node) => node.Warden is { } keys ? Convert.ToBase64String(keys.PublicKey.Span) : null;

    private Account? AccountOf(Post post) => Warded.FirstOrDefault(account => account.Latest.Node == post.Node.Id);

    private sealed record State(long Revision, IReadOnlyList<Account> Accounts);

    private sealed record Account(NodeAttestation Latest, string Warden, long FullAt);
}
