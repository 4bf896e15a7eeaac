using System.Diagnostics.CodeAnalysis;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>An output with its tenant. Cores and gateways run only these, so that none can send another tenant's records.</summary>
public sealed record TenantOutput : OutputDefinition
{
    [SetsRequiredMembers]
    internal TenantOutput(OutputDefinition definition, DomainTenant tenant)
        : base(definition) => Tenant = tenant;

    /// <summary>Gets the tenant whose records it sends.</summary>
    public DomainTenant Tenant { get; }

    /// <summary>Gets its name among the outputs of all tenants, for metrics and the provider's status.</summary>
    public string QualifiedName => DomainTenant.Qualify(Tenant.Name, Name);
}
