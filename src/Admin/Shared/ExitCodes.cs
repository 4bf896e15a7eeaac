namespace Massif.Admin;

/// <summary>The exit codes of the program.</summary>
internal static class ExitCodes
{
    /// <summary>The exit codes of a node, for its help.</summary>
    public const string OfNodes =
        "Exit status:\n0: Stopped on request.\n1: An internal invariant was violated, or a listener failed.\n2: Invalid arguments or " +
        "configuration.\n3: The disk did not return data that it had confirmed as written.\n4: A port, an address, or the data " +
        "directory is in use or unavailable; a later start may succeed.\n5: The node was removed from the domain or replaced.";

    /// <summary>The exit codes of an agent, for its help.</summary>
    public const string OfAgents =
        "Exit status:\n0: Stopped on request.\n1: An internal error occurred, or an input failed.\n2: Invalid arguments or " +
        "configuration.\n3: The disk did not return data that it had confirmed as written.\n4: A port, an address, or the data " +
        "directory is in use or unavailable.";

    /// <summary>Everything asked for was done, and every promise was kept.</summary>
    public const int Ok = 0;

    /// <summary>The command ran, but something is not as it should be.</summary>
    public const int Failed = 1;

    /// <summary>Wrong arguments or configuration; nothing was started.</summary>
    public const int Usage = 2;

    /// <summary>
    /// The disk did not return the data that it had confirmed. Another start does not help until the disk has been checked.
    /// </summary>
    public const int Disk = 3;

    /// <summary>
    /// A resource of the node is in use or not available yet: a port, an address of this machine, or its data directory. A later
    /// start may succeed.
    /// </summary>
    public const int Busy = 4;

    /// <summary>The node was removed from the domain or replaced. It starts when its directory has the files of the new node.</summary>
    public const int Removed = 5;

    /// <summary>The decision is a proposal that needs more signatures. Nothing is in force.</summary>
    public const int Proposed = 6;
}
