using Massif.Reb.Protocol;

namespace Massif.Ledger.Tests;

public sealed class PolicyTests
{
    private const string TooFew = "the checkpoint has 1 of the 2 required cosignatures of Cores";

    private static readonly LedgerDomain Ours = new();
    private static readonly LedgerDomain Theirs = new("theirs");
    private static readonly TreeHead Head = new(LedgerDomain.Origin, 5, Digest.Of([5]));

    [Fact]
    public void Any_f_plus_1_cores_suffice()
    {
        var cores = Ours.Description.Replicas.Select(core => core.Id).ToList();
        foreach (var signers in cores.SelectMany(one => cores.Where(other => other != one).Select(other => new[] { one, other })))
        {
            var checkpoint = Checkpoint.Parse(Ours.Sign(Head, signers).ToString())!;
            Assert.Null(Ours.Policy.Check(checkpoint));
            Assert.Equal(signers.Order(StringComparer.Ordinal), Ours.Policy.WitnessesOf(checkpoint));
        }
    }

    [Theory]
    [InlineData("core1")]
    [InlineData("core1 core1")]
    [InlineData("core1 holder1 holder2 admin")]
    public void Only_f_cores_do_not_suffice(string signers) => Assert.Equal(TooFew, Ours.Policy.Check(Ours.Sign(Head, signers.Split(' '))));

    [Fact]
    public void Cosignatures_with_other_keys_under_the_same_names_do_not_count() =>
        Assert.Equal(TooFew, CheckWithCore1([.. Theirs.Sign(Head, "core2", "core3", "core4").Signatures]));

    [Fact]
    public void A_forged_cosignature_makes_the_checkpoint_invalid()
    {
        var real = Ours.Sign(Head, "core2").Signatures[1];
        var otherTime = real.Value.ToArray();
        otherTime[7] ^= 1;
        ReadOnlyMemory<byte>[] forgeries =
        [
            Theirs.Sign(Head, "core2").Signatures[1].Value,
            Ours.Sign(Head, "core1").Signatures[1].Value,
            Ours.Sign(Head with { Size = 6 }, "core2").Signatures[1].Value,
            Ours.Sign(Head, "core2").Signatures[0].Value,
            otherTime,
            real.Value[..3],
        ];
        Assert.Null(CheckWithCore1(real));
        foreach (var value in forgeries)
            Assert.Equal("the signature of massif/test/core2 on the checkpoint is invalid", CheckWithCore1(real with { Value = value }));
    }

    [Fact]
    public void Cosignatures_do_not_replace_the_log_signature() => Assert.Equal(
        "the checkpoint has no signature by a log key of this policy", Ours.Policy.Check(Ours.Sign(Head, "holder1", "core1", "core2")));

    [Fact]
    public void A_checkpoint_of_another_origin_is_invalid() => Assert.Equal(
        "the checkpoint is of the log massif/test/2, and the policy is for massif/test/1",
        Ours.Policy.Check(Ours.Sign(Head with { Origin = "massif/test/2" }, "core1", "core2")));

    [Theory]
    [InlineData("core1 core2 holder1 holder3 outside", null)]
    [InlineData("core1 holder1 holder2 holder3 outside", TooFew)]
    [InlineData("core1 core2 core3 holder1 admin outside", "the checkpoint has 1 of the 2 required cosignatures of Holders")]
    [InlineData("core1 core2 holder1 holder2 holder3", "the checkpoint has 0 of the 1 required cosignatures of Witnesses")]
    public void A_policy_can_also_require_a_majority_of_the_holders_and_all_witnesses(string signers, string? error)
    {
        var others = string.Concat("holder1 holder2 holder3 outside".Split(' ').Select(id => $"witness {id} {Ours.CosignerKeyOf(id)}\n"));
        var groups = "group Holders 2 holder1 holder2 holder3\ngroup Witnesses 1 outside\ngroup All all Cores Holders Witnesses\n";
        var policy = Policy.Parse(DomainPolicy.TextOf(Ours.Description, LedgerDomain.Origin)
            .Replace("quorum Cores", $"{others}{groups}quorum All", StringComparison.Ordinal));
        Assert.Equal(error, policy.Check(Ours.Sign(Head, signers.Split(' '))));
    }

    [Theory]
    [InlineData("quorum none", null)]
    [InlineData("quorum a", null)]
    [InlineData("quorum b", "the checkpoint lacks the cosignature of b")]
    [InlineData("group g any a b|\t quorum\tg ", null)]
    [InlineData("group g all a b|quorum g", "the checkpoint has 1 of the 2 required cosignatures of g")]
    [InlineData("witness q ML-DSA https://q.example|group g any q a|quorum g", null)]
    [InlineData("witness q ML-DSA|quorum q", "the checkpoint lacks the cosignature of q (unsupported key types never count: q)")]
    [InlineData(
        "witness q ML-DSA|group g all q a|quorum g",
        "the checkpoint has 1 of the 2 required cosignatures of g (unsupported key types never count: q)")]
    public void Each_form_of_quorum_applies(string lines, string? error) =>
        Assert.Equal(error, Policy.Parse(TextWith(lines, "\r\n")).Check(Ours.Sign(Head, "core1")));

    [Theory]
    [InlineData("quorum", 6, "expected log KEY")]
    [InlineData("group g any", 6, "expected log KEY")]
    [InlineData("log name+00000000+AQ==", 6, "not an Ed25519 verifier key")]
    [InlineData("log LOG", 6, "another log has the same key")]
    [InlineData("witness c LOG", 6, "not an Ed25519 cosignature key")]
    [InlineData("witness c COSIGNER", 6, "another witness has the same key")]
    [InlineData("group a any b", 6, "already defined")]
    [InlineData("group none any b", 6, "already defined")]
    [InlineData("group g 0 a b", 6, "1 to 2")]
    [InlineData("group g 3 a b", 6, "1 to 2")]
    [InlineData("group g any a c", 6, "not defined")]
    [InlineData("group g any none", 6, "not defined")]
    [InlineData("group g 2 a a", 6, "listed twice")]
    [InlineData("group g any a||group h any a", 8, "listed twice")]
    [InlineData("quorum g|group g any a", 6, "not defined")]
    [InlineData("quorum a|quorum b", 7, "more than one quorum")]
    public void A_syntax_error_names_its_line(string lines, int line, string error)
    {
        foreach (var ending in new[] { "\n", "\r\n" })
            Assert.Matches($"^line {line}: .*{error}", Assert.Throws<FormatException>(() => Policy.Parse(TextWith(lines, ending))).Message);
    }

    [Fact]
    public void A_policy_needs_a_quorum_and_a_log()
    {
        Assert.Equal("it has no quorum line", Assert.Throws<FormatException>(() => Policy.Parse(TextWith("", "\n"))).Message);
        Assert.Equal("it has no log line", Assert.Throws<FormatException>(() => Policy.Parse("quorum none\n")).Message);
    }

    [Fact]
    public void A_verifier_key_must_have_the_id_of_its_name()
    {
        var key = Ours.LogKeyOf("core1");
        Assert.Equal(key, NoteKey.Parse(key.ToString()));
        Assert.Null(NoteKey.Parse($"x{key}"));
    }

    [Fact]
    public void A_checkpoint_has_a_limited_number_of_signatures()
    {
        var signature = Ours.Sign(Head, "core1").Signatures[0];
        Assert.Null(With(0));
        Assert.NotNull(With(Checkpoint.SignaturesMax));
        Assert.Null(With(Checkpoint.SignaturesMax + 1));

        Checkpoint? With(int count) => Checkpoint.Parse(new Checkpoint(Head, [.. Enumerable.Repeat(signature, count)]).ToString());
    }

    private static string? CheckWithCore1(params NoteSignature[] more) =>
        Ours.Policy.Check(new(Head, [.. Ours.Sign(Head, "core1").Signatures, .. more]));

    private static string TextWith(string lines, string ending) =>
        $"# Comment||log LOG https://log.example|witness a COSIGNER|witness b {Ours.CosignerKeyOf("core2")}|{lines}|"
            .Replace("ML-DSA", $"q.example+1a2b3c4d+{Convert.ToBase64String([6, .. new byte[1_312]])}", StringComparison.Ordinal)
            .Replace("COSIGNER", Ours.CosignerKeyOf("core1").ToString(), StringComparison.Ordinal)
            .Replace("LOG", Ours.LogKeyOf("core1").ToString(), StringComparison.Ordinal)
            .Replace("|", ending, StringComparison.Ordinal);
}
