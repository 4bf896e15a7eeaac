using System.Text;
using Massif.Contracts;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Domain.Tests;

/// <summary>What operators sign, and which description may follow another one (T13).</summary>
public sealed class DecisionTests : IDisposable
{
    private static readonly DateTimeOffset Noon = new(2026, 12, 17, 12, 0, 0, TimeSpan.Zero);

    private readonly MadeDomain _made = new();
    private readonly DomainDescription _domain;
    private readonly Key _key;

    public DecisionTests()
    {
        _domain = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        Assert.True(OperatorKeys.TryReadSignatureKey(File.ReadAllText(_made.At("clients", "operator", "key.pem")), out var key));
        _key = key;
    }

    [Fact]
    public void A_decision_is_read_as_it_was_signed()
    {
        var signed = Sign("rules: []", DecisionKind.Rules);
        Assert.True(SignedText.TryParse(signed.ToBytes(), out var read));
        Assert.Equal(("rules: []\n", "operator", Noon, DecisionKind.Rules), (read.Text, read.Operator, read.Time, read.Kind));
        Assert.Null(read.Refusal(_domain));
        Assert.Equal(signed.Digest, read.Digest);
    }

    [Fact]
    public void The_signatures_of_an_end_follow_the_decision_and_are_no_part_of_it()
    {
        var signed = Sign("rules: []", DecisionKind.Rules);
        var ended = signed with { Ends = [new("core1", new byte[64]), new("core3", new byte[64])] };
        Assert.True(SignedText.TryParse(ended.ToFile(), out var read));
        Assert.Equal(["core1", "core3"], read.Ends.Select(end => end.Core));
        Assert.Equal(signed.Digest, read.Digest);
        Assert.Null(read.Refusal(_domain));
    }

    /// <summary>A core reads them for anybody with a certificate, so it must not read more than a domain can have.</summary>
    [Fact]
    public void More_signatures_of_an_end_than_there_can_be_cores_are_refused()
    {
        var signed = Sign("rules: []", DecisionKind.Rules);
        SignedText With(int count) => signed with { Ends = [.. Enumerable.Repeat(new EndSignature("core1", new byte[64]), count)] };
        Assert.True(SignedText.TryParse(With(ReplicaSet.Capacity).ToFile(), out _));
        Assert.False(SignedText.TryParse(With(ReplicaSet.Capacity + 1).ToFile(), out _));
    }

    [Fact]
    public void A_restart_names_the_operator_who_signed_it()
    {
        DomainDescription Restart(string by) => DomainEdit.Restart(_domain, _domain.Nodes, Digest.Of([1]), by);
        Assert.NotNull(NextDomain.Read(_domain, Sign(DomainText.Of(Restart("operator")), DecisionKind.Domain)).Domain);
        var (_, errors) = NextDomain.Read(_domain, Sign(DomainText.Of(Restart("ada")), DecisionKind.Domain));
        Assert.Equal("restarted_by", Assert.Single(errors).Key);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\n")]
    [InlineData("\n\n")]
    [InlineData("# signed: \n")]
    [InlineData("# ended: \n")]
    [InlineData("# ended: core1 AAAA\n")]
    [InlineData("a: 1\n# signed: rules 1 operator\n")]
    [InlineData("a: 1\n# signed: rules 1 operator 2026-12-17T12:00:00Z AAAA\n")]
    [InlineData("a: 1\n# signed: 1 1 operator 2026-12-17T12:00:00Z AAAA\n")]
    public void Anything_else_is_not_a_decision(string text) => Assert.False(SignedText.TryParse(Encoding.UTF8.GetBytes(text), out _));

    [Fact]
    public void Each_byte_of_a_decision_counts()
    {
        var bytes = Sign("rules: []", DecisionKind.Rules).ToBytes();
        for (var i = 0; i < bytes.Length; i++)
        {
            var changed = bytes.ToArray();
            changed[i] ^= 1;
            Assert.False(SignedText.TryParse(changed, out var read) && read.Refusal(_domain) is null, $"byte {i}");
        }
    }

    [Fact]
    public void A_decision_counts_in_one_epoch_and_domain_only()
    {
        var signed = Sign("rules: []", DecisionKind.Rules);
        var later = DomainEdit.Next(_domain, _domain.Nodes);
        Assert.Equal(RejectionCodes.WrongEpoch, signed.Verify(later)?.Code);
        using var other = new MadeDomain();
        Assert.Equal(RejectionCodes.Unauthenticated, signed.Verify(DomainDescription.Load(other.At("domain.yaml")).Domain!)?.Code);
    }

    [Fact]
    public void The_next_description_is_accepted_and_each_wrong_one_is_refused_with_the_reason()
    {
        var next = DomainEdit.Next(_domain, _domain.Nodes);
        Assert.Empty(Errors(next));
        Assert.Equal("epoch is 3, and 2 comes next", Errors(DomainEdit.Next(next, next.Nodes))[0]);

        var retired = DomainEdit.Next(_domain, DomainEdit.Remove(_domain, "relay1"));
        Assert.Empty(Errors(retired));
        Assert.Equal(_domain.Find("edge1")!.Index, retired.Find("edge1")!.Index); // Streams are known by it.

        using var other = new MadeDomain(); // All its nodes have other keys.
        var strangers = DomainEdit.Next(_domain, DomainDescription.Load(other.At("domain.yaml")).Domain!);
        Assert.Contains(
            "nodes only 0 of the current cores would remain, but 3 are needed. Replace or remove fewer at a time", Errors(strangers));
    }

    [Fact]
    public void Channels_come_and_go_but_each_class_keeps_one()
    {
        DomainChannel payments = new("payments", Reb.Protocol.StreamClass.Bulk, ChannelPaths.One);
        var more = DomainEdit.Next(_domain, [.. _domain.Channels, payments]);
        Assert.Empty(Errors(more));
        Assert.Equal(["channel payments added (bulk, paths: one)"], DomainDifference.Between(_domain, more));
        Assert.Equal(more.Channels, DomainDescription.Parse(DomainText.Of(more)).Domain!.Channels);
        var sooner = DomainEdit.Next(more, [.. _domain.Channels, more.Channels[^1] with { DeadlineMilliseconds = 700 }]);
        Assert.Equal(["channel payments: bulk, paths: one, deadline_ms: 700"], DomainDifference.Between(more, sooner));
        Assert.Equal(["channel payments removed"], DomainDifference.Between(more, DomainEdit.Next(more, _domain.Channels)));
        Assert.Equal(
            ["channels none would have the class urgent, and edges may still have events of it"],
            Errors(DomainEdit.Next(_domain, [_domain.Channels[0]])));
    }

    [Fact]
    public void A_signed_description_that_may_not_follow_is_not_read()
    {
        var next = DomainEdit.Next(_domain, _domain.Nodes);
        Assert.NotNull(NextDomain.Read(_domain, Sign(DomainText.Of(next), DecisionKind.Domain)).Domain);
        var (domain, errors) = NextDomain.Read(_domain, Sign(DomainText.Of(_domain), DecisionKind.Domain));
        Assert.Null(domain);
        Assert.Contains(errors, error => error.Key == "epoch");
    }

    [Fact]
    public void A_restart_is_believed_when_f_plus_1_of_the_cores_that_stay_show_it()
    {
        using var other = new MadeDomain(); // One of its cores takes the place of core4.
        var (gone, since) = (_domain.Replicas[^1].Index, _domain.Epoch + 1);
        var stranger = DomainDescription.Load(other.At("domain.yaml")).Domain!.Replicas[^1];
        var nodes = _domain.Nodes.Select(node => node.Index == gone ? stranger with { Since = since } : node).ToList();
        var restart = DomainEdit.Restart(_domain, nodes, Digest.Of([1]), "operator", ["edge1: 2 batches left out"]);
        Assert.Empty(Errors(restart));
        Assert.Equal(["edge1: 2 batches left out"], DomainDescription.Parse(DomainText.Of(restart)).Domain!.RestartNotes);
        var shown = Sign(DomainText.Of(restart), DecisionKind.Domain).ToBytes();

        var votes = new DescriptionVotes(_domain);
        Assert.False(votes.Add(_domain.Replicas[0].Index, shown)!.IsTrue);
        Assert.False(votes.Add(_domain.Replicas[0].Index, shown)!.IsTrue);
        Assert.False(votes.Add(gone, shown)!.IsTrue); // The operator does not trust its keys any more.
        Assert.True(votes.Add(_domain.Replicas[1].Index, shown)!.IsTrue);
    }

    public void Dispose()
    {
        _key.Dispose();
        _made.Dispose();
    }

    private SignedText Sign(string text, string kind) => SignedText.Sign(_domain, kind, "operator", _key, Noon, text);

    private List<string> Errors(DomainDescription next) =>
        [.. NextDomain.Failures(_domain, next).Select(error => $"{error.Key} {error.Message}")];
}
