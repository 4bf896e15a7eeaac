using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What ties an address to a name. The numbers are part of the replicated state.</summary>
internal enum LinkSource : byte
{
    None,
    Dhcp,
    Vpn,
    Host,
    Sender,
    Login,

    /// <summary>The event may have <c>host.ip</c>, which is stored as <see cref="Host"/>.</summary>
    Listed,
}

/// <summary>An event that shows a link. In the binary form, the name and the detail follow it.</summary>
/// <param name="Address">The address.</param>
/// <param name="Time">When the link held.</param>
/// <param name="Sender">The last bits of the address that sent the event.</param>
/// <param name="Channel">The index of its channel; -1 for an unknown one.</param>
/// <param name="Source">The kind of event.</param>
/// <param name="IsReplayed">Whether it was replayed.</param>
/// <param name="NameLength">The length of the host's name, or of the account of a VPN address.</param>
/// <param name="DetailLength">The length of a lease's hardware address, or of the account of a login.</param>
[StructLayout(LayoutKind.Sequential, Pack = 1)]
internal readonly record struct Sighting(
    IpAddress Address, long Time, uint Sender, short Channel, LinkSource Source, bool IsReplayed, byte NameLength, byte DetailLength)
{
    /// <summary>Gets the time on the arrival clock, which counts below feature level 5.</summary>
    public long Arrival { get; init; }
}

/// <summary>Collects the sightings of one batch without allocating. A pure function of the batch, like the matches of rules.</summary>
internal sealed class Sightings
{
    private const int NameBytesMax = 128, AddressesMax = 8;

    // Hosts repeat their address in line after line, so only the first ones of a batch are all read.
    private const int AlwaysRead = 16, SampleEvery = 64;

    private ArrayBufferWriter<byte> _bytes = new();
    private int _ownLines;

    public ReadOnlySpan<byte> Bytes => _bytes.WrittenSpan;

    public static Sightings Of(ReadOnlySpan<byte> bytes)
    {
        var copy = new Sightings { _bytes = new(bytes.Length + 1) };
        copy._bytes.Write(bytes);
        return copy;
    }

    /// <summary>Removes the first sighting from the bytes; false if they do not begin with a whole one.</summary>
    public static bool TryTake(scoped ref ReadOnlySpan<byte> rest, out Sighting sighting, out ReadOnlySpan<byte> names)
    {
        names = default;
        var head = Unsafe.SizeOf<Sighting>();
        if (!MemoryMarshal.TryRead(rest, out sighting) || sighting.Source is LinkSource.None or > LinkSource.Login
            || rest.Length < head + sighting.NameLength + sighting.DetailLength) return false;
        names = rest.Slice(head, sighting.NameLength + sighting.DetailLength);
        rest = rest[(head + names.Length)..];
        return true;
    }

    /// <summary>Returns what events with a header can show.</summary>
    public static LinkSource SourceOf(in EventView header)
    {
        if (header.Parser == EventParser.Internal) return LinkSource.None;
        if (header.Has(EventField.SourceAddress))
        {
            var (hasUser, hasFailed) = (header.Has(EventField.UserName), header.Outcome == EventOutcome.Failure);
            if (!hasFailed && (header.Action.SequenceEqual("address_assigned"u8) || header.Action.SequenceEqual("address_released"u8)))
                return hasUser || header.Dataset.SequenceEqual("openvpn"u8) ? LinkSource.Vpn : LinkSource.Dhcp;
            if (hasUser && !hasFailed && header.Category == EventCategory.Session) return LinkSource.Vpn;
            if (hasUser && header is { Outcome: EventOutcome.Success, Category: EventCategory.Authentication or EventCategory.Api })
                return LinkSource.Login;
            // A packet with both interfaces is forwarded for another host.
            var isOwn = header.Has(EventField.IngressInterface) != header.Has(EventField.EgressInterface);
            if (header.Dataset.SequenceEqual(isOwn ? "iptables"u8 : "windows.sysmon"u8)) return LinkSource.Host;
        }

        return !header.Has(EventField.Host) ? LinkSource.None
            : header.Has(EventField.Attributes) && header.Dataset.SequenceEqual("generic"u8) ? LinkSource.Listed : LinkSource.Sender;
    }

    public static bool IsSampled(int number) => number < AlwaysRead || number % SampleEvery == 0;

    /// <summary>Returns whether the next event of a batch has to be read.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Wants(LinkSource source, int index) => source switch
    {
        LinkSource.None => false,
        LinkSource.Sender => IsSampled(index),
        LinkSource.Host => IsSampled(_ownLines++),
        _ => true,
    };

    public void Clear()
    {
        _bytes.ResetWrittenCount();
        _ownLines = 0;
    }

    /// <summary>Adds what a valid event shows. Its sender is read only from samples.</summary>
    public void Read(in EventView view, LinkSource source, short channel, bool isSample)
    {
        var mayList = view.Stored(EventField.Attributes).IndexOf("host.ip"u8) >= 0;
        if (source == LinkSource.None || (source == LinkSource.Listed && !isSample && !mayList)) return;
        var hasPeer = IpAddress.TryRead(view.Stored(EventField.PeerAddress), out var peer);
        _ = IpAddress.TryRead(view.Stored(EventField.SourceAddress), out var from);
        var isReplayed = (view.Flags & EventFlags.Replayed) != 0;
        var seen = new Sighting(from, EventTime.Of(view), (uint)peer.Value, channel, source, isReplayed, 0, 0)
        {
            Arrival = EventTime.ArrivalOf(view),
        };
        var host = view.Stored(EventField.Host);
        switch (source)
        {
            case LinkSource.Dhcp when view.Action.SequenceEqual("address_released"u8):
                Add(seen, [], []);
                break;
            case LinkSource.Dhcp:
                var client = view.Dataset.SequenceEqual("networkmanager"u8) ? host : Label(view, "hostname"u8);
                Add(seen, client.IsEmpty ? view.Stored(EventField.SourceHost) : client, view.Stored(EventField.SourceMac));
                break;
            case LinkSource.Vpn when IpAddress.TryParse(Label(view, "assigned_ip"u8), out var assigned):
                var hasEnded = view.Action.SequenceEqual("session_closed"u8);
                Add(seen with { Address = assigned }, hasEnded ? [] : view.Stored(EventField.UserName), []);
                break;
            case LinkSource.Login:
                Add(seen, host, view.Stored(EventField.UserName));
                break;
            case LinkSource.Host when view.Has(EventField.EgressInterface) || Label(view, "initiated"u8) is [(byte)'t' or (byte)'T', ..]:
                Add(seen, host, []);
                break;
            case LinkSource.Host when view.Has(EventField.IngressInterface) && !Label(view, "mac"u8).StartsWith("ff:ff"u8):
                if (view.TryGetAddress(EventField.DestinationAddress, out var own)) Add(seen with { Address = own }, host, []);
                break;
        }

        // A host has the address from which it sends now, whenever the event happened.
        if (isSample && hasPeer && !isReplayed)
            Add(seen with { Address = peer, Time = seen.Arrival, Source = LinkSource.Sender }, host, []);
        if (!mayList) return;
        var listed = Label(view, "host.ip"u8);
        if (IpAddress.TryParse(listed, out var address)) Add(seen with { Address = address, Source = LinkSource.Host }, host, []);
        if (!LabelItems.TryOpen(listed, out var items)) return;
        for (var left = AddressesMax; left > 0 && items.MoveNext(); left--)
            if (IpAddress.TryParse(items.Current, out address)) Add(seen with { Address = address, Source = LinkSource.Host }, host, []);
    }

    private static ReadOnlySpan<byte> Label(in EventView view, ReadOnlySpan<byte> name)
    {
        var attributes = view.Attributes;
        return attributes.Find(name) && !attributes.IsNumber ? attributes.Value : [];
    }

    private void Add(Sighting seen, ReadOnlySpan<byte> name, ReadOnlySpan<byte> detail)
    {
        if (name.Length > NameBytesMax || detail.Length > NameBytesMax) return;
        if (name.IsEmpty && seen.Source is LinkSource.Host or LinkSource.Sender) return;
        var head = Unsafe.SizeOf<Sighting>();
        var bytes = _bytes.GetSpan(head + name.Length + detail.Length);
        MemoryMarshal.Write(bytes, seen with { NameLength = (byte)name.Length, DetailLength = (byte)detail.Length });
        name.CopyTo(bytes[head..]);
        detail.CopyTo(bytes[(head + name.Length)..]);
        _bytes.Advance(head + name.Length + detail.Length);
    }
}
