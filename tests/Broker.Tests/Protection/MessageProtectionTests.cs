using System.Security.Cryptography;
using Massif.Contracts;
using NSec.Cryptography;

namespace Massif.Broker.Tests.Protection;

public sealed class MessageProtectionTests : IDisposable
{
    private static readonly MessageOrigin Origin = new("test", "plant/level", "dam", 7);

    private static readonly MessageOrigin[] Others =
        [Origin with { Domain = "x" }, Origin with { Topic = "x" }, Origin with { Publisher = "x" }, Origin with { Number = 8 }];

    private readonly Key _signing = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly Key[] _readers = [.. Enumerable.Range(0, 3).Select(_ => Key.Create(KeyAgreementAlgorithm.X25519))];

    public void Dispose()
    {
        foreach (var key in _readers) key.Dispose();
        _signing.Dispose();
    }

    [Theory]
    [InlineData("BA7816BF8F01CFEA414140DE5DAE2223b00361a396177a9cb410ff61f20015ad", null)]
    [InlineData("ba78", "massif-sha256 does not match the payload")]
    [InlineData(null, "massif-sha256 is missing")]
    public void A_hash_must_match(string? hash, string? error) =>
        Assert.Equal(error, MessageProtection.Check("test", TopicProtection.Hash, null, "a", _ => hash, "abc"u8));

    [Fact]
    public void A_signature_has_the_documented_layout_and_covers_every_part()
    {
        var signed = "massif-message-v1\ntest\nplant/level\ndam\n7\n4.2"u8;
        var signature = Convert.ToBase64String(SignatureAlgorithm.Ed25519.Sign(_signing, signed));
        Assert.Null(Check(signature, "4.2"u8));
        Assert.NotNull(Check(signature, "4.3"u8));
        Assert.All(Others, other => Assert.NotNull(Check(MessageProtection.Sign(_signing, other, "4.2"u8), "4.2"u8)));
        Assert.All([null, "", "07", "+7", "7\0", new string('9', 30)], number => Assert.NotNull(Check(signature, "4.2"u8, number)));
        Assert.All([null, "", "!", "AAAA", new string('A', 400)], text => Assert.NotNull(Check(text, "4.2"u8)));
        Assert.NotNull(MessageProtection.Check("test", TopicProtection.Signature, null, "a", _ => signature, []));
        Assert.Equal("the payload is not encrypted", Check(signature, "4.2"u8, protect: TopicProtection.Encryption));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(20)]
    public void Only_recipients_decrypt_and_only_an_intact_message_from_its_origin(int length)
    {
        var plaintext = RandomNumberGenerator.GetBytes(length);
        var recipients = _readers[..2].Select(key => new TopicClient("a") { EncryptionKey = MessageProtection.WriteKey(key.PublicKey) });
        var payload = MessageEncryption.Encrypt([.. recipients], Origin, plaintext);
        Assert.Null(Check(MessageProtection.Sign(_signing, Origin, payload), payload, protect: TopicProtection.Encryption));
        Assert.Equal([plaintext, plaintext, null], _readers.Select(key => MessageEncryption.Decrypt(key, Origin, payload)));
        Assert.All(Others, other => Assert.Null(MessageEncryption.Decrypt(_readers[0], other, payload)));
        for (var at = 0; at < payload.Length; at++)
        {
            Assert.Null(MessageEncryption.Decrypt(_readers[0], Origin, payload.AsSpan(0, at)));
            payload[at] ^= 0x81;
            Assert.Null(MessageEncryption.Decrypt(_readers[0], Origin, payload));
            payload[at] ^= 0x81;
        }
    }

    [Fact]
    public void Nothing_is_encrypted_to_a_key_of_low_order() => Assert.Throws<CryptographicException>(
        () => MessageEncryption.Encrypt([new("a") { EncryptionKey = Convert.ToBase64String(new byte[32]) }], Origin, []));

    private string? Check(
        string? signature, ReadOnlySpan<byte> payload, string? number = "7", TopicProtection protect = TopicProtection.Signature) =>
        MessageProtection.Check(
            "test", protect, new("dam") { SigningKey = MessageProtection.WriteKey(_signing.PublicKey) }, "plant/level",
            name => name == MessageProtection.NumberProperty ? number : signature, payload);
}
