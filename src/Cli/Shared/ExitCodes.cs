using Massif.Domain;

namespace Massif.Cli;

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

    public const int Ok = NodeExitCodes.Ok;
    public const int Failed = NodeExitCodes.Failed;
    public const int Usage = NodeExitCodes.Usage;
    public const int Disk = NodeExitCodes.Disk;
    public const int Busy = NodeExitCodes.Busy;
    public const int Removed = NodeExitCodes.Removed;

    /// <summary>The decision is a proposal that needs more signatures. Nothing is in force.</summary>
    public const int Proposed = 6;
}
