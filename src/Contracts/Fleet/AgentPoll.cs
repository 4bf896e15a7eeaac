using System.Text;

namespace Massif.Contracts;

/// <summary>The poll of an agent that is enrolled or wants to be (docs/internals/protocols/fleet.md).</summary>
/// <param name="Epoch">The epoch of its domain description.</param>
/// <param name="WantsPinned">Whether it has only the digest of that description yet.</param>
/// <param name="Join">Its request to enroll.</param>
/// <param name="Since">A version of the fleet's state that has the token of that request.</param>
/// <param name="Status">Its status. The edge sets the name.</param>
/// <param name="Has">Its group's configuration, with revision 0 for none; null if it does not know.</param>
public sealed record AgentPoll(
    uint Epoch, bool WantsPinned = false, Enrollment? Join = null, long Since = 0, AgentStatus? Status = null, ManifestEntry? Has = null)
{
    /// <summary>Returns the entry of a group's configuration, with revision 0 if it has none.</summary>
    public static ManifestEntry EntryOf(FleetManifest manifest, string group) =>
        manifest.Find(FleetApi.GroupPrefix + group) ?? new(FleetApi.GroupPrefix + group, 0, FleetManifest.HashOf(""));
}

/// <summary>The edge's response, which is empty if nothing is new. The agent verifies descriptions and configurations itself.</summary>
/// <param name="Error">Why the agent is not served.</param>
/// <param name="IsPending">Whether that can end by itself.</param>
/// <param name="Description">The pinned or the next domain description.</param>
/// <param name="Agent">The roster's entry for an agent that has asked to enroll.</param>
/// <param name="Certificate">The manifest, if the agent has just enrolled or has another configuration.</param>
/// <param name="Text">That configuration.</param>
/// <param name="IsRetired">Whether the agent's key was retired.</param>
/// <param name="Confirmations">What the edge has so far for a description without end signatures.</param>
public sealed record AgentResponse(
    string? Error = null, bool IsPending = false, string? Description = null, EnrolledAgent? Agent = null,
    FleetCertificate? Certificate = null, string? Text = null, bool IsRetired = false,
    IReadOnlyList<EpochConfirmation>? Confirmations = null)
{
    private static ReadOnlySpan<byte> Prefix => "200 fleet\n"u8;

    /// <summary>Reads what <see cref="ToBytes"/> returned; null if it is something else.</summary>
    public static AgentResponse? Read(ReadOnlySpan<byte> data) =>
        data.StartsWith(Prefix) ? FleetJson.Records.TryRead<AgentResponse>(data[Prefix.Length..]) : null;

    /// <summary>Returns the data of the RELP response.</summary>
    public byte[] ToBytes() => [.. Prefix, .. Encoding.UTF8.GetBytes(FleetJson.Records.Write(this))];
}
