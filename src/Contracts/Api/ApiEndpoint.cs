using System.Text.Json.Serialization;

namespace Massif.Contracts;

/// <summary>What an operation means for tenants.</summary>
public enum Tenancy
{
    /// <summary>It concerns the whole domain. A request that has a tenant is forbidden.</summary>
    [JsonStringEnumMemberName("provider")]
    Provider,

    /// <summary>Its handler responds with the data of the request's tenant only.</summary>
    [JsonStringEnumMemberName("per_tenant")]
    PerTenant,

    /// <summary>Every tenant gets the same response.</summary>
    [JsonStringEnumMemberName("shared")]
    Shared,
}

/// <summary>One operation of the core API. The server, the client and the OpenAPI document are all derived from it.</summary>
/// <param name="Id">The operation ID in the OpenAPI document.</param>
/// <param name="Path">The path template, such as <c>/v1/alarms/{id}</c>. A final <c>{path}</c> can contain slashes.</param>
/// <param name="Summary">What it does, in a few words.</param>
public abstract record ApiEndpoint(string Id, string Path, string Summary)
{
    /// <summary>The request header that names the console user on whose behalf a client reads.</summary>
    public const string UserHeader = "Massif-User";

    /// <summary>The request header that names the tenant. Without it, that of the client's key or user applies.</summary>
    public const string TenantHeader = "Massif-Tenant";

    /// <summary>Gets whether tenants may call it.</summary>
    public Tenancy Tenancy { get; init; }

    /// <summary>Gets further documentation; null for none.</summary>
    public string? Description { get; init; }

    /// <summary>Gets the description of the binary request body of a POST; null for a GET.</summary>
    public string? Body { get; init; }

    /// <summary>Gets the media type of a successful response; null if it has no content.</summary>
    public string? MediaType { get; init; } = "application/json";

    /// <summary>Gets its error statuses, apart from 403 and 503, which every operation can return.</summary>
    public IReadOnlyList<int> Errors { get; init; } = [];

    /// <summary>Gets whether a reader who is restricted to some channels may call it. Its handler must then filter the response.</summary>
    public bool AllowsRestrictedReaders { get; init; }

    /// <summary>Gets whether an operator with the role <c>holder</c> may call it.</summary>
    public bool AllowsHolders { get; init; }

    /// <summary>Gets whether only an operator with the role admin may use it.</summary>
    public bool RequiresAdmin { get; init; }

    /// <summary>Gets whether the cores may use it despite <see cref="RequiresAdmin"/>.</summary>
    public bool AllowsCores { get; init; }

    /// <summary>Gets the HTTP method.</summary>
    public string Method => Body is null ? "GET" : "POST";

    /// <summary>Gets the record with its path and query parameters.</summary>
    public abstract Type RequestType { get; }

    /// <summary>Gets the record of its JSON response.</summary>
    public abstract Type ResponseType { get; }
}

/// <inheritdoc cref="ApiEndpoint"/>
public sealed record ApiEndpoint<TRequest, TResponse>(string Id, string Path, string Summary) : ApiEndpoint(Id, Path, Summary)
    where TRequest : class
    where TResponse : class
{
    /// <summary>
    /// Gets the version of a response, if the data can change. Lagging cores and a faulty one can agree on an old response, so a client
    /// takes the latest that f + 1 cores return.
    /// </summary>
    public Func<TResponse, long>? VersionOf { get; init; }

    /// <inheritdoc />
    public override Type RequestType => typeof(TRequest);

    /// <inheritdoc />
    public override Type ResponseType => typeof(TResponse);

    /// <summary>Returns the path and query for a request. Parameters that are null are left out.</summary>
    public string PathFor(TRequest request)
    {
        var (path, query) = (Path, new List<string>());
        foreach (var parameter in ApiParameter.Of(RequestType))
        {
            if (parameter.Format(request) is not { } text) continue;
            if (parameter.IsIn(Path)) path = path.Replace($"{{{parameter.Name}}}", Uri.EscapeDataString(text), StringComparison.Ordinal);
            else query.Add($"{parameter.Name}={Uri.EscapeDataString(text)}");
        }

        return query.Count == 0 ? path : $"{path}?{string.Join('&', query)}";
    }
}

/// <summary>The request of an operation without parameters, or the response of one without JSON.</summary>
public sealed record Empty
{
    /// <summary>Gets the only value.</summary>
    public static Empty Value { get; } = new();
}
