using System.Formats.Asn1;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Contracts;

/// <summary>One custodian's part of a <see cref="SigningDealing"/>.</summary>
/// <param name="Core">The ID of its core.</param>
/// <param name="Recipient">The custodian's X25519 key.</param>
/// <param name="Verifier">The public value against which its signature shares are verified.</param>
/// <param name="Share">Its key share, encrypted to the recipient.</param>
public sealed record SigningHolder(string Core, byte[] Recipient, byte[] Verifier, byte[] Share)
{
    /// <summary>Returns the X25519 key of a core's custodian: its warden, or else the core itself.</summary>
    public static byte[] RecipientOf(DomainNode core) =>
        (core.Warden?.EndToEndKeys ?? core.EndToEndKeys).Agreement.Export(KeyBlobFormat.RawPublicKey);

    /// <summary>Returns whether the current custodian of a core can open this share.</summary>
    public bool BelongsTo(DomainNode core) => core.Id == Core && RecipientOf(core).AsSpan().SequenceEqual(Recipient);
}

/// <summary>The text of a decision of the kind <c>signing</c>: an RSA key and its shares. Numbers are big-endian.</summary>
/// <param name="Replaces">The revision of the key whose period it ends; 0 for the first key.</param>
/// <param name="Threshold">How many shares make a signature.</param>
/// <param name="Modulus">The RSA modulus. The exponent is 65537.</param>
/// <param name="Generator">The base of the holders' verifiers.</param>
/// <param name="Holders">One entry per core.</param>
public sealed record SigningDealing(long Replaces, int Threshold, byte[] Modulus, byte[] Generator, IReadOnlyList<SigningHolder> Holders)
{
    /// <summary>The size of the modulus.</summary>
    public const int Bits = 3072;

    /// <summary>The public exponent.</summary>
    public const int Exponent = 65537;

    /// <summary>Returns 2f + 1.</summary>
    public static int ThresholdOf(DomainDescription domain) => (2 * domain.Quorums.Faults) + 1;

    /// <summary>Parses the text of a decision; null after adding an error.</summary>
    public static SigningDealing? Parse(string text, ConfigErrors errors)
    {
        var dealing = DecisionJson.TryRead<SigningDealing>(text, errors);
        if (dealing is null) errors.Add(DecisionKind.Signing, 0, "", "is not a key from massif evidence deal");
        return dealing;
    }

    /// <summary>Returns the entry for the history.</summary>
    public Change Describe() => Change.Of("signing.dealt", ("key", Fingerprint()), ("threshold", Threshold), ("holders", Holders.Count));

    /// <summary>Returns the SHA-256 of <c>key.pem</c>.</summary>
    public string Fingerprint() => Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(ToPem())));

    /// <summary>Returns <c>key.pem</c>, a SubjectPublicKeyInfo. Unlike <see cref="RSA"/>, this accepts any modulus.</summary>
    public string ToPem()
    {
        var (key, info) = (new AsnWriter(AsnEncodingRules.DER), new AsnWriter(AsnEncodingRules.DER));
        using (key.PushSequence())
        {
            key.WriteInteger(new BigInteger(Modulus, isUnsigned: true, isBigEndian: true));
            key.WriteInteger(Exponent);
        }

        using (info.PushSequence())
        {
            using (info.PushSequence())
            {
                info.WriteObjectIdentifier("1.2.840.113549.1.1.1"); // rsaEncryption
                info.WriteNull();
            }

            info.WriteBitString(key.Encode());
        }

        return PemEncoding.WriteString("PUBLIC KEY", info.Encode()) + "\n";
    }

    /// <summary>Returns whether it was dealt to exactly the current custodians.</summary>
    public bool IsCurrent(DomainDescription domain) =>
        Threshold == ThresholdOf(domain) && Holders.Count == domain.Replicas.Count && Remaining(domain) == Holders.Count;

    /// <summary>Returns whether enough of its holders are still custodians.</summary>
    public bool IsUsable(DomainDescription domain) => Threshold >= ThresholdOf(domain) && Remaining(domain) >= Threshold;

    private int Remaining(DomainDescription domain) => domain.Replicas.Count(core => Holders.Any(holder => holder.BelongsTo(core)));
}
