using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Level2;
using Massif.Replicated.Posts;

namespace Massif.Replicated.Attestations;

/// <summary>Records what wardens start. The rules are in docs/internals/protocols/attestation.md.</summary>
public sealed class AgreedAttestations(DomainDescription domain, AgreedLedger ledger)
    : StoredState("attestations", Format, domain.FeatureLevel), IOrderedApplication, IPostHandler
{
    /// <summary>How many entries an idle warden can add at once. It gains one more each minute.</summary>
    public const int Burst = 60;

    private const long Cost = 60_000_000_000;

    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<State>("revision accounts")
        .With<Account>("latest warden full_at")
        .With<NodeAttestation>("node time attestation")
        .With<Attestation>("key_epoch started image note")
        .With<AttestedStart>("version serial release signer configuration");

    private State _state = new(0, []);

    /// <summary>Gets the latest attestation of each node that has a warden.</summary>
    public AttestationsResponse Current => new(_state.Revision, [.. Warded.Select(account => account.Latest)]);

    /// <inheritdoc />
    public string Topic => Attestation.Topic;

    // AT5
    private IEnumerable<Account> Warded => _state.Accounts.Where(
        account => domain.Find(account.Latest.Node) is { Role: not NodeRole.Retired } node && node.AttesterId == account.Warden);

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
        var account = new Account(latest, post.Node.AttesterId!, Math.Max(before?.FullAt ?? 0, time) + Cost);
        _state = new(_state.Revision + 1, [.. Warded.Where(other => other != before), account]);
        string[] outcome = attestation.Started is { } start ? ["started", start.Version, start.Release] : ["rejected"];
        ledger.Add(LeafKind.Attest, [post.Node.Id, .. outcome], Json.ToBytes(attestation));
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) =>
        _state = _state with { Accounts = [.. _state.Accounts.Select(one => one with { FullAt = reset.Move(one.FullAt) })] };

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_state.Revision > 0) Json.Write(destination, _state);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json) =>
        _state = state.IsEmpty ? new(0, []) : json.Read<State>(state);

    private Account? AccountOf(Post post) => Warded.FirstOrDefault(account => account.Latest.Node == post.Node.Id);

    private sealed record State(long Revision, IReadOnlyList<Account> Accounts);

    private sealed record Account(NodeAttestation Latest, string Warden, long FullAt);
}
