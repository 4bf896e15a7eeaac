using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The types of <c>edge.collectors</c>. Each also has a line in <c>CollectorFactories</c>.</summary>
public static class CollectorTypes
{
    /// <summary>The key of the collectors under <c>edge</c>.</summary>
    public const string Section = "collectors";

    private const int DaySeconds = 86_400;
    private const int BehindAfterSecondsDefault = 900;

    private static readonly CollectorType[] All =
    [
        new("okta", OktaDefinition.Read),
        new("m365", MicrosoftDefinitions.ReadActivity),
        new("entra", MicrosoftDefinitions.ReadEntra),
        new("google", GoogleDefinition.Read),
        new("github", GitHubDefinition.Read),
        new("custom", CustomDefinition.Read),
        new("s3", S3CollectorOptions.Read),
    ];

    /// <summary>Reads an entry of <c>edge.collectors</c>: the keys of its type, and those that all types have.</summary>
    public static CollectorOptions Read(string name, YamlMap entry)
    {
        var words = string.Join(", ", All.Select(one => one.Name));
        var type = entry.Value("type", word => Array.Find(All, one => one.Name == word), words);
        if (type is null) Array.ForEach(All, other => entry.Know(map => other.Read(name, map)));
        var options = type?.Read(name, entry) ?? new UnknownCollector(name);
        var messages = MessageOptions.Read(entry, TimeZoneInfo.Utc);
        var every = entry.Integer("every_seconds", 1, DaySeconds, (long)options.Every.TotalSeconds);
        var behindAfter = entry.Integer("behind_after_seconds", 2 * every, 7 * DaySeconds, Math.Max(BehindAfterSecondsDefault, 3 * every));
        return options with
        {
            IsOnce = entry.Flag("once", true),
            Type = type?.Name ?? "",
            Every = TimeSpan.FromSeconds(every),
            BehindAfter = TimeSpan.FromSeconds(behindAfter),

            // A record that is cut is no longer JSON, so rules would not see it.
            Messages = entry.Has("max_message_bytes") ? messages : messages with { BytesMax = MessageOptions.BytesLimitMax },
        };
    }

    private sealed record CollectorType(string Name, Func<string, YamlMap, CollectorOptions> Read);

    /// <summary>Stands for an entry whose type is reported as an error.</summary>
    private sealed record UnknownCollector(string Name) : CollectorOptions(Name)
    {
        public override long MemoryBytes => 0;
    }
}
