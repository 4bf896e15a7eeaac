using System.Text;
using Massif.Contracts;
using Massif.Mis.Edge.Agent;

namespace Massif.Mis.Edge.Tests.Signed;

/// <summary>An agent of the group web against an edge that lies.</summary>
public sealed class GroupFollowerTests : IDisposable
{
    private readonly CommandedAgent _it = new();
    private FleetManifest? _stored;

    // As release 0.3.0 stored it.
    private AgentEnrollment _enrollment =
        ApiJson.TryRead<AgentEnrollment>("""{"name":"web-1","edge":"edge1","group":"web","token":"0123"}"""u8)!;

    public void Dispose() => _it.Dispose();

    [Theory]
    [InlineData("core1 core2", "web", true)]
    [InlineData("core1", "web", false)]
    [InlineData("core1 core1", "web", false)]
    [InlineData("core1 edge1", "web", false)]
    [InlineData("core1 core2", "db", false)]
    [InlineData("core1 core2", "", false)]
    public void It_needs_f_plus_1_cores_and_the_text_of_its_own_group(string signers, string text, bool isAccepted)
    {
        Assert.Equal(isAccepted, Accepts(Start(), Sign(1, signers), text));
        Assert.Equal(isAccepted, _stored is not null);
    }

    [Fact]
    public void An_edge_cannot_remove_a_configuration() =>
        Assert.False(Accepts(Start(), Sign(1) with { Manifest = new(1, 1, [], []) }, ""));

    [Fact]
    public void A_replay_is_rejected_also_after_a_restart()
    {
        var agent = Start();
        Assert.True(Accepts(agent, Sign(2)));
        Assert.False(Accepts(agent, Sign(1)));
        Assert.False(Accepts(Start(), Sign(1)));
        Assert.True(Accepts(Start(), Sign(2)));
    }

    [Fact]
    public void Only_the_newest_epoch_counts()
    {
        var old = Sign(9);
        _it.Domain.Advance(_it.NextEpoch(3).ToFile());
        Assert.False(Accepts(Start(), old));
        Assert.True(Accepts(Start(), Sign(1)));
    }

    [Fact]
    public void A_new_agent_rejects_what_is_older_than_its_token()
    {
        _enrollment = Join(since: 5);
        Assert.False(Accepts(Start(), Sign(4)));
        Assert.Null(_stored);
        Assert.True(Accepts(Start(), Sign(5)));

        _it.Domain.Advance(_it.NextEpoch(3).ToFile()); // A recovery can lower the version.
        Assert.True(Accepts(Start(), Sign(1)));
    }

    [Fact]
    public void A_token_without_a_version_works()
    {
        _enrollment = Join(AgentToken.UnknownVersion);
        Assert.True(Accepts(Start(), Sign(1)));
    }

    private AgentEnrollment Join(long since)
    {
        var token = new AgentToken(new byte[32], new('0', 64), _it.Domain.Current.Epoch, since, default, "edge1", "web", new("::1", 2515));
        return ApiJson.TryRead<AgentEnrollment>(Encoding.UTF8.GetBytes(ApiJson.Write(AgentEnrollment.Of("web-1", token))))!;
    }

    [Fact]
    public void It_rejects_what_the_cores_signed_for_another_tenant() => Assert.False(Accepts(Start(), Sign(1, tenant: "rival")));

    private GroupFollower Start() => new(_enrollment, _stored, certificate => _stored = certificate.Manifest);

    private bool Accepts(GroupFollower agent, FleetCertificate offer, string text = "web") =>
        agent.Take(offer, text, _it.Domain.Current) is null;

    private FleetCertificate Sign(long version, string signers = "core1 core2", string? tenant = null)
    {
        ManifestEntry[] entries = [new("group/db", 1, FleetManifest.HashOf("db")), new("group/web", version, FleetManifest.HashOf("web"))];
        var manifest = new FleetManifest(_it.Domain.Current.Epoch, version, entries, []) { Tenant = tenant };
        return new(manifest, [.. signers.Split(' ').Select(id => new ManifestSignature(id, _it.SignerOf(id).Sign(manifest.Statement())))]);
    }
}
