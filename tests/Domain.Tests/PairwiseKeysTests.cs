using NSec.Cryptography;

namespace Massif.Domain.Tests;

public sealed class PairwiseKeysTests : IDisposable
{
    private static readonly byte[] Data = [1, 2, 3];

    private readonly TestDomain _test = new();
    private readonly List<PairwiseKeys> _made = [];

    [Fact]
    public void Both_ends_of_every_pair_have_the_same_keys()
    {
        var all = TestDomain.Members.Select(member => Keys(member.Id)).ToArray();
        for (var a = 0; a < all.Length; a++)
        {
            for (var b = 0; b < all.Length; b++)
            {
                if (a == b) continue;
                foreach (var purpose in new[] { MacPurpose.Initial, MacPurpose.Envelope })
                    Assert.True(all[b].Verify(new((ushort)a), purpose, Data, Mac(all[a], (ushort)b, purpose)));
            }
        }
    }

    [Fact]
    public void A_mac_counts_for_one_direction_purpose_pair_epoch_and_domain_only()
    {
        var (core1, core2, edge) = (Index("core1"), Index("core2"), Index("edge1"));
        var sender = Keys("core1");
        var macs = new HashSet<string>
        {
            Convert.ToHexString(Mac(sender, core2.Value)),
            Convert.ToHexString(Mac(sender, edge.Value)),
            Convert.ToHexString(Mac(sender, core2.Value, MacPurpose.Envelope)),
            Convert.ToHexString(Mac(Keys("core2"), core1.Value)),
            Convert.ToHexString(Mac(Keys("core1", _test.Describe(epoch: 2)), core2.Value)),
            Convert.ToHexString(Mac(Keys("core1", Renamed("other")), core2.Value)),
        };
        Assert.Equal(6, macs.Count);
        Assert.False(Keys("core1").Verify(core2, MacPurpose.Initial, Data, Mac(sender, core2.Value))); // Reflected.
    }

    /// <summary>
    /// The keys are those of Alice and Bob in RFC 7748, section 6.1. The MACs were calculated with Python's hmac and hashlib from the
    /// secret in that section.
    /// </summary>
    [Theory]
    [InlineData("core1", "core2", MacPurpose.Initial, 1, "010203", "10ca87abcde6666d0cb0ca57290315e2")]
    [InlineData("core2", "core1", MacPurpose.Initial, 1, "010203", "2782f5149246820bfbae60e01eee3e84")]
    [InlineData("core1", "core2", MacPurpose.Envelope, 1, "010203", "2d1fcdcaebe69ee40d795a6ab2d789e6")]
    [InlineData("core1", "core2", MacPurpose.Initial, 2, "010203", "98491cb5c6e946b321743d193e1561aa")]
    [InlineData("core1", "core2", MacPurpose.Initial, 1, "", "b72755db566db0fe770447ae2639852a")]
    public void A_mac_is_what_another_program_computes(string from, string to, MacPurpose purpose, uint epoch, string data, string mac)
    {
        using var alice = KeyOf("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a");
        using var bob = KeyOf("5dab087e624a8a4b79e17f8b83800ee66f3bb1292618b6fd1c2f8b27ff88e0eb");
        DomainNode[] nodes = [.. _test.Describe().Nodes.Select(node => node.Id switch
        {
            "core1" => node with { EndToEndKeys = node.EndToEndKeys with { Agreement = alice.PublicKey } },
            "core2" => node with { EndToEndKeys = node.EndToEndKeys with { Agreement = bob.PublicKey } },
            _ => node,
        })];
        var domain = new DomainDescription("golden", 1, 0, 1, epoch, false, nodes, _test.Describe().Channels, new());
        using var keys = new PairwiseKeys(domain, Index(from), from == "core1" ? alice : bob);
        var made = new byte[PairwiseKeys.MacLength];
        keys.Mac(Index(to), purpose, Convert.FromHexString(data), made);
        Assert.Equal(mac, Convert.ToHexStringLower(made));

        static Key KeyOf(string secret) =>
            Key.Import(KeyAgreementAlgorithm.X25519, Convert.FromHexString(secret), KeyBlobFormat.RawPrivateKey);
    }

    [Fact]
    public void Keys_are_gone_when_they_were_disposed_of()
    {
        var keys = Keys("core1");
        Mac(keys, Index("core2").Value);
        keys.Dispose();
        Assert.Throws<ObjectDisposedException>(() => Mac(keys, Index("core2").Value)); // A key that was made.
        Assert.Throws<ObjectDisposedException>(() => Mac(keys, Index("core3").Value)); // The secret of another.
    }

    [Fact]
    public void A_changed_constant_does_not_invalidate_what_waits_in_a_spool()
    {
        var mac = Mac(Keys("edge1"), Index("core1").Value);
        Assert.True(Keys("core1", _test.Describe(window: 512)).Verify(Index("edge1"), MacPurpose.Initial, Data, mac));
    }

    [Fact]
    public void Any_changed_bit_and_any_other_length_is_refused()
    {
        var receiver = Keys("core1");
        var mac = Mac(Keys("edge1"), Index("core1").Value);
        for (var bit = 0; bit < mac.Length * 8; bit++)
        {
            mac[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.False(receiver.Verify(Index("edge1"), MacPurpose.Initial, Data, mac));
            mac[bit / 8] ^= (byte)(1 << (bit % 8));
        }

        Assert.True(receiver.Verify(Index("edge1"), MacPurpose.Initial, Data, mac));
        Assert.False(receiver.Verify(Index("edge1"), MacPurpose.Initial, Data, mac.AsSpan(0, 15)));
        Assert.False(receiver.Verify(Index("edge1"), MacPurpose.Initial, Data, []));
        Assert.False(receiver.Verify(Index("edge1"), MacPurpose.Initial, [1, 2, 4], mac));
    }

    [Fact]
    public void A_mac_allocates_nothing_once_its_key_is_made()
    {
        var keys = Keys("edge1");
        var mac = new byte[PairwiseKeys.MacLength];
        Assert.Equal(0, Allocations.Of(() =>
        {
            for (var i = 0; i < 1_000; i++)
            {
                keys.Mac(new(0), MacPurpose.Initial, Data, mac);
                keys.Verify(new(0), MacPurpose.Initial, Data, mac);
            }
        }));
    }

    [Fact]
    public void A_node_has_no_key_with_itself() =>
        Assert.Throws<ArgumentException>(() => Mac(Keys("core1"), Index("core1").Value));

    [Fact]
    public void A_start_is_signed_for_one_node_domain_epoch_and_statement()
    {
        var domain = _test.Describe();
        var verifier = new StatementVerifier(domain);
        var nextEpoch = new StatementVerifier(_test.Describe(epoch: 2));
        var elsewhere = new StatementVerifier(Renamed("other"));
        var core1 = Index("core1");
        var signature = new StatementSigner(domain, core1, _test.KeysOf("core1").Signature).Sign(Data);
        Assert.Equal(StatementSigner.SignatureLength, signature.Length);
        Assert.True(verifier.Verify(core1, Data, signature));
        Assert.False(verifier.Verify(Index("core2"), Data, signature));
        Assert.False(verifier.Verify(core1, [1, 2], signature));
        Assert.False(nextEpoch.Verify(core1, Data, signature));
        Assert.False(elsewhere.Verify(core1, Data, signature));
        Assert.False(verifier.Verify(core1, Data, []));
        Assert.False(verifier.Verify(new(99), Data, signature));
        signature[10] ^= 1;
        Assert.False(verifier.Verify(core1, Data, signature));
    }

    public void Dispose()
    {
        foreach (var keys in _made) keys.Dispose();
        _test.Dispose();
    }

    private static NodeIndex Index(string id) => TestDomain.Index(id);

    private static byte[] Mac(PairwiseKeys keys, ushort to, MacPurpose purpose = MacPurpose.Initial)
    {
        var mac = new byte[PairwiseKeys.MacLength];
        keys.Mac(new(to), purpose, Data, mac);
        return mac;
    }

    private DomainDescription Renamed(string name)
    {
        var domain = _test.Describe();
        return new(name, 1, 0, 1, 1, false, domain.Nodes, domain.Channels, domain.Protocol);
    }

    private PairwiseKeys Keys(string id, DomainDescription? domain = null)
    {
        var keys = new PairwiseKeys(domain ?? _test.Describe(), Index(id), _test.KeysOf(id).Agreement);
        _made.Add(keys);
        return keys;
    }
}
