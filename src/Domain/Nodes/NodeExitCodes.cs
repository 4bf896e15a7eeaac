namespace Massif.Domain;

/// <summary>The exit codes of a node's process, from which its supervisor decides whether to restart it.</summary>
public static class NodeExitCodes
{
    /// <summary>It stopped on request.</summary>
    public const int Ok = 0;

    /// <summary>An internal invariant was violated, or a listener failed.</summary>
    public const int Failed = 1;

    /// <summary>Wrong arguments or configuration; nothing was started.</summary>
    public const int Usage = 2;

    /// <summary>The disk did not return the data that it had confirmed. Another start does not help.</summary>
    public const int Disk = 3;

    /// <summary>A port, an address or the data directory is in use or not available yet. A later start may succeed.</summary>
    public const int Busy = 4;

    /// <summary>The node was removed from the domain or replaced. It starts when its directory has the files of the new node.</summary>
    public const int Removed = 5;
}
