using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs;

/// <summary>Where an output writes to: a file, a SIEM, a queue.</summary>
/// <remarks>
/// The gateway gives it one block at a time, in order. A block that failed comes again, whole and with the same records, after a pause
/// that the gateway chooses. So a destination does not try again for long by itself. It limits each wait for the other side, since only it
/// knows how long that may take: the gateway sets no limit. After an exception of another type it is disposed and made anew.
/// </remarks>
public interface IDestination : IAsyncDisposable
{
    /// <summary>
    /// Prepares the destination after a start, before the first block. It may be called again after it failed.
    /// </summary>
    /// <param name="mark">The mark of the last block that was written, see <see cref="WriteResult.Mark"/>; empty if there is none.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <exception cref="DestinationException">It cannot be used now.</exception>
    Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel);

    /// <summary>
    /// Writes a block. It ends when every record is durable at the destination, as far as that can tell, or refused for good.
    /// </summary>
    /// <param name="records">The records, at least one.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <exception cref="DestinationException">Not everything was taken; the same block comes again.</exception>
    Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel);
}

/// <summary>A destination that queues what it takes at the gateway, and sends it when that is due.</summary>
public interface ITimedDestination : IDestination
{
    /// <summary>Gets how long it has nothing to do; null while only a block can change that.</summary>
    TimeSpan? Pause { get; }

    /// <summary>Does what is due. It is also called after each block, and after the start.</summary>
    /// <param name="cancel">Ends the attempt.</param>
    /// <returns>Why something could not be done; null if nothing is wrong. It tries again by itself.</returns>
    Task<string?> ContinueAsync(CancellationToken cancel);

    /// <summary>Returns how much the other side has accepted since the last call, and how much waits now.</summary>
    /// <param name="queuedBefore">How much waited at the last call, which may have been to an earlier instance.</param>
    (long Delivered, long Queued) TakeCounts(long queuedBefore);

    /// <summary>Hands over the work that it accepted but then gave up, as records that an operator can have resent.</summary>
    void MoveRejected(Action<IReadOnlyList<OutputRecord>, IReadOnlyList<RefusedRecord>> store)
    {
    }
}

/// <summary>A destination cannot be used now, or did not take a block. The message says why, for the operator.</summary>
public sealed class DestinationException : Exception
{
    /// <summary>Makes one.</summary>
    public DestinationException(string message, Exception? inner = null)
        : base(message, inner)
    {
    }

    /// <summary>Gets how long the other side asks to wait before the next attempt; zero if it does not say.</summary>
    public TimeSpan RetryAfter { get; init; }

    /// <summary>Gets whether the failure certainly has nothing to do with what was sent.</summary>
    public bool IsUnavailable { get; init; }

    /// <summary>The HTTP status of the response; 0 if there was none.</summary>
    public int Status { get; init; }
}

/// <summary>How often a record can arrive at a destination when the gateway, the network or the destination fails in between.</summary>
public enum DeliveryPromise : byte
{
    /// <summary>Every record arrives once.</summary>
    ExactlyOnce,

    /// <summary>A record can be sent twice, and the destination keeps one because it knows the id.</summary>
    OnceById,

    /// <summary>A record can arrive twice; both have the same id.</summary>
    AtLeastOnce,

    /// <summary>Nobody can tell whether a record arrived.</summary>
    BestEffort,
}

/// <summary>The settings of one destination.</summary>
public abstract record DestinationOptions
{
    /// <summary>Gets the name of the format that is used when the definition names none.</summary>
    public abstract string FormatDefault { get; }

    /// <summary>Gets where it writes to, for people, without secrets: a path, a host and port, an address.</summary>
    public abstract string Target { get; }

    /// <summary>Returns the format in which records reach this destination, for one that adds a header of its own.</summary>
    public virtual IOutputFormat Wrap(IOutputFormat format) => format;

    /// <summary>Makes the destination without opening anything.</summary>
    public abstract IDestination Create(DestinationContext context);
}

/// <summary>What a destination gets from its gateway.</summary>
/// <param name="Output">Name of the output.</param>
/// <param name="Tenant">The tenant of the output.</param>
/// <param name="Directory">The directory in which it may keep a file of its own, whose name begins with that of the output.</param>
/// <param name="Time">The clock.</param>
/// <param name="Logger">The log of the gateway.</param>
public sealed record DestinationContext(string Output, DomainTenant Tenant, string Directory, TimeProvider Time, ILogger Logger)
{
    /// <summary>Gets whether the output is past its start, so that the files of an earlier run should exist.</summary>
    public bool IsResumed { get; init; }

    /// <summary>Whether an earlier run accepted records.</summary>
    public bool HasRecords { get; init; }

    /// <summary>Gets the addresses that it may reach; null for all. A kind that obeys it is in <see cref="SharedGatewayRules"/>.</summary>
    public AddressLimit? Limit { get; init; }

    /// <summary>Gets the function that returns whether records may leave, because the gateway has missed no erasure.</summary>
    public Func<bool> MaySend { get; init; } = static () => true;
}

/// <summary>A kind of destination. To add one, add a folder in <c>Destinations</c> and a line in <see cref="DestinationKinds"/>.</summary>
/// <param name="Name">The value of <c>kind</c> in the definition of an output.</param>
/// <param name="Promise">What it promises when something fails.</param>
/// <param name="Read">Reads its settings. Mistakes are reported in the map; the caller reports unknown keys.</param>
public sealed record DestinationKind(string Name, DeliveryPromise Promise, Func<YamlMap, DestinationOptions> Read);
