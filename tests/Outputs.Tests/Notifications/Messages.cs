using Massif.Cep;
using Massif.Domain;
using Massif.Outputs.Notifications;
using Massif.Query;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>Messages for the tests of transports.</summary>
internal static class Messages
{
    /// <summary>Returns a message about an incident in which a user has a certain name.</summary>
    public static Notification About(string user) => new MessageMaker("night", new("https://console.example.org/")).Of(
        Incidents.Join([AlarmOf("0123456789abcdef0123456789abcdef", AlarmSeverity.Critical, user)], Assets.None)[0],
        ["edge1", "edge2"],
        IncidentNews.IsNew,
        closedAt: 0,
        restAt: null);

    /// <summary>Returns an alarm about a user.</summary>
    public static IncidentAlarm AlarmOf(string id, AlarmSeverity severity, string user) => new(
        id,
        "ssh-takeover",
        "Login after many failures",
        severity,
        [new("source.ip", "203.0.113.7"), new("user.name", user), new("host.name", "web1")],
        Samples.Received,
        Samples.Received + 61_000_000_000,
        1_214);

    /// <summary>Sends one message, as the first one after a start.</summary>
    public static async Task<string?> SendAsync(NotificationOptions options, Notification message, TimeProvider? time = null)
    {
        await using var transport = options.CreateTransport(
            new("night", DomainTenant.Default, Path.GetTempPath(), time ?? TimeProvider.System, NullLogger.Instance));
        return await transport.SendAsync(message, default);
    }
}
