using System.Net;
using Massif.Contracts;
using NSec.Cryptography;

namespace Massif.Domain.Tests.Tenants;

public sealed class TenantDescriptionTests : IDisposable
{
    private readonly MadeDomain _made = new();
    private readonly Key _ann = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly DomainDescription _domain;

    public TenantDescriptionTests()
    {
        var first = DomainDescription.Load(_made.At("domain.yaml")).Domain!;
        DomainTenant[] tenants =
        [
            new(1, "acme")
            {
                Archive = new(90),
                Quotas = new() { Rate = 5_000 },
                OutputNetworks = [IPNetwork.Parse("10.1.0.0/16")],
                Operators = [new("ann", OperatorRole.Admin, _ann.PublicKey) { Tenant = "acme" }],
            },
            new(2, "no"), // YAML 1.1 would read it as false.
            new(3, "gone") { IsRemoved = true },
        ];
        _domain = Reread(DomainEdit.WithTenants(first, tenants));
    }

    private DomainDescription Acme => _domain.ViewOf(_domain.Tenants[0]);

    public void Dispose()
    {
        _ann.Dispose();
        _made.Dispose();
    }

    [Fact]
    public void Tenants_survive_the_text_and_other_changes()
    {
        var next = Reread(DomainEdit.Next(_domain, _domain.Channels));
        Assert.Empty(DomainDifference.Between(_domain, next));
        var acme = next.FindTenant("acme")!;
        Assert.Equal((90, 5_000, "10.1.0.0/16"), (acme.Archive!.Days, acme.Quotas.Rate, acme.OutputNetworks.Single().ToString()));
        Assert.Equal(["default", "acme", "no"], next.PresentTenants().Select(tenant => tenant.Name));
        Assert.DoesNotContain(next.Operators, one => one.Id == "ann");
    }

    [Theory]
    [InlineData("acme", DecisionKind.Rules, null)]
    [InlineData("no", DecisionKind.Rules, "only within its own tenant")]
    [InlineData("default", DecisionKind.Rules, "only within its own tenant")]
    [InlineData("default", DecisionKind.Domain, "only within its own tenant")]
    [InlineData("acme", DecisionKind.Domain, "concern the whole domain")]
    [InlineData("acme", "unknown", "concern the whole domain")]
    public void A_tenants_administrator_decides_only_within_that_tenant(string tenant, string kind, string? error)
    {
        var signed = SignedText.SignPrecise(_domain.ViewOf(_domain.FindTenant(tenant)!), kind, "ann", _ann, DateTimeOffset.UtcNow, "x");
        Assert.True(SignedText.TryParse(signed.ToString(), out var read));
        if (error is null) Assert.Null(read.Verify(_domain));
        else Assert.Contains(error, read.Verify(_domain)!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_signature_covers_the_tenant()
    {
        var provider = new DomainOperator("pat", OperatorRole.Admin, _ann.PublicKey);
        var domain = DomainEdit.Next(_domain, [provider]);
        var signed = SignedText.SignPrecise(domain.ViewOf(domain.Tenants[0]), DecisionKind.Rules, "pat", _ann, DateTimeOffset.UtcNow, "x");
        Assert.Null(signed.Verify(domain));
        Assert.Equal(RejectionCodes.Unauthenticated, (signed with { Tenant = "no" }).Verify(domain)?.Code);
        Assert.Equal(RejectionCodes.Unauthenticated, (signed with { Tenant = "default" }).Verify(domain)?.Code);
    }

    [Fact]
    public void A_view_cannot_be_written() => Assert.ThrowsAny<Exception>(() => DomainText.Of(Acme));

    [Fact]
    public void Names_positions_and_owners_are_for_good()
    {
        var (acme, other, gone) = (_domain.Tenants[0], _domain.Tenants[1], _domain.Tenants[2]);
        Assert.Contains("must stay in the list", FailureOf([acme, other]), StringComparison.Ordinal);
        Assert.Contains("positions cannot change", FailureOf([acme, other with { Name = "new" }, gone]), StringComparison.Ordinal);
        Assert.Contains("cannot be used again", FailureOf([acme, other, gone with { IsRemoved = false }]), StringComparison.Ordinal);
        var moved = _domain.Nodes.Select(node => node.Role == NodeRole.Edge ? node with { Tenant = "acme" } : node);
        Assert.Contains("for good", FailureOf(_domain.Tenants, [.. moved]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", 0, 0)]
    [InlineData("", 1, DomainTenant.Nobody)]
    [InlineData("acme", 1, 1)]
    [InlineData("acme", 2, DomainTenant.Nobody)]
    [InlineData("all", 2, 2)]
    [InlineData("all", 3, DomainTenant.Nobody)]
    [InlineData("all", 4, DomainTenant.Nobody)]
    public void An_edge_sends_only_for_the_tenants_that_it_serves(string serves, ushort named, ushort expected)
    {
        var nodes = _domain.Nodes.Select(node => node.Role == NodeRole.Edge && serves != "" ? node with { Serves = [serves] } : node);
        var domain = Reread(DomainEdit.Next(_domain, [.. nodes]));
        Assert.Equal(expected, domain.TenantOfBatch(domain.Edges[0].Index.Value, named));
    }

    [Fact]
    public void A_node_cannot_name_a_removed_tenant()
    {
        var nodes = _domain.Nodes.Select(node => node.Role == NodeRole.Edge ? node with { Serves = ["gone"] } : node);
        var errors = DomainDescription.Parse(DomainText.Of(DomainEdit.Next(_domain, [.. nodes]))).Errors;
        Assert.Contains("names the tenant \"gone\"", errors[0].Message, StringComparison.Ordinal);
    }

    private static DomainDescription Reread(DomainDescription domain)
    {
        var (read, errors) = DomainDescription.Parse(DomainText.Of(domain));
        Assert.Empty(errors);
        return read!;
    }

    private string FailureOf(IReadOnlyList<DomainTenant> tenants, IReadOnlyList<DomainNode>? nodes = null) =>
        NextDomain.Failures(_domain, DomainEdit.WithTenants(_domain, tenants, nodes)).First().Message;
}
