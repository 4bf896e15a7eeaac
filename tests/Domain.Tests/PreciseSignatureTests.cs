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

    [Fact]
    public void Notes_are_signed_and_need_their_feature_level()
    {
        var domain = At(Feature.DecisionNotes.Level());
        var notes = DecisionNotes.None.Add(DecisionNotes.Config, "9c1e").Add(DecisionNotes.Commit, "4f2a");
        var file = SignedText.SignPrecise(domain, "alarms", "al", _keys.Signature, Time, "x", notes).ToString();
        Assert.Contains("# signed: alarms;commit=4f2a;config=9c1e ", file, StringComparison.Ordinal);
        Assert.True(SignedText.TryParse(file, out var read));
        Assert.Equal(("alarms", "x\n", "4f2a"), (read.Kind, read.Text, read.Proof.Notes![DecisionNotes.Commit]));
        Assert.Null(read.Verify(domain));
        Assert.Equal(RejectionCodes.Unsupported, read.Verify(At(Feature.DecisionNotes.Level() - 1))?.Code);
        Assert.Equal(RejectionCodes.Unauthenticated, (read with { Notes = notes.SetItem("commit", "4f2b") }).Verify(domain)?.Code);
        Assert.Equal(RejectionCodes.Unauthenticated, (read with { Notes = DecisionNotes.None }).Verify(domain)?.Code);
    }

    [Theory]
    [InlineData("alarms;b=1;a=1")]
    [InlineData("alarms;a=1;a=1")]
    [InlineData("alarms;a=")]
    [InlineData("alarms;a=1;b=1;c=1;d=1;e=1")]
    [InlineData("domain;a=1")]
    [InlineData(Claim.Kind + ";a=1")]
    public void Notes_have_one_form_and_only_decisions_have_them(string kind)
    {
        var file = SignedText.SignPrecise(At(2), "alarms", "al", _keys.Signature, Time, "x").ToString();
        Assert.False(SignedText.TryParse(file.Replace("alarms", kind, StringComparison.Ordinal), out _));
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
