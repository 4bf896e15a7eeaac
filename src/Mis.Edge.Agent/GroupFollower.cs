using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Edge.Agent;

/// <summary>Decides which configurations an agent accepts from its edge, which may lie.</summary>
/// <param name="enrollment">The agent's group, and the oldest manifest that its token allows.</param>
/// <param name="stored">The manifest that it accepted last.</param>
/// <param name="store">Stores a manifest durably, or throws.</param>
internal sealed class GroupFollower(AgentEnrollment enrollment, FleetManifest? stored, Action<FleetCertificate> store)
{
    /// <summary>Gets the configuration that it accepted last in this run.</summary>
    public ManifestEntry? Accepted { get; private set; }

    /// <summary>Returns why a configuration is rejected; null if it is accepted. The stored manifest is accepted again.</summary>
    public string? Take(FleetCertificate certificate, string text, DomainDescription domain)
    {
        var (manifest, entry) = (certificate.Manifest, AgentPoll.EntryOf(certificate.Manifest, enrollment.Group));
        if (!certificate.IsValidIn(domain)) return "f + 1 cores of this epoch have not signed it";
        if (domain.Find(enrollment.Edge) is not { } edge || manifest.Tenant != FleetManifest.TenantOf(edge))
            return $"it is not from the tenant that owns {enrollment.Edge}";
        if (enrollment.IsAfter(manifest)) return "it is older than the token with which this agent joined";
        if (stored?.IsAfter(manifest) == true) return "it is older than the last one";
        if (FleetManifest.HashOf(text) != entry.Sha256) return $"it is not the text that the cores signed for {entry.Target}";
        if (manifest.IsAfter(stored)) store(certificate);
        (stored, Accepted) = (manifest, entry);
        return null;
    }
}
