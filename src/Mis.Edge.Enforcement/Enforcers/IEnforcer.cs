using Massif.Contracts;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Enforcement.Enforcers;

/// <summary>A range of addresses that an edge blocks.</summary>
/// <param name="Range">The addresses.</param>
/// <param name="Until">When the block ends.</param>
/// <param name="Command">The id of the command behind it: 16 hex digits.</param>
/// <param name="Reason">Why, for people; may be empty.</param>
public sealed record Block(AddressRange Range, DateTimeOffset Until, string Command, string Reason);

/// <summary>A command that an enforcer could not carry out.</summary>
/// <param name="Command">Its id.</param>
/// <param name="Reason">Why, in one short sentence for people.</param>
public readonly record struct EnforcerFailure(string Command, string Reason);

/// <summary>
/// Where commands take effect: a firewall, a program, a list that others read (MASSIF architecture document section 4.1.3, PEP).
/// </summary>
/// <remarks>
/// It gets all blocks that are in force, never a difference. So after a crash, or when somebody else changed the firewall, the next call
/// makes it right again. The calls of one enforcer come one after the other.
/// </remarks>
public interface IEnforcer : IAsyncDisposable
{
    /// <summary>
    /// Gets the ids of the commands on which it still works after a call. Then the next call comes at once, with a newer list if there is
    /// one. It must take some time, or finish something.
    /// </summary>
    IReadOnlyCollection<string> Unfinished => [];

    /// <summary>Gets after which time it wants the next call, also without a newer list; null if it needs none.</summary>
    TimeSpan? CallAgainAfter => null;

    /// <summary>
    /// Makes exactly these blocks take effect, and removes all others that this enforcer made, also those of an earlier run of the node.
    /// The ranges do not overlap. Blocks that have ended are not in the list; an enforcer that can ends them by itself, too.
    /// </summary>
    /// <returns>What did not work, for some commands only. The others are in force.</returns>
    /// <exception cref="IOException">Nothing could be done. The message says why; the call is repeated with a growing pause.</exception>
    Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, CancellationToken cancel);

    /// <summary>Applies flows and accounts too. It receives only the kinds that <see cref="EnforcerOptions.Applies"/> accepts.</summary>
    Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, RestrictionList restrictions, CancellationToken cancel) =>
        ApplyAsync(blocks, cancel);
}
