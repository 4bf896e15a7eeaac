using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>The actions of audit records (docs/operate/audit.md).</summary>
public static class AuditAction
{
    /// <summary>A console session began.</summary>
    public const string SignIn = "sign_in";

    /// <summary>A console rejected a sign-in.</summary>
    public const string SignInFailed = "sign_in_failed";

    /// <summary>A console session ended.</summary>
    public const string SignOut = "sign_out";

    /// <summary>A console user searched.</summary>
    public const string Search = "search";

    /// <summary>A console user requested an export.</summary>
    public const string Export = "export";

    /// <summary>A console user requested the proof of an alarm.</summary>
    public const string Proof = "proof";

    /// <summary>A client requested event data from a core.</summary>
    public const string Read = "read";

    /// <summary>Counts the other requests of a client by route.</summary>
    public const string Poll = "poll";

    /// <summary>Counts the actions of a client or user that exceeded a limit, and so have no record of their own.</summary>
    public const string Omitted = "omitted";

    /// <summary>Returns whether a core, or else a console, may claim an action.</summary>
    public static bool IsOf(string action, bool core) => action == Omitted
        || (core ? action is Read or Poll : action is SignIn or SignInFailed or SignOut or Search or Export or Proof);
}

/// <summary>What a core or a console says that someone did. Its JSON is the body of a ledger entry, so it is replicated state.</summary>
/// <param name="Time">When it happened, by the claimant's clock; with counts, the time of the first.</param>
/// <param name="Action">One of <see cref="AuditAction"/>.</param>
public sealed record AuditRecord(DateTimeOffset Time, string Action)
{
    /// <summary>Gets the names of the <see cref="Details"/> that have what somebody searched for.</summary>
    public static IReadOnlyList<string> QueryDetails { get; } = ["where", "stages", "sql", "value"];

    /// <summary>Gets who says so, such as <c>core/core1</c>. The replicas set it from the signature.</summary>
    public string? Claimant { get; init; }

    /// <summary>Gets the tenant that owned the console or the client's key; null for the provider. The cores set it too.</summary>
    public string? Owner { get; init; }

    /// <summary>Gets the API client, such as <c>operator/alice</c>.</summary>
    public string? Client { get; init; }

    /// <summary>Gets the console user.</summary>
    public string? User { get; init; }

    /// <summary>Gets the parameters of the action.</summary>
    public IReadOnlyDictionary<string, string>? Details { get; init; }

    /// <summary>Gets the numbers of actions by name.</summary>
    public IReadOnlyDictionary<string, long>? Counts { get; init; }

    /// <summary>Reads exactly what <see cref="ToJson"/> writes, so that no two readers can differ; null for anything else.</summary>
    public static AuditRecord? Read(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, AuditJsonContext.Default.AuditRecord) is { Action: not null } record
                && record.Details?.Values.Any(value => value is null) != true && json.SequenceEqual(record.ToJson())
                    ? record
                    : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns one line of JSON in ASCII, without a line feed.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, AuditJsonContext.Default.AuditRecord);

    /// <summary>Returns the tenant that it concerns: the owner of the key, or else the tenant whose data was read.</summary>
    public string FindTenant()
    {
        // A denied request can name any tenant. A count has the tenant after its route.
        var named = Details?.ContainsKey("denied") == false ? Details.GetValueOrDefault("tenant") : null;
        var counted = Counts?.Keys.Select(name => name.Split(" @") is [_, var tenant] ? tenant : null).Distinct().ToList();
        return Owner ?? named ?? (counted is [{ } only] ? only : DomainTenant.DefaultName);
    }

    /// <summary>Returns whether it has one of the <see cref="QueryDetails"/>.</summary>
    public bool HasQuery() => Details is { } details && QueryDetails.Any(details.ContainsKey);

    /// <summary>Returns it as an erasure leaves it. It must have a query.</summary>
    public AuditRecord WithoutQuery() => this with
    {
        Details = new OrderedDictionary<string, string>(
            Details!.Select(one => QueryDetails.Contains(one.Key) ? new(one.Key, "(erased)") : one)),
    };

    /// <summary>Returns whether it is about a console user or an API client of this name.</summary>
    public bool IsAbout(string name) => User == name || Client == name || Client?.Split('/')[^1] == name;

    /// <summary>Returns one line for people. It quotes untrusted text, so the caller must escape it.</summary>
    public string Describe()
    {
        var who = (User, Client) switch
        {
            (not null, not null) => $"{Quote(User)} via {Quote(Client)}",
            _ => Quote(User ?? Client ?? "(unknown)"),
        };
        IEnumerable<string> facts =
        [
            .. Details?.Select(one => $"{Quote(one.Key)}={Quote(one.Value)}") ?? [],
            .. Counts?.Select(one => Invariant($"{Quote(one.Key)}={one.Value}")) ?? [],
        ];
        return string.Join(' ', [$"{Claimant}:", who, Action, .. facts]);

        static string Quote(string value) => value.Length > 0 && !value.Any(c => c is ' ' or '"') ? value : ApiJson.Write(value);
    }
}

/// <summary>Uses the default escaping, because the relaxed one depends on the Unicode version of the runtime.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(AuditRecord))]
internal sealed partial class AuditJsonContext : JsonSerializerContext;
