namespace Massif.Client;

/// <summary>The field that tells the results of several tenants apart. Stored events do not have it.</summary>
public static class TenantField
{
    /// <summary>The name of the field.</summary>
    public const string Name = "massif.tenant";

    /// <summary>Returns a JSON object with the field as its first. The name of a tenant needs no escapes.</summary>
    public static string AddTo(string json, string tenant)
    {
        var members = json.AsSpan().TrimStart()[1..].TrimStart();
        return $$"""{"{{Name}}":"{{tenant}}"{{(members is ['}', ..] ? "" : ",")}}{{members}}""";
    }
}
