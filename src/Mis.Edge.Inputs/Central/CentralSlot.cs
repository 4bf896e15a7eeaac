using System.Text.Json.Serialization;
using Massif.Contracts;

namespace Massif.Mis.Edge.Inputs.Central;

/// <summary>A verified revision of a node's central configuration. Revision 0 with empty text means that it has none.</summary>
internal sealed record CentralRevision(long Number, string Text)
{
    public static RecordJson Json { get; } = new(CentralJson.Default);
}

[JsonSerializable(typeof(CentralRevision))]
internal sealed partial class CentralJson : JsonSerializerContext;

/// <summary>Passes central configurations from the thread that receives them to the one that applies them, and the result back.</summary>
internal sealed class CentralSlot
{
    private volatile CentralRevision? _offered;
    private volatile ConfigurationStatus? _status;

    /// <summary>Gets the newest revision; null until one is known, in which case the node keeps its stored one.</summary>
    public CentralRevision? Offered => _offered;

    /// <summary>Gets or sets the result; null unless the node has opted in.</summary>
    public ConfigurationStatus? Status { get => _status; set => _status = value; }

    /// <summary>Gets or sets the digest of the text that runs. It changes before <see cref="Status"/>.</summary>
    public string? Sha256 { get; set; }

    public ConfigurationStatus? Report() => Status is { } status ? status with { Sha256 = Sha256 } : null;

    public void Offer(long revision, string text) => _offered = new(revision, text);
}
