using System.Text.Json;
using Massif.Configuration;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Ledger;

/// <summary>A node or an operator whose signatures count in an epoch.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="Role">Its role.</param>
/// <param name="Key">Its Ed25519 public key: 32 bytes in base64.</param>
public sealed record EpochMember(string Id, string Role, string Key);

/// <summary>The body of a leaf of the kind <see cref="LeafKind.Epoch"/>.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Epoch">The epoch.</param>
/// <param name="F">The number of cores that may be Byzantine.</param>
/// <param name="Members">The cores, edges and operators.</param>
public sealed record EpochRecord(string Domain, uint Epoch, int F, IReadOnlyList<EpochMember> Members)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Returns the record of a description.</summary>
    public static EpochRecord Of(DomainDescription domain)
    {
        return new(domain.Name, domain.Epoch, domain.Quorums.Faults,
        [
            .. domain.Replicas.Concat(domain.Edges).Select(node => Member(node.Id, YamlMap.Word(node.Role), node.EndToEndKeys.Signature)),
            .. domain.AllOperators().Select(one => Member(one.Id, YamlMap.Word(one.Role), one.Key)),
        ]);
    }

    /// <summary>Reads a verified body.</summary>
    public static EpochRecord Read(ReadOnlySpan<byte> body) => JsonSerializer.Deserialize<EpochRecord>(body, Json)!;

    /// <summary>Returns the body.</summary>
    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, Json);

    private static EpochMember Member(string id, string role, PublicKey? key) =>
        new(id, role, Convert.ToBase64String(key?.Export(KeyBlobFormat.RawPublicKey) ?? []));
}
