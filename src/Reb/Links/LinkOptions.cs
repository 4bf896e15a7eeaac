using System.Net;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Limits and times of a node's links. The defaults are for a network of machines; tests use shorter times.</summary>
public sealed record LinkOptions
{
    /// <summary>Gets the address on which links are accepted; null for a node that only connects to others.</summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>
    /// Gets a number that is new at every start of the process, so that a peer can distinguish a restart from a reconnect.
    /// </summary>
    public ulong StartNonce { get; init; }

    /// <summary>Gets which machine of a paired edge this is: 1 or 2. Everybody else is 0.</summary>
    public byte Machine { get; init; }

    /// <summary>Gets the uplinks over which this node connects. A peer that none of them serves is dialled without one.</summary>
    public IReadOnlyList<Uplink> Uplinks { get; init; } = [];

    /// <summary>Gets the clock for the times below.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Gets how many bytes may wait for one peer. Default 8 MiB: 16 of the largest batches.</summary>
    public int QueueBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>Gets how many frames may wait for one peer. This limits the memory of queue entries if frames are very small.</summary>
    public int QueueFramesMax { get; init; } = 65_536;

    /// <summary>Gets the time limit from the TCP connection to the end of the handshake.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets how long a connection may wait for both of its ends to enter the next epoch.</summary>
    public TimeSpan EpochChangeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets how often each side looks whether it must send a Ping. A working link is silent for at most 2.25 times as long.
    /// </summary>
    public TimeSpan PingInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets the silence after which a peer counts as down. Default 4 s: nearly twice the longest one of a working link.</summary>
    public TimeSpan SilenceMax { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>Gets <see cref="PingInterval"/> for a metered uplink. A Ping follows after 25 s, before NAT forgets a connection.</summary>
    public TimeSpan MeteredPingInterval { get; init; } = TimeSpan.FromSeconds(20);

    /// <summary>Gets <see cref="SilenceMax"/> for a metered uplink without traffic.</summary>
    public TimeSpan MeteredSilenceMax { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Gets how long one write may take before the link to a peer that does not read is closed.</summary>
    public TimeSpan WriteTimeMax { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the first pause before connecting again; it doubles, with random variation.</summary>
    public TimeSpan RedialMin { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets the longest pause before connecting again.</summary>
    public TimeSpan RedialMax { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Gets the longest pause before connecting again over a metered uplink.</summary>
    public TimeSpan MeteredRedialMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Gets how long a link must be up before the pauses begin again with the shortest one.</summary>
    public TimeSpan RedialForgetsAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Gets the largest number of unauthenticated connections. Above it, the oldest one that has sent nothing is closed.
    /// </summary>
    public int UnauthenticatedMax { get; init; } = 256;

    /// <summary>Gets the largest number of unauthenticated connections from one address.</summary>
    public int UnauthenticatedPerAddressMax { get; init; } = 64;

    /// <summary>Gets the milliseconds of <see cref="Time"/> since an arbitrary start.</summary>
    internal long Now => Time.GetTimestamp() / (Time.TimestampFrequency / 1_000);

    /// <summary>
    /// Gets a function that returns the signed description that follows an epoch, for peers that missed it; null if unknown.
    /// </summary>
    public Func<uint, ReadOnlyMemory<byte>?> DescriptionAfter { get; init; } = static _ => null;
}
