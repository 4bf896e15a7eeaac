using Massif.Configuration;
using Massif.Domain;

namespace Massif.Outputs.Notifications;

/// <summary>Who is told of what, and how often: the settings that all kinds of notification have.</summary>
public sealed record NotificationSettings
{
    /// <summary>Gets how long a new incident waits, so that a burst of alarms is one message.</summary>
    public TimeSpan Wait { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long an incident that repeats an announced one waits for the next source, which may make them a flood.</summary>
    public TimeSpan FloodWait { get; init; } = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Gets how many messages are sent in an hour, with the summary of the hour before. Less severe ones do not count against more severe
    /// ones.
    /// </summary>
    public int PerHour { get; init; } = 10;

    /// <summary>Gets how old an alarm may be when it reaches the gateway. Nobody is told of older ones.</summary>
    public TimeSpan AgeMax { get; init; } = TimeSpan.FromDays(1);

    /// <summary>Gets whether people are told of alarms from an input in mode replay.</summary>
    public bool Replayed { get; init; }

    /// <summary>Gets the address of the console, with a slash at its end; null if messages have no link to it.</summary>
    public Uri? Console { get; init; }

    /// <summary>Reads the settings.</summary>
    public static NotificationSettings Read(YamlMap map)
    {
        return new()
        {
            Wait = map.Duration("wait", TimeSpan.Zero, TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(5)),
            FloodWait = map.Duration("flood_wait", TimeSpan.Zero, TimeSpan.FromHours(1), TimeSpan.FromMinutes(2)),
            PerHour = (int)map.Integer("per_hour", 1, 1_000, 10),
            AgeMax = map.Duration("age_max", TimeSpan.FromMinutes(1), TimeSpan.FromDays(3650), TimeSpan.FromDays(1)),
            Replayed = map.Flag("replayed", false),
            Console = map.Value("console", AddressOf, "a URL such as https://console.example.org", required: false),
        };
    }

    /// <summary>Returns the settings with links that open a tenant's pages. The tenant's own console accepts those too.</summary>
    public NotificationSettings In(DomainTenant tenant) =>
        tenant.IsDefault || Console is null || Console.AbsolutePath.EndsWith($"/t/{tenant.Name}/", StringComparison.Ordinal)
            ? this
            : this with { Console = new(Console, $"t/{tenant.Name}/") };

    private static Uri? AddressOf(string text) =>
        Uri.TryCreate(text.TrimEnd('/') + "/", UriKind.Absolute, out var url) && url.Scheme is "https" or "http" && url.UserInfo.Length == 0
        && url.Query.Length == 0 && url.Fragment.Length == 0
            ? url
            : null;
}
