using Massif.Domain;

namespace Massif.Hosting.Clustering;

/// <summary>A machine whose key is pinned, and the state of the connections to it. Thread-safe.</summary>
/// <param name="listed">Its entry in the configuration.</param>
internal sealed class Peer(MemberAddress listed)
{
    /// <summary>The <see cref="Error"/> of a machine that accepts no connection.</summary>
    public const string Silent = "does not answer";

    /// <summary>The <see cref="Error"/> of a machine that does not have the key of this one.</summary>
    public const string RejectsKey = "rejects the key of this machine";

    private readonly TaskCompletionSource _removed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _associations;

    /// <summary>Gets its entry in the configuration.</summary>
    public MemberAddress Listed => listed;

    /// <summary>Gets a task that completes when it is no longer listed.</summary>
    public Task Removed => _removed.Task;

    /// <summary>Gets or sets why the last attempt to connect failed; null if it succeeded.</summary>
    public string? Error { get; set; } = Silent;

    /// <summary>Gets or sets its last greeting; null if it sent none.</summary>
    public Hello? Hello { get; set; }

    /// <summary>Gets whether Akka.Remote has a connection to it.</summary>
    public bool IsConnected => Volatile.Read(ref _associations) > 0;

    /// <summary>Counts a connection of Akka.Remote that opens (1) or closes (-1).</summary>
    public void CountAssociation(int change) => Interlocked.Add(ref _associations, change);

    /// <summary>Ends its connections.</summary>
    public void Remove() => _removed.TrySetResult();
}
