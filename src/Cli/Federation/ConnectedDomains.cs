using Massif.Client;

namespace Massif.Cli;

/// <summary>The clients for all <c>--domain</c> options of a command.</summary>
internal sealed class ConnectedDomains(IReadOnlyList<NamedDomain> domains) : IDisposable
{
    /// <summary>Gets the domains, in the order of the options.</summary>
    public DomainSet Set { get; } = new(domains);

    public void Dispose()
    {
        foreach (var domain in domains) domain.Client.Dispose();
    }
}
