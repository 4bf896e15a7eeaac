namespace Massif.Contracts;

/// <summary>The operations of <c>massif domain recover</c>, for when too few cores remain. Restricted to operators.</summary>
public static class RestartApi
{
    /// <summary>Gets <c>GET /v1/restart-point</c>.</summary>
    public static ApiEndpoint<Empty, RestartPoint> Point { get; } =
        new("getRestartPoint", "/v1/restart-point", "Describe the state from which the domain could be restarted");

    /// <summary>Gets <c>GET /v1/restart-state</c>.</summary>
    public static ApiEndpoint<Empty, Empty> State { get; } =
        new("getRestartState", "/v1/restart-state", "Download the state for a restart")
        {
            MediaType = "application/octet-stream",
            RequiresAdmin = true,
        };

    /// <summary>Gets <c>POST /v1/restart</c>.</summary>
    public static ApiEndpoint<Empty, Empty> Restart { get; } =
        new("restart", "/v1/restart", "Restart the domain")
        {
            Description = "Restricted to the operator who signed the description. The core leaves its epoch permanently.",
            Body = "In this order: the hash of the core's state when the operator queried it (32 bytes; zeros if it had none), "
                + "the length of the signed description (4 bytes, little-endian), the description, and the state that the "
                + "description refers to.",
            MediaType = null,
            Errors = [400, 409, 413],
            RequiresAdmin = true,
        };
}

/// <summary>The state from which the domain could be restarted at one core, as reported by that core.</summary>
/// <param name="State">SHA-256 of the state in hex. Absent if the core has no state.</param>
/// <param name="Height">Number of the last cut known to the core.</param>
/// <param name="Batches">Number of ordered batches that the core has.</param>
/// <param name="Waits">Whether the total order includes further batches that the core lacks.</param>
/// <param name="VotesLost">Whether this core lost its votes.</param>
/// <param name="Epoch">The epoch of a core that has ordered nothing. Absent otherwise, and before release 0.3.0.</param>
public sealed record RestartPoint(string? State, ulong Height, ulong Batches, bool Waits, bool VotesLost, uint? Epoch = null);
