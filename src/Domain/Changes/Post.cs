namespace Massif.Domain;

/// <summary>A message from one core, warden or gateway to a replicated application. It travels as a <see cref="Claim"/>.</summary>
/// <param name="Node">The core or gateway that signed it, or the node whose warden did.</param>
/// <param name="IsFromWarden">Whether the warden signed it.</param>
/// <param name="Topic">Selects the application.</param>
/// <param name="Body">One line of text, usually JSON.</param>
public sealed record Post(DomainNode Node, bool IsFromWarden, string Topic, string Body)
{
    /// <summary>The kind in the signature line.</summary>
    public const string Kind = "post";

    /// <summary>The only topic on which a gateway can post. The handlers of the others need not expect one.</summary>
    public const string ReportTopic = "reports";

    // The handlers of the other topics take a warden for a full one, which has custody and renews its node.
    private static readonly string[] StartWardenTopics = ["attest", "starts"];

    /// <summary>Gets whether a gateway signed it.</summary>
    public bool IsFromGateway { get; init; }

    /// <summary>Gets the tenant whose application it addresses. On the wire, that precedes the topic, as in <c>acme/schedule</c>.</summary>
    public string Tenant { get; init; } = DomainTenant.DefaultName;

    /// <summary>Returns the post in a verified claim; null if the claim is not one.</summary>
    public static Post? Read(SignedText claim, DomainDescription domain) =>
        claim.Kind == Kind && claim.Operator.Split('/') is [("core" or "warden" or "gateway") and var role, var id]
            && domain.Find(id) is { } node
            && claim.Text.Split('\n', 3) is [var qualified, var body, ""] && DomainTenant.Split(qualified) is var (tenant, topic)
            && (role != "gateway" || (node.Role == NodeRole.Gateway && topic == ReportTopic && domain.Has(Feature.ScheduledReports)))
            && (role != "warden" || node.StartWarden is null || node.Warden is not null || StartWardenTopics.Contains(topic))
            ? new(node, role == "warden", topic, body) { Tenant = tenant, IsFromGateway = role == "gateway" }
            : null;
}
