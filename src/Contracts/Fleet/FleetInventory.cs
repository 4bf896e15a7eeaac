using System.IO.Compression;
using System.Text.Json;

namespace Massif.Contracts;

/// <summary>An edge's report on its agents and itself. It is not ordered, and the cores keep only the latest in memory.</summary>
/// <param name="Agents">The agents that it has heard from.</param>
/// <param name="Configuration">Its own central configuration; null if it has not opted in.</param>
/// <param name="Omitted">How many more agents did not fit.</param>
public sealed record FleetInventory(IReadOnlyList<AgentStatus> Agents, ConfigurationStatus? Configuration = null, int Omitted = 0)
{
    /// <summary>The maximum length of a packed report.</summary>
    public const int PackedMax = 384 * 1024;

    private const int UnpackedMax = 8 * 1024 * 1024;

    /// <summary>Reverses <see cref="Pack"/>. Returns null for anything else.</summary>
    public static FleetInventory? Unpack(string packed)
    {
        var (bytes, json) = (new byte[PackedMax], GC.AllocateUninitializedArray<byte>(UnpackedMax));
        if (!Convert.TryFromBase64String(packed, bytes, out var read)) return null;
        return BrotliDecoder.TryDecompress(bytes.AsSpan(0, read), json, out read)
            ? ApiJson.TryRead<FleetInventory>(json.AsSpan(0, read))
            : null;
    }

    /// <summary>Returns its JSON, compressed with Brotli and in base64. The last agents are omitted until it fits.</summary>
    public string Pack()
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(this, ApiJson.Options);
        var bytes = new byte[Math.Min(PackedMax / 4 * 3, BrotliEncoder.GetMaxCompressedLength(json.Length))];
        if (json.Length <= UnpackedMax && BrotliEncoder.TryCompress(json, bytes, out var length, quality: 3, window: 20))
            return Convert.ToBase64String(bytes, 0, length);
        if (Agents.Count == 0) throw new InvalidOperationException("The error of a configuration must be cut before it is reported.");
        var kept = Agents.Count * 3 / 4;
        return (this with { Agents = [.. Agents.Take(kept)], Omitted = Omitted + Agents.Count - kept }).Pack();
    }
}

/// <summary>One agent as its edge sees it. Released agents tell only their names. None of the text is trusted.</summary>
/// <param name="Name">Its name.</param>
/// <param name="SilentSeconds">The time from its last contact to the report; null if that is unknown.</param>
/// <param name="Version">Its release.</param>
/// <param name="Backlog">The messages in its queue.</param>
/// <param name="Configuration">Its central configuration; null if it has not opted in.</param>
public sealed record AgentStatus(
    string Name, long? SilentSeconds, string? Version = null, long? Backlog = null, ConfigurationStatus? Configuration = null)
{
    /// <summary>Gets its group if only its edge knows that it is enrolled, because a recovery has lost that (A8); otherwise null.</summary>
    public string? CarriedIn { get; init; }
}

/// <summary>The central configuration of an edge or agent.</summary>
/// <param name="Revision">The revision that runs; 0 for none.</param>
/// <param name="Rejected">The newest revision, if the node cannot use it.</param>
/// <param name="Error">The reason, in at most 300 characters.</param>
public sealed record ConfigurationStatus(long Revision, long? Rejected = null, string? Error = null)
{
    /// <summary>Gets the start of the running text's digest, because revision numbers can recur after a restore.</summary>
    public string? Sha256 { get; init; }

    /// <summary>Returns the <see cref="Sha256"/> of a text.</summary>
    public static string HashOf(string text) => FleetManifest.HashOf(text)[..16];
}

/// <summary>The reports that a core has received in this epoch.</summary>
/// <param name="Reports">The latest of each machine of each edge.</param>
public sealed record FleetReports(IReadOnlyList<FleetReport> Reports);

/// <summary>An edge's latest report on its agents.</summary>
/// <param name="Edge">The edge.</param>
/// <param name="Machine">1 or 2 in a paired edge; otherwise 0.</param>
/// <param name="AgeSeconds">How long ago this core received it.</param>
/// <param name="Inventory">JSON, compressed with Brotli and in base64.</param>
public sealed record FleetReport(string Edge, int Machine, long AgeSeconds, string Inventory);
