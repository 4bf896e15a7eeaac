using System.Buffers.Binary;
using System.Text;
using NSec.Cryptography;

namespace Massif.Domain.Tests;

/// <summary>What feature level 2 adds to signed decisions.</summary>
public sealed class PreciseSignatureTests : IDisposable
{
    private static readonly DateTimeOffset Time = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000).AddTicks(1_234_567);

    private readonly NodeKeys _keys = NodeKeys.Create();

    public void Dispose() => _keys.Dispose();

    [Theory]
    [InlineData(1, "alarms", false, null)]
    [InlineData(1, "alarms", true, RejectionCodes.Unsupported)]
    [InlineData(1, "topics", false, RejectionCodes.Unsupported)]
    [InlineData(1, "outputs", false, RejectionCodes.Forbidden)]
    [InlineData(2, "alarms", false, null)]
    [InlineData(2, "topics", true, null)]
    [InlineData(2, "domain", false, RejectionCodes.Forbidden)]
    public void The_level_decides_what_an_analyst_can_get_ordered(int level, string kind, bool isPrecise, string? code)
    {
        var domain = At(level);
        var signed = isPrecise
            ? SignedText.SignPrecise(domain, kind, "al", _keys.Signature, Time, "x")
            : SignedText.Sign(domain, kind, "al", _keys.Signature, Time, "x");
        Assert.True(SignedText.TryParse(signed.ToBytes(), out var read));
        Assert.Equal(code, read.Verify(domain)?.Code);
    }

    /// <summary>Builds the signed bytes as docs/internals/formats.md describes them.</summary>
    [Fact]
    public void A_history_entry_can_be_verified_without_the_text()
    {
        var proof = SignedText.SignPrecise(At(2), "alarms", "al", _keys.Signature, Time, "x").Proof;
        static byte[] Number(int value)
        {
            var bytes = new byte[4];
            BinaryPrimitives.WriteInt32LittleEndian(bytes, value);
            return bytes;
        }

        static byte[] Text(string text) => [.. Number(text.Length), .. Encoding.UTF8.GetBytes(text)];
        byte[] message =
            [.. Text("massif decision 2"), .. Text("test"), .. Number(1), .. Text($"alarms\nal\n18000000001234567\n{proof.TextSha256}")];
        Assert.True(SignatureAlgorithm.Ed25519.Verify(_keys.Public.Signature, message, Convert.FromBase64String(proof.Signature)));
        Assert.Equal(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData("x\n"u8)), proof.TextSha256);
    }

    private DomainDescription At(int level) =>
        new("test", 0, 0, 0, 1, false, [new(new(0), "core1", NodeRole.Core, [], null, default, _keys.Public)], [], new(), level)
        {
            Operators = [new("al", OperatorRole.Analyst, _keys.Public.Signature)],
        };
}
