using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Domain.Tests.Tenants;

/// <summary>The keys of a tenant learn nothing about other tenants from their description.</summary>
public sealed class TenantCopyTests : IDisposable
{
    private readonly MadeDomain _made = new(options => options with { Edges = 5, Relays = 0 });
    private readonly Key _ann = Key.Create(SignatureAlgorithm.Ed25519), _bob = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly DomainDescription _domain;

    public TenantCopyTests()
    {
        var first = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        DomainTenant[] tenants =
        [
            new(1, "rival") { Operators = [new("rival-admin", OperatorRole.Admin, _bob.PublicKey) { Tenant = "rival" }] },
            new(2, "shop") { Operators = [new("ann", OperatorRole.Admin, _ann.PublicKey) { Tenant = "shop" }] },
        ];
        var nodes = first.Nodes.Select(node => node.Id switch
        {
            "edge1" => node with { Tenant = "rival" },
            "edge2" => node with { Tenant = "shop" },
            "edge3" => node with { Serves = ["rival", "shop"] },
            "edge4" => node with { Serves = ["shop"], Draining = ["rival"] },
            _ => node,
        });
        _domain = Read(DomainText.Of(DomainEdit.WithTenants(first, tenants, [.. nodes])));
    }

    public void Dispose()
    {
        _ann.Dispose();
        _bob.Dispose();
        _made.Dispose();
    }

    [Fact]
    public void A_copy_does_not_name_another_tenant()
    {
        var text = TenantCopy.TextFor(_domain, "ann")!;
        Assert.DoesNotContain("rival", text, StringComparison.Ordinal);
        Assert.Equal("shop", Read(text).CopyFor);
        Assert.Equal("ann", Assert.Single(Assert.Single(Read(text).Tenants).Operators).Id);
    }

    [Fact]
    public void A_copy_has_all_cores_and_only_the_edges_that_work_for_the_tenant()
    {
        var copy = Read(TenantCopy.TextFor(_domain, "ann")!);
        Assert.Equal(_domain.Replicas.Select(core => core.EndToEndKeys), copy.Replicas.Select(core => core.EndToEndKeys));
        Assert.Equal(["edge2", "edge3", "edge4"], copy.Edges.Select(edge => edge.Id));
    }

    [Theory]
    [InlineData(NodeRole.Gateway, "default", true)]
    [InlineData(NodeRole.Gateway, "shop", true)]
    [InlineData(NodeRole.Gateway, "rival", false)]
    [InlineData(NodeRole.Retired, "default", false)]
    public void A_tenant_knows_neither_the_gateways_of_others_nor_removed_nodes(NodeRole role, string owner, bool isKnown) =>
        Assert.Equal(isKnown, TenantCopy.Has(_domain.Find("edge5")! with { Role = role, Tenant = owner }, _domain.FindTenant("shop")!));

    [Fact]
    public void The_providers_keys_keep_the_whole_description() => Assert.Null(TenantCopy.TextFor(_domain, _domain.Operators[0].Id));

    [Fact]
    public void A_copy_cannot_become_the_next_description()
    {
        var copy = TenantCopy.Of(_domain, _domain.FindTenant("shop")!);
        Assert.Contains(TenantSection.Failures(_domain, copy), failure => failure.Key == "copy_for");
    }

    [Theory]
    [InlineData(DomainTrust.OperatorRole, "ann", "shop")]
    [InlineData(DomainTrust.ConsoleRole, "rival-admin", "rival")]
    [InlineData(DomainTrust.OperatorRole, "carol", null)]
    [InlineData(DomainTrust.WardenRole, "ann", null)]
    public void The_certificate_of_a_tenants_operator_or_console_is_confined_to_that_tenant(string role, string id, string? tenant)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = CertificateForm.SelfSigned(key, _domain.Name, role, id, DateTimeOffset.UtcNow);
        Assert.Equal(tenant, TenantCopy.TenantOf(_domain, certificate)?.Name);
    }

    private static DomainDescription Read(string text)
    {
        var (domain, errors) = DomainDescription.Parse(text);
        Assert.Empty(errors);
        return domain!;
    }
}
