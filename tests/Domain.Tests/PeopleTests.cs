using Massif.Configuration;
using Massif.Contracts;
using Massif.Provisioning;
using NSec.Cryptography;

namespace Massif.Domain.Tests;

/// <summary>The people of a domain, and consoles that sign for them.</summary>
public sealed class PeopleTests : IDisposable
{
    private readonly MadeDomain _made = new();
    private readonly DomainDescription _before;
    private readonly DomainDescription _domain;
    private readonly NewOperator _console;

    public PeopleTests()
    {
        _before = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        _console = NewOperator.Make(_before, "console1", OperatorRole.Console, tenant: null);
        var text = DomainText.Of(DomainEdit.Next(_before, [.. _before.Operators, _console.Operator]));
        _domain = DomainDescription.Parse(text).Domain!;
    }

    public void Dispose()
    {
        _console.Dispose();
        _made.Dispose();
    }

    [Fact]
    public void A_console_decides_nothing_without_a_person_and_members_never()
    {
        Assert.Null(CodeOf("console1/alice", DecisionKind.Rules));
        Assert.Null(CodeOf("console1/alice@example.org", DecisionKind.People));
        Assert.Equal(RejectionCodes.Forbidden, CodeOf("console1", DecisionKind.Rules));
        Assert.Equal(RejectionCodes.Forbidden, CodeOf("console1/alice", DecisionKind.Domain));
    }

    [Fact]
    public void Only_a_console_signs_for_people()
    {
        Assert.True(OperatorKeys.TryReadSignatureKey(File.ReadAllText(_made.At("clients", "operator", "key.pem")), out var key));
        using var owned = key;
        Assert.Equal(RejectionCodes.Forbidden, CodeOf("operator/alice", DecisionKind.Rules, _domain, key));
        Assert.Equal(RejectionCodes.Unauthenticated, CodeOf("console1/alice", DecisionKind.Rules, _domain, key));
    }

    [Fact]
    public void A_removed_console_can_neither_sign_nor_read()
    {
        using var authority = CertificateAuthority.FromPem(
            "acme", File.ReadAllText(_made.At("ca.pem")), File.ReadAllText(_made.At("ca.key")));
        using var certificate = authority.Issue(_console.CertificateKey, _console.CertificateRole, _console.Id, DateTimeOffset.UtcNow);
        Assert.Null(new DomainTrust(_domain, authority.Certificate).Check(certificate, isServer: false, out var who));
        Assert.Equal(new PeerIdentity("console", "console1", null), who);

        var after = DomainEdit.Next(_domain, [.. _domain.Operators.Where(one => one.Id != "console1")]);
        Assert.Equal(RejectionCodes.Unauthenticated, CodeOf("console1/alice", DecisionKind.Rules, after));
        Assert.Equal(LinkRefusal.UnknownNode, new DomainTrust(after, authority.Certificate).Check(certificate, isServer: false, out _));
    }

    [Fact]
    public void A_removed_operator_can_neither_sign_nor_read()
    {
        using var bob = NewOperator.Make(_before, "bob", OperatorRole.Analyst, tenant: null);
        using var authority = CertificateAuthority.FromPem(
            "acme", File.ReadAllText(_made.At("ca.pem")), File.ReadAllText(_made.At("ca.key")));
        using var certificate = authority.Issue(bob.CertificateKey, bob.CertificateRole, bob.Id, DateTimeOffset.UtcNow);
        var domain = DomainEdit.Next(_before, [.. _before.Operators, bob.Operator]);
        Assert.Null(CodeOf("bob", DecisionKind.Rules, domain, bob.Keys.Signature));
        Assert.Null(new DomainTrust(domain, authority.Certificate).Check(certificate, isServer: false, out var who));
        Assert.Equal(new PeerIdentity("operator", "bob", null), who);

        Assert.Equal(RejectionCodes.Unauthenticated, CodeOf("bob", DecisionKind.Rules, _before, bob.Keys.Signature));
        Assert.Equal(LinkRefusal.UnknownNode, new DomainTrust(_before, authority.Certificate).Check(certificate, isServer: false, out _));
    }

    [Fact]
    public void A_changed_list_is_read_as_it_was_meant()
    {
        Person[] people =
        [
            new("null", PersonRole.Viewer), new("a.b@example.org", PersonRole.Administrator),
            new("7", PersonRole.Analyst) { Channels = ["events", "urgent"] },
        ];
        var list = PeopleList.Empty;
        foreach (var person in people)
        {
            var next = PeopleList.Parse("people", list.With(person), new())!;
            Assert.Equal(list.Hash, next.Replaces);
            list = next;
        }

        Assert.Equal(people, list.People);
        list = PeopleList.Parse("people", list.With(people[0] with { Role = PersonRole.Operator }), new())!;
        Assert.Equal(PersonRole.Operator, list.Find("null")!.Role);
        foreach (var person in people) list = PeopleList.Parse("people", list.Without(person.Name), new())!;
        Assert.Empty(list.People);
    }

    [Fact]
    public void Channels_that_somebody_is_limited_to_already_are_not_new()
    {
        var before = PeopleList.Parse("people", "people: [{name: a, role: viewer, channels: [gone]}]", new())!;
        var next = PeopleList.Parse("people", before.With(new("b", PersonRole.Viewer) { Channels = ["events", "gone"] }), new())!;
        Assert.Equal(["events"], before.NewChannelsIn(next));
    }

    [Theory]
    [InlineData("{name: Alice, role: viewer}", "people[0].name: is \"Alice\"")]
    [InlineData("{name: a b, role: viewer}", "people[0].name: is \"a b\"")]
    [InlineData("{name: a/b, role: viewer}", "people[0].name: is \"a/b\"")]
    [InlineData("{name: a, role: boss}", "people[0].role: is \"boss\"")]
    [InlineData("{name: a}", "people[0].role: is missing")]
    [InlineData("{name: a, role: viewer, password: x}", "people[0].password: unknown key")]
    [InlineData("{name: a, role: viewer, channels: [{}]}", "people[0].channels[0]: is not the name of a channel")]
    [InlineData("{name: a, role: administrator, channels: [events]}", "people[0].channels: an administrator always has all channels")]
    [InlineData("{name: a, role: viewer}, {name: a, role: analyst}", "people[1].name: \"a\" is a duplicate user name")]
    public void An_error_is_told(string people, string message)
    {
        var errors = new ConfigErrors();
        Assert.Null(PeopleList.Parse("people", $"people: [{people}]", errors));
        Assert.Contains(message, Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    private string? CodeOf(string who, string kind) => CodeOf(who, kind, _domain);

    private string? CodeOf(string who, string kind, DomainDescription domain, Key? key = null)
    {
        var signed = SignedText.Sign(domain, kind, who, key ?? _console.Keys.Signature, DateTimeOffset.UnixEpoch, "people: []");
        Assert.True(SignedText.TryParse(signed.ToBytes(), out var read));
        return read.Verify(domain)?.Code;
    }
}
