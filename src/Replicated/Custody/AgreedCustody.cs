using System.Buffers;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;
using Massif.Replicated.Posts;
using Massif.Vault.Custody;

namespace Massif.Replicated.Custody;

/// <summary>Runs <see cref="CustodyBook"/> as an ordered application.</summary>
public sealed class AgreedCustody(DomainDescription domain) : CustodyBook(domain), IOrderedApplication, IPostHandler
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<CustodyState>("version reads coins repairs false_dealers restores key round lost_keys")
        .With<CustodyRead>("request reader expires answers")
        .With<CustodyRequest>("id wrap reader_key manifest_hash")
        .With<CustodyCoin>("label shares value")
        .With<Contribution>("index value")
        .With<RepairAccount>("core count next_at")
        .With<CustodianId>("core key")
        .With<RestoreVote>("custodian digest until")
        .With<SharedKey>("commitments round dealers")
        .With<SharingRound>("id faults custodians inboxes dealings holders attempt deal_from")
        .With<Dealing>("dealer commitments proof ephemeral shares");

    /// <inheritdoc />
    public string Name => "custody";

    /// <inheritdoc />
    public string Topic => CustodyPost.Topic;

    /// <inheritdoc />
    public byte Version { get; } = StateFormat.VersionAt(domain.FeatureLevel);

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) => MoveDeadlines(reset.Move);

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Stored.Version > 0) Format.Of(Version).Write(destination, Stored);
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => Restore(state, Version);

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state, byte storedVersion) =>
        Stored = state.IsEmpty ? CustodyState.None : Format.Of(storedVersion).Read<CustodyState>(state);

    /// <inheritdoc />
    protected override byte[] Encode(SharedKey key) => Format.Of(Version).ToBytes(key);
}
