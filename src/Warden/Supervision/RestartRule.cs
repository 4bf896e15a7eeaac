using Massif.Domain;

namespace Massif.Warden;

/// <summary>
/// Decides whether and when a node that ended is restarted, by the same rules as the units in <c>packaging/systemd</c>.
/// </summary>
internal static class RestartRule
{
    /// <summary>If a node ran for this time, its start was successful, and the delay begins again at 1 s.</summary>
    public static readonly TimeSpan LongEnough = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan First = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    /// <summary>Returns why a restart would not help; null if the node is to be restarted.</summary>
    /// <param name="role">The node's role; null for a member.</param>
    /// <param name="code">Its exit code.</param>
    public static string? WhyNot(NodeRole? role, int code) => (role, code) switch
    {
        (_, NodeExitCodes.Usage) => "its configuration is invalid",
        (_, NodeExitCodes.Disk) => "its disk did not return the data that it had confirmed",
        // A replica that may give wrong answers must stay silent until an operator has examined it.
        (NodeRole.Core, NodeExitCodes.Failed) => "an internal invariant was violated, or a listener failed",
        _ => null,
    };

    /// <summary>Returns how long to wait before the next start: 1 s, doubled each time, at most 30 s.</summary>
    /// <param name="failures">How often it has ended since it last ran for <see cref="LongEnough"/>, from 1.</param>
    public static TimeSpan DelayAfter(int failures)
    {
        var delay = First * Math.Pow(2, Math.Min(failures - 1, 10));
        return delay < Longest ? delay : Longest;
    }
}
