using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Makes blocks take effect for an edge host: with real enforcers, or with simulated ones.</summary>
public interface IEnforcement
{
    /// <summary>
    /// Makes exactly these blocks take effect, in place of all earlier ones. What became of them comes back as an
    /// <see cref="EnforcementResult"/>, and again when it changes.
    /// </summary>
    void Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions);
}

/// <summary>What became of the lists of blocks.</summary>
/// <param name="Number">The number of the last list that all enforcers have tried.</param>
/// <param name="Failures">Why some commands are not in force everywhere, or not lifted, by their ids.</param>
public sealed record EnforcementResult(long Number, IReadOnlyDictionary<string, string> Failures)
{
    /// <summary>Gets which enforcers still work on some commands of these lists, by the ids of the commands.</summary>
    public IReadOnlyDictionary<string, string> Unfinished { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets the number of the newest list whose time is over.</summary>
    public long LateNumber { get; init; }

    /// <summary>Gets which enforcers have not tried the late lists; empty if all have.</summary>
    public string Late { get; init; } = "";

    /// <summary>Gets why enforcers can do nothing at all; null if none has this.</summary>
    public string? Error { get; init; }

    /// <summary>Gets the names of the enforcers that apply blocks themselves, rather than wait to be polled; null if none does.</summary>
    public string? AppliedBy { get; init; }
}

/// <summary>A firewall has fetched blocks from an enforcer.</summary>
/// <param name="Commands">The ids of their commands.</param>
public sealed record FetchedBlocks(IReadOnlyCollection<string> Commands);

/// <summary>All entries of the block list that firewalls have received. Each message replaces the previous one.</summary>
/// <param name="Firewalls">For each such entry, an active firewall that fetched it.</param>
public sealed record DeliveredBlocks(ImmutableDictionary<Block, string> Firewalls);

/// <summary>What an edge knows of its surroundings, for its own limits.</summary>
/// <param name="Never">Addresses that must not be blocked, and what they are.</param>
/// <param name="IsStopped">Whether the operator of the edge has stopped all commands.</param>
public sealed record EdgeSurroundings(IReadOnlyDictionary<AddressRange, string> Never, bool IsStopped)
{
    /// <summary>
    /// Gets the addresses by which others know this machine, the most important ones first. The cores are told, so that no other edge
    /// blocks them.
    /// </summary>
    public IReadOnlyList<AddressRange> Own { get; init; } = [];

    /// <summary>Gets the connections that Massif itself needs, which no restriction may cut (K16).</summary>
    public IReadOnlyList<Flow> Needed { get; init; } = [];

    /// <summary>Gets the path of the file that stops them.</summary>
    public string StopFile { get; init; } = "commands.stop";
}
