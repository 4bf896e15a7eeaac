using Massif.Broker.Cores;
using Massif.Broker.Queues;
using Massif.Broker.Sessions;
using Massif.Telemetry;

namespace Massif.Broker.Clients;

/// <summary>The connections of a broker. Those with work are served in turn, each with a bounded share.</summary>
internal sealed class ConnectionTable(BrokerContext context, MessageStore store, SessionTable sessions, Outbox outbox) : IClientEvents
{
    private readonly Dictionary<IClientLink, Connection> _connections = [];
    private readonly Queue<Connection> _ready = [];
    private readonly Dictionary<string, ClientQuota> _quotas = [];
    private readonly Counters.Counter _accepted = context.Parts.Counters.Of("massif_mqtt_clients");
    private long _assignedIds;

    public MessageStore Store => store;

    public SessionTable Sessions => sessions;

    public Outbox Outbox => outbox;

    public SharedGroups Groups => field ??= new(context, this);

    /// <summary>Gets or sets whether the broker knows enough to accept clients. Until then, a CONNECT waits.</summary>
    public bool IsServing { get; set; }

    public bool IsFull => _accepted.Value >= context.Parts.Limits.ConnectionsMax;

    public bool HasWork => _ready.Count > 0 || Groups.IsStale;

    /// <summary>Gets the open connections. One may close while they are enumerated.</summary>
    public Dictionary<IClientLink, Connection>.ValueCollection All => _connections.Values;

    public void OnOpened(IClientLink link) => Wake(_connections[link] = new(context, this, link));

    public void OnReceived(IClientLink link, ReadOnlySpan<byte> bytes) => Woken(link)?.OnReceived(bytes);

    public void OnSent(IClientLink link) => Woken(link)?.OnSent();

    public void OnClosed(IClientLink link) => Woken(link)?.OnEnded();

    public string NewClientId() => FormattableString.Invariant($"massif-{context.Parts.Nonce:x16}-{++_assignedIds}");

    public ClientQuota QuotaOf(string client) => _quotas.GetValueOrDefault(client)
        ?? (_quotas[client] = new(context.Parts.Limits.Clients.GetValueOrDefault(client, context.Parts.Limits.PerClient)));

    /// <summary>
    /// Returns the connection that must make room for a client at a full gateway: one of another client that has more than three quarters
    /// of all. There is no fixed limit per client, because any number of devices may share one name.
    /// </summary>
    public Connection? FindSurplus(ClientQuota newcomer)
    {
        var largest = _quotas.Values.MaxBy(quota => quota.Connections)!;
        var isCrowd = largest.Connections > context.Parts.Limits.ConnectionsMax * 3 / 4 && largest.Connections >= newcomer.Connections + 2;
        return isCrowd ? All.Last(connection => connection.Quota == largest) : null;
    }

    public void OnAccepted(Connection connection)
    {
        connection.Link.Authenticated();
        _accepted.Add();
    }

    public void Remove(Connection connection, bool wasAccepted)
    {
        _connections.Remove(connection.Link);
        if (wasAccepted) _accepted.Add(-1);
    }

    public void Wake(Connection connection)
    {
        if (!connection.IsReady) _ready.Enqueue(connection);
        connection.IsReady = true;
    }

    public void WakeAll(Func<Connection, bool> condition)
    {
        foreach (var connection in All)
            if (condition(connection)) Wake(connection);
    }

    public void Advance()
    {
        for (var left = _ready.Count; left > 0; left--)
        {
            var connection = _ready.Dequeue();
            connection.IsReady = false;
            if (connection.Advance()) Wake(connection);
        }
    }

    private Connection? Woken(IClientLink link)
    {
        if (_connections.TryGetValue(link, out var connection)) Wake(connection);
        return connection;
    }
}
