using Massif.Archive.Search;
using Massif.Contracts;

namespace Massif.Mis.Core.Api;

/// <summary>Limits of the read API. Cores count only toward the limits of one client, not toward those of all.</summary>
public sealed record CoreApiLimits
{
    /// <summary>Gets the most connections of authenticated clients; further ones are closed. Default 256.</summary>
    public int ConnectionsMax { get; init; } = 256;

    /// <summary>
    /// Gets the most connections of one client. Default 64: a quarter, as of everything that clients share, so that an attacker with
    /// two certificates leaves half to others.
    /// </summary>
    public int ConnectionsPerClientMax { get; init; } = 64;

    /// <summary>
    /// Gets the most connections without a certificate yet. Above it, the oldest one that has sent nothing is closed. Default 256.
    /// </summary>
    public int NewcomersMax { get; init; } = 256;

    /// <summary>Gets the most such connections from one address. Default 64.</summary>
    public int NewcomersPerAddressMax { get; init; } = 64;

    /// <summary>Gets how long a new connection may send nothing. Default 5 s.</summary>
    public TimeSpan FirstByteTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets the time limit for the TLS handshake, and for the header of a request after it. Default 10 s.</summary>
    public TimeSpan HandshakeTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Gets the most live streams; further ones get status 503. Default 16.</summary>
    public int StreamsMax { get; init; } = 16;

    /// <summary>Gets the most live streams of one client. Default 4: a quarter.</summary>
    public int StreamsPerClientMax { get; init; } = 4;

    /// <summary>Gets the connections that each tenant has outside <see cref="ConnectionsMax"/>. Default 4.</summary>
    public int ReservedConnections { get; init; } = 4;

    /// <summary>Gets the live streams that each tenant has outside <see cref="StreamsMax"/>. Default 1.</summary>
    public int ReservedStreams { get; init; } = 1;

    /// <summary>
    /// Gets how many answers may be created at the same time; others wait. Default 4, because each may have <see
    /// cref="AnswerBytesMax"/>.
    /// </summary>
    public int AnswersAtOnce { get; init; } = 4;

    /// <summary>Gets how many answers to one client may be made at once. Default 1: a quarter.</summary>
    public int AnswersPerClientAtOnce { get; init; } = 1;

    /// <summary>Gets the longest answer in bytes. Events that do not fit are listed as missing. Default 8 MiB.</summary>
    public int AnswerBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>
    /// Gets how many bytes of answers may wait to be read by clients; above it, requests get status 503. Default 64 MiB.
    /// </summary>
    public long AnswersWaitingBytesMax { get; init; } = 64 * 1024 * 1024;

    /// <summary>Gets how many of these bytes may be one client's. Default 16 MiB: a quarter, and more than the longest answer.</summary>
    public long AnswersWaitingBytesPerClientMax { get; init; } = 16 * 1024 * 1024;

    /// <summary>Gets how long the replica may take to answer a request; after that the client gets status 503. Default 5 s.</summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Gets how many searches may be in progress. Default 32, of which one client may have half.</summary>
    public SearchLimits Searches { get; init; } =
        new(2 * SearchApi.SearchesPerClient, SearchApi.SearchesPerClient, SearchApi.SearchesPerUser);

    /// <summary>Gets how long a search may take, with its wait for others. Default 30 s.</summary>
    /// <remarks>A slice may take longer, unless it has kept another reader waiting for half of that time.</remarks>
    public TimeSpan SearchTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets how long a client may read nothing before its connection is closed. Default 10 s.</summary>
    public TimeSpan ReadTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Gets the time after which an idle live stream sends a heartbeat. Default 1 s, below the 2 s of a voting client.</summary>
    public TimeSpan Heartbeat { get; init; } = TimeSpan.FromSeconds(1);
}
