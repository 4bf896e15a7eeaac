using System.Text.Json.Serialization;

namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>What PagerDuty has still to be told about an alert.</summary>
internal enum PageStep : byte
{
    None,
    Acknowledge,
    Resolve,
}

/// <summary>The stored state of a PagerDuty output.</summary>
/// <param name="Pages">The alerts that were not resolved, oldest first.</param>
/// <param name="Applied">The IDs of the latest records, because a block that is delivered again must not resolve a later alert.</param>
internal sealed record PageState(List<Page> Pages, List<string> Applied)
{
    /// <summary>What is no longer followed, until it is among the output's rejected records.</summary>
    public List<ForgottenPage> Forgotten { get; set; } = [];
}

/// <summary>An alert that will not be resolved with its incident.</summary>
/// <param name="Key">Its <c>dedup_key</c>; empty for the unknown alerts of a lost file.</param>
/// <param name="Reason">What happened, and what to do.</param>
internal sealed record ForgottenPage(string Key, string Reason);

/// <summary>An alert in PagerDuty.</summary>
/// <param name="Key">Its <c>dedup_key</c>.</param>
/// <param name="Incidents">Its open incidents. It is resolved with the last one.</param>
/// <param name="Alarms">The alarms that gave it its severity. It is acknowledged with any of them.</param>
internal sealed record Page(string Key, HashSet<string> Incidents, List<string> Alarms)
{
    public PageStep Due { get; set; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    UseStringEnumConverter = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(PageState))]
internal sealed partial class PageJsonContext : JsonSerializerContext;
