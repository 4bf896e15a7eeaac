using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Massif.Mis.Core.Api;

/// <summary>Limits the connections of certified clients: all together, and those of each client.</summary>
/// <remarks>
/// Without a limit for each client, one could hold all connections, live streams and answers, and nobody else would get any. Each core
/// has a dedicated share outside the common limits, so cores take nothing from operators or from each other. The web server's own limit
/// is not used, because it would also count connections that have shown no certificate. All keys of a tenant count as one client.
/// </remarks>
/// <param name="limits">The limits.</param>
/// <param name="refused">Counts a refusal by its reason.</param>
/// <param name="trust">Knows the operators and cores of the domain.</param>
internal sealed class ApiClients(CoreApiLimits limits, Action<string> refused, DomainTrust trust)
{
    /// <summary>
    /// The name of all operators together that are not in the domain description. Whoever has the key of the CA can invent any number.
    /// </summary>
    public const string OtherOperators = "other operators";

    private readonly Dictionary<string, ApiClient> _clients = new(StringComparer.Ordinal); // Those that have a connection.
    private readonly HashSet<Session> _sessions = [];
    private readonly ConcurrentDictionary<string, ApiClient> _tenants = new(StringComparer.Ordinal); // The description bounds them.
    private readonly SlotPool _connections = new(limits.ConnectionsMax, limits.ReservedConnections);
    private volatile DomainTrust _trust = trust;

    /// <summary>Gets who is trusted in the current epoch.</summary>
    public DomainTrust Trust => _trust;

    /// <summary>Serves a connection whose certificate was checked, or closes it when there are too many.</summary>
    public async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var session = new Session(this, connection, connection.Features.GetRequiredFeature<ITlsConnectionFeature>().ClientCertificate!);
        if (Enter(NameOf(session.Certificate)) is not { } client) return;
        try
        {
            lock (_sessions) _sessions.Add(session);
            if (_trust.Check(session.Certificate, isServer: false, out _) is not null) return; // The epoch ended during the handshake.
            connection.Features.Set(client);
            connection.Features.Set(session);
            await next(connection);
        }
        finally
        {
            lock (_sessions) _sessions.Remove(session);
            Leave(client);
        }
    }

    /// <summary>Applies the next epoch, and closes the connections of clients that were removed or whose key or rights changed.</summary>
    public void Continue(DomainTrust next)
    {
        lock (_sessions)
        {
            var before = _trust;
            _trust = next;
            foreach (var session in _sessions.Where(one => !next.TreatsAlike(before, one.Certificate)).ToList())
            {
                session.IsRevoked = true;
                session.Connection.Abort();
                refused("rights_changed");
            }
        }
    }

    /// <summary>Returns whether the connection of a request was closed by <see cref="Continue"/>.</summary>
    public static bool IsRevoked(HttpContext context) => context.Features.GetRequiredFeature<Session>().IsRevoked;

    /// <summary>Returns who sent a request.</summary>
    public static ApiClient Of(HttpContext context) => context.Features.GetRequiredFeature<ApiClient>();

    /// <summary>Applies the limits of a tenant to a request, so that its users on the provider's console delay no others.</summary>
    public static void ChargeTo(HttpContext context, DomainTenant tenant) => context.Features.Set(
        context.Features.GetRequiredFeature<Session>().Clients.Within(Of(context).Name, tenant.Name));

    private ApiClient Within(string name, string tenant) =>
        new(name, limits) { Share = _tenants.GetOrAdd(tenant, _ => new(ApiClient.TenantName + tenant, limits)) };

    private ApiClient Create(string name)
    {
        var client = new ApiClient(name, limits);
        if (client.Gateway is { } id && _trust.Description.Find(id)?.Tenant is { } owner and not DomainTenant.DefaultName)
            return Within(name, owner);
        return _trust.TenantOf(client.Signer) is { } tenant ? Within(name, tenant) : client;
    }

    private string NameOf(X509Certificate2 certificate)
    {
        // The handshake has checked that it is spiffe://domain/role/id, and that a core has the key that the description pins for its ID.
        var parts = DomainTrust.NameOf(certificate)!.Split('/');
        var role = parts[^2];
        var id = parts[^1];
        if (role == DomainTrust.GatewayRole) return $"{role}/{id}";
        if (!DomainTrust.MayOnlyRead(role)) return ApiClient.CoreName + id;
        if (role == DomainTrust.WardenRole && !_trust.IsCore(id)) return $"{role}/*"; // Any number of these may be compromised.
        return role == DomainTrust.OperatorRole && !_trust.HasOperator(id) ? OtherOperators : $"{role}/{id}";
    }

    private ApiClient? Enter(string name)
    {
        lock (_clients)
        {
            var client = _clients.GetValueOrDefault(name) ?? Create(name);
            if (!_connections.TryTake(client.Share))
            {
                refused("too_many");
                return null;
            }

            if (client.Share.Connections >= limits.ConnectionsPerClientMax)
            {
                _connections.Release(client.Share);
                refused("client_connections");
                return null;
            }

            client.Share.Connections++;
            if (client.Share == client) _clients[name] = client;
            return client;
        }
    }

    private void Leave(ApiClient client)
    {
        lock (_clients)
        {
            _connections.Release(client.Share);
            if (--client.Share.Connections == 0) _clients.Remove(client.Share.Name);
        }
    }

    private sealed class Session(ApiClients clients, ConnectionContext connection, X509Certificate2 certificate)
    {
        public ApiClients Clients => clients;

        public ConnectionContext Connection => connection;

        public X509Certificate2 Certificate => certificate;

        public bool IsRevoked { get; set; }
    }
}
