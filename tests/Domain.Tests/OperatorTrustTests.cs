using Microsoft.Extensions.Time.Testing;

namespace Massif.Domain.Tests;

/// <summary>The domain description has no keys for the certificates of operators, so these are checked completely.</summary>
public sealed class OperatorTrustTests : IDisposable
{
    /// <summary>Half a day off: certificates end at whole seconds, and a day more or less must not hang on one.</summary>
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UtcNow.AddHours(12));
    private readonly TestDomain _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void The_certificate_of_an_operator_ends()
    {
        using var identity = _test.Identity(_test.KeyOf("edge1"), "operator", "ada", days: 30);
        var trust = new DomainTrust(_test.Describe(), identity.Authority, _time);
        Assert.Null(trust.Check(identity.Certificate, isServer: false, out var who));
        Assert.Equal(new PeerIdentity("operator", "ada", null), who);
        _time.Advance(TimeSpan.FromDays(31));
        Assert.Equal(LinkRefusal.Expired, trust.Check(identity.Certificate, isServer: false, out who));
        Assert.Null(who);
    }

    [Fact]
    public void Only_the_CA_makes_operators()
    {
        using var other = new TestDomain(); // The same name, and another CA.
        using var identity = _test.Identity(_test.KeyOf("edge1"), "operator", "ada", issuer: other.Authority);
        var trust = new DomainTrust(_test.Describe(), identity.Authority, _time);
        Assert.Equal(LinkRefusal.AnotherDomain, trust.Check(identity.Certificate, isServer: false, out _));
    }

    [Fact]
    public void People_are_warned_thirty_days_before()
    {
        using var identity = _test.Identity(_test.KeyOf("edge1"), "operator", "ada", days: 31);
        Assert.Null(OperatorCertificate.Warning("ada", identity.Certificate, _time.GetUtcNow()));
        _time.Advance(TimeSpan.FromDays(2));
        var end = identity.Certificate.NotAfter.ToUniversalTime();
        Assert.Equal(
            $"the certificate of operator \"ada\" expires on {end:yyyy-MM-dd}, in 28 days; "
                + "renew it on the machine that has ca.key: massif renew DIR ada",
            OperatorCertificate.Warning("ada", identity.Certificate, _time.GetUtcNow()));
    }
}
