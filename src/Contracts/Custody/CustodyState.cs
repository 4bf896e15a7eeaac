using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Contracts;

/// <summary>The agreed state of the domain's shared key. It contains no secrets.</summary>
/// <param name="Version">Increases with every change; 0 if no key was ever needed.</param>
/// <param name="Reads">The open reads, oldest first.</param>
/// <param name="Coins">The latest coins, oldest first.</param>
/// <param name="Repairs">How often each custodian has asked for a new share.</param>
/// <param name="FalseDealers">The custodians that provably dealt a false share.</param>
/// <param name="Restores">The votes for a sharing that a recovery has dropped.</param>
/// <param name="Key">The current sharing. Absent until the key is generated.</param>
/// <param name="Round">The round in progress, if any.</param>
/// <param name="LostKeys">How many keys were replaced because too few shares remained.</param>
public sealed record CustodyState(
    long Version, IReadOnlyList<CustodyRead> Reads, IReadOnlyList<CustodyCoin> Coins, IReadOnlyList<RepairAccount> Repairs,
    IReadOnlyList<CustodianId> FalseDealers, IReadOnlyList<RestoreVote> Restores, SharedKey? Key = null, SharingRound? Round = null,
    int LostKeys = 0)
{
    /// <summary>Gets the state of a domain that has never needed a key.</summary>
    public static CustodyState None { get; } = new(0, [], [], [], [], []);
}

/// <summary>Identifies a custodian.</summary>
/// <param name="Core">The ID of its core.</param>
/// <param name="Key">The Ed25519 key of the core or its warden, in base64.</param>
public sealed record CustodianId(string Core, string Key)
{
    /// <summary>Returns the identity of a core or warden with these keys.</summary>
    public static CustodianId Of(string core, NodePublicKeys keys) =>
        new(core, Convert.ToBase64String(keys.Signature.Export(KeyBlobFormat.RawPublicKey)));

    /// <summary>Returns the custodians of a domain, in the order of its cores.</summary>
    public static IReadOnlyList<CustodianId> AllOf(DomainDescription domain) =>
        [.. domain.Replicas.Select(core => Of(core.Id, core.Warden?.EndToEndKeys ?? core.EndToEndKeys))];

    /// <summary>Returns whether it can post in a domain, as a core or as a core's warden.</summary>
    public bool IsIn(DomainDescription domain) => domain.Find(Core) is { Role: NodeRole.Core } core
        && (this == Of(Core, core.EndToEndKeys) || (core.Warden is { } warden && this == Of(Core, warden.EndToEndKeys)));
}

/// <summary>A committed sharing of the key.</summary>
/// <param name="Commitments">The f + 1 Feldman commitments. The first is the public key.</param>
/// <param name="Round">The round that produced it.</param>
/// <param name="Dealers">The custodians that could deal in that round, by dealer index.</param>
public sealed record SharedKey(IReadOnlyList<byte[]> Commitments, SharingRound Round, IReadOnlyList<CustodianId> Dealers)
{
    /// <summary>Returns the custodians that have confirmed a share and belong to a domain.</summary>
    public IReadOnlyList<CustodianId> HoldersIn(DomainDescription domain) =>
        [.. Round.Holders.Order().Select(index => Round.Custodians[index]).Where(holder => holder.IsIn(domain))];

    /// <summary>Returns whether too few shares remain in a domain to use the key.</summary>
    public bool IsLostIn(DomainDescription domain) => HoldersIn(domain).Count <= Round.Faults;
}

/// <summary>A round of key generation or resharing.</summary>
/// <param name="Id">Increases from round to round.</param>
/// <param name="Faults">f, the degree of the new sharing.</param>
/// <param name="Custodians">The recipients. An index is a position in this list.</param>
/// <param name="Inboxes">The one-time public keys of those that have joined.</param>
/// <param name="Dealings">The dealings, at most as many as are needed.</param>
/// <param name="Holders">The indexes of those that have confirmed their sub-shares.</param>
/// <param name="Attempt">Increases whenever dealings are discarded.</param>
/// <param name="DealFrom">When dealing may begin, in nanoseconds since 1970 UTC. Absent until a quorum has joined.</param>
public sealed record SharingRound(
    long Id, int Faults, IReadOnlyList<CustodianId> Custodians, IReadOnlyList<Contribution> Inboxes, IReadOnlyList<Dealing> Dealings,
    IReadOnlyList<int> Holders, int Attempt = 0, long? DealFrom = null)
{
    /// <summary>Returns the index of a custodian, or -1.</summary>
    public int IndexOf(CustodianId custodian) => Custodians.ToList().IndexOf(custodian);

    /// <summary>Returns a custodian's inbox key; null if it has not joined.</summary>
    public byte[]? InboxOf(int index) => Inboxes.FirstOrDefault(inbox => inbox.Index == index)?.Value;

    /// <summary>Returns whether it has the custodians and the threshold of a domain.</summary>
    public bool IsFor(DomainDescription domain) => Faults == domain.Quorums.Faults && Custodians.SequenceEqual(CustodianId.AllOf(domain));
}

/// <summary>A value that belongs to one custodian.</summary>
/// <param name="Index">The custodian's index.</param>
/// <param name="Value">The value.</param>
public sealed record Contribution(int Index, byte[] Value);

/// <summary>One dealer's sharing of its old share, or of a random secret.</summary>
/// <param name="Dealer">Its index in the old sharing; during key generation, in the round.</param>
/// <param name="Commitments">The Feldman commitments.</param>
/// <param name="Proof">Proves knowledge of the secret.</param>
/// <param name="Ephemeral">The public key that encrypts the sub-shares, with a proof of knowledge.</param>
/// <param name="Shares">The encrypted sub-shares, in the order of the inboxes.</param>
public sealed record Dealing(int Dealer, IReadOnlyList<byte[]> Commitments, byte[] Proof, byte[] Ephemeral, IReadOnlyList<byte[]> Shares);

/// <summary>Limits how often a custodian starts or restarts a round.</summary>
/// <param name="Core">The ID of its core.</param>
/// <param name="Count">The number of its recent requests.</param>
/// <param name="NextAt">The earliest time of the next one, in nanoseconds since 1970 UTC.</param>
public sealed record RepairAccount(string Core, int Count, long NextAt);

/// <summary>A custodian's statement that it holds a share of a later sharing.</summary>
/// <param name="Custodian">The custodian.</param>
/// <param name="Digest">The hash of that sharing.</param>
/// <param name="Until">Until when it waits for other votes, in nanoseconds since 1970 UTC.</param>
public sealed record RestoreVote(CustodianId Custodian, string Digest, long Until);

/// <summary>Asks the custodians to unwrap a key and to sign a manifest.</summary>
/// <param name="Id">Identifies the read; at most 128 characters.</param>
/// <param name="Wrap">The wrapped key.</param>
/// <param name="ReaderKey">The raw one-time X25519 key to which answers are sealed.</param>
/// <param name="ManifestHash">SHA-256 of the manifest.</param>
public sealed record CustodyRequest(string Id, byte[] Wrap, byte[] ReaderKey, byte[] ManifestHash);

/// <summary>An open read.</summary>
/// <param name="Request">The request.</param>
/// <param name="Reader">Whose quota it counts against.</param>
/// <param name="Expires">When it is dropped, in nanoseconds since 1970 UTC.</param>
/// <param name="Answers">The sealed answers under the current sharing.</param>
public sealed record CustodyRead(CustodyRequest Request, string Reader, long Expires, IReadOnlyList<Contribution> Answers);

/// <summary>A public coin.</summary>
/// <param name="Label">Its name.</param>
/// <param name="Shares">The verified shares, until there are enough.</param>
/// <param name="Value">Its 32 random bytes. Absent until f + 1 custodians have contributed.</param>
public sealed record CustodyCoin(string Label, IReadOnlyList<Contribution> Shares, byte[]? Value = null);
