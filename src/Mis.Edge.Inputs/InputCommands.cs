using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Massif.Get.Framing.Relp;

namespace Massif.Mis.Edge.Inputs;

/// <summary>How a run of a collection ended.</summary>
/// <param name="Name">The name of the collection.</param>
/// <param name="Command">The ID of the command that requested it.</param>
/// <param name="HasSucceeded">Whether the program exited with code 0.</param>
/// <param name="Detail">How much it sent, or why it failed.</param>
public sealed record CollectionResult(string Name, ulong Command, bool HasSucceeded, string Detail);

/// <summary>Passes what commands require from the host to the inputs. Thread-safe.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
public sealed class InputCommands
{
    private readonly ConcurrentDictionary<string, Channel<ulong>> _requests = new(StringComparer.Ordinal);
    private volatile ImmutableHashSet<string> _details = [];
    private CancellationTokenSource _change = new(); // Not disposed, because it has no timer and no wait handle.

    /// <summary>Gets or sets the names of the details that are switched on.</summary>
    public ImmutableHashSet<string> Details
    {
        get => _details;
        set
        {
            if (_details.SetEquals(value)) return;
            _details = value;
            _ = Interlocked.Exchange(ref _change, new()).CancelAsync();
        }
    }

    /// <summary>Gets a token that is cancelled at the next change of <see cref="Details"/>. Read it before them.</summary>
    public CancellationToken NextChange => Volatile.Read(ref _change).Token;

    /// <summary>Gets or sets who receives the results of collections. Set before the inputs are opened.</summary>
    public Action<CollectionResult>? Collected { get; set; }

    /// <summary>Gets or sets what returns the response to an agent's poll; null on an agent. Set before the inputs are opened.</summary>
    public Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>>? Relay { get; set; }

    /// <summary>Gets or sets the server of enrolled agents; null on an agent. Set before the inputs are opened.</summary>
    internal IAgentServer? Agents { get; set; }

    /// <summary>Gets or sets what claims a named origin for a connection; null on an agent. Set before the inputs are opened.</summary>
    internal Func<long, string, CancellationToken, Task<RelpClaim?>>? Claim { get; set; }

    /// <summary>Returns the IDs of the commands that request a collection. The host adds one only after the result of the last.</summary>
    public Channel<ulong> RequestsFor(string collection) => _requests.GetOrAdd(collection, _ => Channel.CreateBounded<ulong>(1));
}
