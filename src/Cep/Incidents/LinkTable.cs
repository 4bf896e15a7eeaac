using System.Buffers;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>A period in which events showed the same link. A lease without a name and a detail is a release.</summary>
internal sealed class SeenLink(
    long number, IpAddress address, LinkSource source, string name, string detail, string channel, string reporter)
{
    public long Number => number;

    public IpAddress Address => address;

    public LinkSource Source { get; } = source;

    public string Name { get; } = name;

    public string Detail => detail;

    public string Channel => channel;

    /// <summary>Gets the edge, the source and the sender, with spaces between them.</summary>
    public string Reporter => reporter;

    public string Edge => reporter.Split(' ')[0];

    public EntityName Entity { get; } = source == LinkSource.Vpn ? EntityName.OfUser(name) : EntityName.OfHost(name);

    public long First { get; set; }

    public long Last { get; set; }

    /// <summary>Gets or sets the agreed time at which an event last showed it. Only feature level 5 stores and uses it.</summary>
    public long Confirmed { get; set; }

    public bool IsLease => Source is LinkSource.Dhcp or LinkSource.Vpn;

    public (LinkedListNode<SeenLink> Use, LinkedListNode<SeenLink> Reporter, LinkedListNode<SeenLink> Name) Nodes { get; set; }

    public bool IsNear(long time, long reach = Incidents.Near) => time >= First - reach && time <= Last + reach;
}

/// <summary>The links that events have shown.</summary>
/// <param name="maxLinks">The most links.</param>
/// <param name="isByTime">Whether links have event times and expire by agreed time, as from feature level 5 on.</param>
internal sealed class LinkTable(int maxLinks, bool isByTime)
{
    public const int LinksMax = 16_384;

    /// <summary>How many links of each source one batch can replace, which bounds the cost of a full table.</summary>
    private const int ReplacedMax = 8;

    private const int PerAddressMax = 16, NamesMax = 4; // Of each source.

    private readonly Dictionary<IpAddress, List<SeenLink>> _byAddress = new(EqualityComparer<IpAddress>.Create(
        (one, other) => one == other, one => KeyHash.Of((long)one.Value ^ KeyHash.Of((long)(one.Value >> 64)))));

    private readonly LinkedList<SeenLink> _byUse = [];
    private readonly Shares<SeenLink> _byReporter = new(), _byName = new(isRanked: false);
    private readonly Dictionary<string, int> _leases = []; // By edge and network.
    private long _next;

    public int Count => _byUse.Count;

    /// <summary>Gets or sets how many current links were refused or evicted. It is not part of the state.</summary>
    public long Dropped { get; set; }

    /// <summary>Returns the lease or release that was last confirmed before a time.</summary>
    public static SeenLink? LeaseAt(IEnumerable<SeenLink> links, long time) =>
        links.Where(one => one.IsLease && one.First <= time).MaxBy(one => (one.Last <= time ? one.Last : one.First, one.Number));

    public IReadOnlyList<SeenLink> Of(IpAddress address) => _byAddress.GetValueOrDefault(address) ?? [];

    /// <summary>Returns the logins to a host or its other links, newest first.</summary>
    public IEnumerable<SeenLink> Of(EntityName name, bool logins) => _byName.NewestOf(KeyOf(name, logins));

    /// <summary>Returns whether an edge has seen leases in the block of 256 addresses around one.</summary>
    public bool HasLeasesNear(string edge, IpAddress address) => _leases.ContainsKey(KeyOf(edge, address));

    /// <summary>Records a sighting at an agreed time. Returns its link if that is new.</summary>
    public SeenLink? Add(in Sighting seen, ReadOnlySpan<byte> names, string channel, string edge, long now, ref int replaced)
    {
        var name = names[..seen.NameLength];
        var detail = names[seen.NameLength..];
        var (count, idlest) = (0, default(SeenLink));
        if (_byAddress.TryGetValue(seen.Address, out var known))
        {
            var lease = seen.Source is LinkSource.Dhcp or LinkSource.Vpn ? LeaseAt(known, seen.Time) : null;
            foreach (var one in known)
            {
                if (one.Source != seen.Source) continue;
                (count, idlest) = (count + 1, idlest?.Last <= one.Last ? idlest : one);
                var isSame = Is(detail, one.Detail) && (Is(name, one.Name) || (one.IsLease && name.IsEmpty && !detail.IsEmpty));
                if (!isSame || !(one.IsLease ? one == lease : one.IsNear(seen.Time))) continue;
                (one.First, one.Last, one.Confirmed) = (Math.Min(one.First, seen.Time), Math.Max(one.Last, seen.Time), now);
                _byUse.Remove(one.Nodes.Use);
                _byUse.AddLast(one.Nodes.Use);
                return null;
            }
        }

        // So many names at once already show that the address is shared.
        var isOwn = seen.Source is LinkSource.Host or LinkSource.Sender;
        var isCrowded = count == (isOwn ? NamesMax : PerAddressMax);
        if (isCrowded && isOwn && idlest!.IsNear(seen.Time, EntityLinks.Handover)) return null;
        if ((isCrowded || Count >= maxLinks) && !MakeRoom(isCrowded ? idlest : null, seen, now, ref replaced)) return null;
        var reporter = $"{edge} {(byte)seen.Source} {(seen.Source == LinkSource.Sender ? 0 : seen.Sender)}";
        var link = new SeenLink(_next, seen.Address, seen.Source, EventText.Decode(name), EventText.Decode(detail), channel, reporter);
        (link.First, link.Last, link.Confirmed) = (seen.Time, seen.Time, now);
        Index(_byUse.AddLast(link));
        return link;
    }

    /// <summary>Removes the links that match, and returns them.</summary>
    public List<SeenLink> RemoveAll(Func<SeenLink, bool> matches)
    {
        var removed = _byUse.Where(matches).ToList();
        removed.ForEach(Remove);
        _next = _byUse.Select(link => link.Number + 1).DefaultIfEmpty().Max(); // As after a restore.
        return removed;
    }

    public void Write(IBufferWriter<byte> to) => to.WriteList(_byUse, link =>
    {
        to.WriteVariable((ulong)link.Number);
        to.WriteId(new(link.Address.Value));
        to.WriteByte((byte)link.Source);
        foreach (var text in (ReadOnlySpan<string>)[link.Name, link.Detail, link.Channel, link.Reporter]) to.WriteText(text);
        to.WriteInt64(link.First);
        to.WriteInt64(link.Last);
        if (isByTime) to.WriteInt64(link.Confirmed);
    });

    /// <summary>Adds stored links. Those of addresses that it has already, and those beyond its limit, are dropped.</summary>
    public void Read(ref BinaryFormReader reader, bool hasAgreedTimes)
    {
        var offset = _next;
        var links = reader.ReadList((ref from) =>
        {
            var link = new SeenLink(
                offset + (long)from.ReadVariable(), new(from.ReadId().Value), (LinkSource)from.ReadByte(),
                from.ReadText(), from.ReadText(), from.ReadText(), from.ReadText());
            (link.First, link.Last) = (from.ReadInt64(), from.ReadInt64());
            link.Confirmed = hasAgreedTimes ? from.ReadInt64() : link.Last;
            return link;
        });
        var nodes = Count == 0
            ? links.Select(_byUse.AddLast).ToList()
            : [.. links.Where(link => !_byAddress.ContainsKey(link.Address)).Reverse().Take(maxLinks - Count).Select(_byUse.AddFirst)];
        Dropped += links.Length - nodes.Count;
        foreach (var node in nodes.OrderBy(node => node.Value.Number)) Index(node);
    }

    private static bool Is(ReadOnlySpan<byte> bytes, string text) =>
        Ascii.Equals(bytes, text) || (!Ascii.IsValid(bytes) && EventText.Decode(bytes) == text);

    private static string KeyOf(EntityName name, bool isLogin) => isLogin ? $"l{name.Key}" : name.Key;

    private static string KeyOf(string edge, IpAddress address) => $"{edge} {address.Value >> 8}";

    private void CountLease(SeenLink link, int change)
    {
        if (!link.IsLease) return;
        var key = KeyOf(link.Edge, link.Address);
        if ((_leases[key] = _leases.GetValueOrDefault(key) + change) == 0) _leases.Remove(key);
    }

    private bool MakeRoom(SeenLink? ofAddress, in Sighting seen, long now, ref int replaced)
    {
        var old = ofAddress ?? _byUse.First!.Value;
        var isCurrent = isByTime && ofAddress is null ? now <= old.Confirmed + Incidents.Near
            : seen.IsReplayed && !isByTime ? old.IsNear(seen.Time)
            : seen.Time <= old.Last + Incidents.Near; // A backlog expires nothing.
        if (isCurrent)
        {
            Dropped++;
            // Without its next lease, an address would stay with the previous holder.
            var isNextLease = seen.Source is LinkSource.Dhcp or LinkSource.Vpn && _byAddress.ContainsKey(seen.Address);
            if (++replaced > ReplacedMax && !isNextLease) return false;
            // A flood of names displaces its own newest ones. Of logins, the recent ones matter.
            var most = _byReporter.Largest;
            old = ofAddress ?? (most.First!.Value.Source == LinkSource.Login ? most.First : most.Last!).Value;
        }

        if (old.IsLease && ofAddress is null) _byAddress[old.Address].FindAll(one => one.IsLease && one.Last < old.First).ForEach(Remove);
        Remove(old);
        return true;
    }

    private void Remove(SeenLink old)
    {
        CountLease(old, -1);
        _byUse.Remove(old.Nodes.Use);
        _byReporter.Remove(old.Reporter, old.Nodes.Reporter);
        _byName.Remove(KeyOf(old.Entity, old.Source == LinkSource.Login), old.Nodes.Name);
        if (_byAddress[old.Address] is var known && known.Remove(old) && known.Count == 0) _byAddress.Remove(old.Address);
    }

    private void Index(LinkedListNode<SeenLink> use)
    {
        var link = use.Value;
        CountLease(link, 1);
        link.Nodes = (use, _byReporter.Add(link.Reporter, link), _byName.Add(KeyOf(link.Entity, link.Source == LinkSource.Login), link));
        if (!_byAddress.TryAdd(link.Address, [link])) _byAddress[link.Address].Add(link);
        _next = link.Number + 1; // A link is only removed for a newer one.
    }
}
