using Massif.Contracts;
using NSec.Cryptography;

namespace Massif.Cli.Tests;

/// <summary>What a subscriber does with messages that a faulty gateway has changed.</summary>
public sealed class ProtectorTests
{
    [Theory]
    [InlineData(TopicProtection.Signature)]
    [InlineData(TopicProtection.Encryption)]
    public void Stripped_moved_unauthorized_and_replayed_messages_are_dropped(TopicProtection protect)
    {
        var (signing, encryption) = (ClientKeys.Generate(SignatureAlgorithm.Ed25519), ClientKeys.Generate(KeyAgreementAlgorithm.X25519));
        TopicClient[] clients = [new("dam") { SigningKey = signing.Public }, new("hmi") { EncryptionKey = encryption.Public }];
        TrustedTable Table(params string[] publishers) =>
            new(new("test", new(1, clients, [new("plant/+", publishers, ["hmi"]) { Protect = protect }])), null);
        using var publisher = new Protector(Table("dam"), "dam", signing.Pem);
        using var subscriber = new Protector(Table("dam"), "hmi", encryption.Pem);
        using var afterRevocation = new Protector(Table(), "hmi", encryption.Pem);
        var message = publisher.Protect("plant/level", [42]);
        message.Properties["massif-publisher"] = "dam";

        Assert.Null(subscriber.Verify(message with { Properties = new() { ["massif-publisher"] = "dam" } }).Payload);
        Assert.Null(subscriber.Verify(message with { Topic = "plant/flow" }).Payload);
        Assert.Null(subscriber.Verify(message with { Topic = "unknown" }).Payload);
        Assert.Null(afterRevocation.Verify(message).Payload);
        Assert.True(subscriber.Verify(message).Payload is [42]);
        Assert.True(subscriber.Verify(message) is { IsReplay: true, Payload: null });
    }

    [Fact]
    public void Recent_numbers_may_be_out_of_order_and_forgotten_ones_stay_rejected()
    {
        var window = new ReplayWindow(2);
        long[] numbers = [5, 3, 3, 6, 7, 8, 5, 3, 4, 9];
        Assert.Equal([5, 3, 6, 7, 8, 9], numbers.Where(number => window.Add("a", new("test", "a", "dam", number))).ToList());
        Assert.True(window.Add("a", new("test", "a", "other", 1)));
    }
}
