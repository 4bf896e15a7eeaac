using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What a tenant's output may do on a gateway of the provider, whose files and network are not the tenant's.</summary>
/// <remarks>The cores check a definition. The gateway checks it again, and also each address to which a name resolves.</remarks>
public static class SharedGatewayRules
{
    private const string SecretsRoot = "/etc/massif/tenants";

    /// <summary>The kinds that require <see cref="Feature.PagingOutputs"/>.</summary>
    public static IReadOnlyList<string> PagingKinds { get; } = ["pagerduty", "teams"];

    /// <summary>Gets the kinds whose every connection obeys an <see cref="AddressLimit"/>, and which use no ambient credentials.</summary>
    public static IReadOnlyList<string> Kinds { get; } =
    [
        "elasticsearch", "gitlab", "jira", "mail", "matrix", "otlp", "servicenow", "slack", "splunk", "syslog", "thehive", "webhook",
        .. PagingKinds,
    ];

    /// <summary>Returns whether the rules apply to a tenant's outputs on a gateway.</summary>
    public static bool Apply(DomainTenant tenant, DomainNode gateway) => !tenant.IsDefault && gateway.Tenant != tenant.Name;

    /// <summary>Returns why an output is not allowed there; null if it is.</summary>
    public static string? ErrorIn(OutputDefinition output, DomainTenant tenant, int featureLevel)
    {
        var kind = TextOf(output.To, "kind");
        var isAllowed = Kinds.Contains(kind) && (Feature.PagingOutputs.IsAt(featureLevel) || !PagingKinds.Contains(kind));
        if (!isAllowed) return $"{kind} needs a gateway that belongs to {tenant.Name}";
        var secrets = $"{SecretsRoot}/{tenant.Name}/";
        var fileKeys = output.To.Entries.Keys.Where(key => key.EndsWith("_file", StringComparison.Ordinal));
        foreach (var key in fileKeys.Order(StringComparer.Ordinal))
        {
            if (!IsDirectlyIn(secrets, TextOf(output.To, key))) return $"{key} must name a file in {secrets}";
        }

        return AddressOf(output.To, kind!) is { } address && !new AddressLimit(tenant.OutputNetworks).Allows(address)
            ? $"{address} is an internal address, which the provider has not allowed for {tenant.Name}"
            : null;
    }

    private static string? TextOf(YamlMap map, string key) => (map.Entries.GetValueOrDefault(key) as YamlScalar)?.Text;

    private static bool IsDirectlyIn(string directory, string? path) =>
        path?.StartsWith(directory, StringComparison.Ordinal) == true && path[directory.Length..] is not ("" or "." or "..") and var name
        && !name.Contains('/', StringComparison.Ordinal);

    /// <summary>Returns the destination's address if the definition shows it; null for a name.</summary>
    private static IPAddress? AddressOf(YamlMap to, string kind)
    {
        var server = kind == "mail" ? TextOf(to, "server") ?? "localhost" : TextOf(to, "host");
        if (IPAddress.TryParse(server, out var bare)) return bare;
        if (!Uri.TryCreate(server is null ? TextOf(to, "url") : $"tcp://{server}", UriKind.Absolute, out var url)) return null;
        if (url.Host.TrimEnd('.') == "localhost") return IPAddress.Loopback;
        return IPAddress.TryParse(url.Host, out var address) ? address : null;
    }
}
