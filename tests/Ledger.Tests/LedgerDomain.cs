using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>A domain with four cores, f = 1 and three holders. Its keys derive from a seed and the IDs.</summary>
internal sealed class LedgerDomain
{
    public const string Origin = "massif/test/1";

    public static readonly DateTimeOffset Now = DateTimeOffset.FromUnixTimeSeconds(1_795_177_800);

    private readonly string _seed;

    public LedgerDomain(string seed = "ours")
    {
        _seed = seed;
        var cores = Enumerable.Range(0, 4).Select(i => new DomainNode(
            new((ushort)i), $"core{i + 1}", NodeRole.Core, [], null, default, new(null!, PublicKeyOf($"core{i + 1}"))));
        Description = new("test", 1, 0, 0, 1, false, [.. cores], [new("events", StreamClass.Bulk, ChannelPaths.One)], new())
        {
            Operators =
            [
                new("admin", OperatorRole.Admin, PublicKeyOf("admin")),
                new("holder1", OperatorRole.Holder, PublicKeyOf("holder1")),
                new("holder2", OperatorRole.Holder, PublicKeyOf("holder2")),
                new("customer", OperatorRole.Holder, PublicKeyOf("customer")) { Channels = ["events"] },
            ],
        };
        Policy = DomainPolicy.OfCores(Description, Origin);
    }

    public DomainDescription Description { get; }

    public Policy Policy { get; }

    public NoteKey LogKeyOf(string id) => new(Origin, NoteKeyType.Log, PublicKeyOf(id));

    public NoteKey CosignerKeyOf(string id) => DomainPolicy.CosignerKey(Description, id, PublicKeyOf(id));

    /// <summary>Returns a checkpoint with the log signature of the first signer, followed by the cosignatures of all.</summary>
    public Checkpoint Sign(TreeHead head, params string[] signers) => new(head, Sign(head.Origin, head.Text, signers));

    public ProofData Sign(ProofData statement, params string[] signers) =>
        statement with { Statement = [.. Sign(Origin, EventStatement.TextOf(Origin, statement), signers).Select(line => $"{line}")] };

    /// <summary>Replaces the batch of a proof with a statement.</summary>
    public Proof State(Proof proof, params string[] signers) =>
        (proof with { Data = Sign(EventStatement.Of(proof.Data, ProofVerifier.Verify(proof, Policy).Content), signers) }).WithChecksum();

    public Key KeyOf(string id) =>
        Key.Import(SignatureAlgorithm.Ed25519, SHA256.HashData(Encoding.UTF8.GetBytes($"{_seed} {id}")), KeyBlobFormat.RawPrivateKey);

    private NoteSignature[] Sign(string origin, string text, string[] signers)
    {
        var all = signers.Select(id =>
        {
            using var key = KeyOf(id);
            return DomainPolicy.Sign(Description, id, key, origin, text, Now);
        }).ToList();
        return [all[0][0], .. all.Select(own => own[1])];
    }

    private PublicKey PublicKeyOf(string id)
    {
        using var key = KeyOf(id);
        return key.PublicKey;
    }
}
