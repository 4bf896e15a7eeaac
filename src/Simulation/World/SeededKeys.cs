using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Simulation;

/// <summary>Keys that are the same in every run.</summary>
internal static class SeededKeys
{
    /// <summary>Returns the private keys that belong to a text.</summary>
    public static NodeKeys Of(string text)
    {
        byte[] Secret(string use) => SHA256.HashData(Encoding.UTF8.GetBytes($"{use} key of {text}"));
        return new(
            ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = Secret("tls") }),
            Key.Import(KeyAgreementAlgorithm.X25519, Secret("agreement"), KeyBlobFormat.RawPrivateKey),
            Key.Import(SignatureAlgorithm.Ed25519, Secret("signature"), KeyBlobFormat.RawPrivateKey));
    }
}
