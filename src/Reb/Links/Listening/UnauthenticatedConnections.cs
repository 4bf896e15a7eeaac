using System.Diagnostics.CodeAnalysis;
using System.Net;

namespace Massif.Reb.Links;

/// <summary>
/// Limits unauthenticated connections. A new connection is always accepted. If there are too many, an older one is closed, preferably
/// one that has not sent a byte. So silent connections replace each other and do not interrupt the handshake of a peer.
/// </summary>
/// <param name="max">Largest number of connections.</param>
/// <param name="perAddressMax">Largest number from one address, so that a flood from one address reaches its own limit first.</param>
public sealed class UnauthenticatedConnections(int max, int perAddressMax)
{
    private readonly Lock _lock = new();
    private readonly LinkedList<Visit> _visits = []; // Oldest first.

    /// <summary>Gets the number of connections.</summary>
    public int Count
    {
        get
        {
            lock (_lock) return _visits.Count;
        }
    }

    /// <summary>Adds a connection.</summary>
    /// <param name="address">The address of the peer.</param>
    public Visit Enter(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6) address = address.MapToIPv4();
        var visit = new Visit(this, address);
        Visit? victim;
        lock (_lock)
        {
            var same = _visits.Count(other => other.Address.Equals(address));
            victim = same >= perAddressMax ? Oldest(other => other.Address.Equals(address))
                : _visits.Count >= max ? OldestOfCrowd()
                : null;
            if (victim is not null) victim.IsEvicted = Remove(victim);
            visit.Place = _visits.AddLast(visit);
        }

        victim?.Cut(); // Outside the lock, because it runs callbacks.
        return visit;
    }

    // An address with more than half of all connections makes room, whoever arrives.
    private Visit? OldestOfCrowd()
    {
        var (address, count) = _visits.CountBy(visit => visit.Address).DefaultIfEmpty().MaxBy(group => group.Value);
        return Oldest(visit => count <= max / 2 || visit.Address.Equals(address));
    }

    private Visit? Oldest(Func<Visit, bool> among) =>
        _visits.FirstOrDefault(visit => !visit.HasSpoken && among(visit)) ?? _visits.FirstOrDefault(among);

    private bool Remove(Visit visit)
    {
        if (visit.Place is not { } place) return false;
        visit.Place = null;
        _visits.Remove(place);
        return true;
    }

    /// <summary>One unauthenticated connection.</summary>
    [SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
    public sealed class Visit(UnauthenticatedConnections admission, IPAddress address)
    {
        // Not disposed: it has no timer, and it may be cancelled while the connection leaves.
        private readonly CancellationTokenSource _cut = new();

        /// <summary>Gets or sets whether a byte has arrived.</summary>
        public bool HasSpoken { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); }

        /// <summary>Gets the address of the peer.</summary>
        public IPAddress Address { get; } = address;

        /// <summary>Gets the token that is cancelled when it is closed to make room.</summary>
        public CancellationToken Evicted => _cut.Token;

        /// <summary>Gets or sets whether it was closed to make room.</summary>
        public bool IsEvicted { get; set; }

        internal LinkedListNode<Visit>? Place { get; set; }

        /// <summary>Removes the connection because it is authenticated or closed; false if it was closed to make room before.</summary>
        public bool Leave()
        {
            lock (admission._lock) return admission.Remove(this);
        }

        internal void Cut() => _cut.Cancel();
    }
}
