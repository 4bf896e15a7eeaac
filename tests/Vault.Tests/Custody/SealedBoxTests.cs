using Massif.Vault.Sharing;
using NSec.Cryptography;

namespace Massif.Vault.Tests.Custody;

public sealed class SealedBoxTests
{
    [Fact]
    public void Only_an_intact_box_opens_with_its_key_and_context()
    {
        using Key key = new(KeyAgreementAlgorithm.X25519), other = new(KeyAgreementAlgorithm.X25519);
        var box = SealedBox.Seal(key.PublicKey.Export(KeyBlobFormat.RawPublicKey), [1, 2], "a"u8, new byte[32]);
        Assert.Equal([1, 2], SealedBox.Open(key, box, "a"u8));
        Assert.Null(SealedBox.Open(other, box, "a"u8));
        Assert.Null(SealedBox.Open(key, box, "b"u8));
        for (var i = 0; i < box.Length; i++)
        {
            Assert.Null(SealedBox.Open(key, box.AsSpan(0, i), "a"u8));
            Assert.Null(SealedBox.Open(key, [.. box[..i], (byte)(box[i] ^ 0x80), .. box[(i + 1)..]], "a"u8));
        }
    }
}
