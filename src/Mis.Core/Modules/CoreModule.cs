using Massif.Contracts;
using Massif.Mis.Core.Api;

namespace Massif.Mis.Core;

/// <summary>A feature's part in a core: routes, services, memory bound and metrics. <c>CoreModules</c> lists them.</summary>
internal abstract class CoreModule
{
    /// <summary>Gets the routes that return no events, whose requests the audit only counts. It records all others.</summary>
    public virtual IEnumerable<ApiEndpoint> Polls => [];

    /// <summary>Adds the feature's services, memory bound and metrics, before the epoch starts.</summary>
    public virtual void Open(CoreContext core)
    {
    }

    /// <summary>Maps the routes, at every feature level and for each epoch.</summary>
    public abstract void Map(ApiRouter api);
}
