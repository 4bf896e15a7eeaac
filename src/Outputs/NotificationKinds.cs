using Massif.Outputs.Notifications.Mail;
using Massif.Outputs.Notifications.Matrix;
using Massif.Outputs.Notifications.PagerDuty;
using Massif.Outputs.Notifications.Programs;
using Massif.Outputs.Notifications.Slack;
using Massif.Outputs.Notifications.Teams;
using Massif.Outputs.Notifications.Tickets;
using Massif.Outputs.Notifications.Webhooks;

namespace Massif.Outputs;

/// <summary>
/// The ways in which people are told of incidents. To add one, add a folder in <c>Notifications</c> with an <c>ITransport</c>, and a line
/// here.
/// </summary>
public static class NotificationKinds
{
    /// <summary>The ticket systems, each with a template in configs/tickets. They depend on the cores' incident IDs.</summary>
    public static IReadOnlyList<string> Tickets { get; } = ["jira", "servicenow", "thehive", "gitlab"];

    /// <summary>Gets all kinds.</summary>
    public static IReadOnlyList<DestinationKind> All { get; } =
    [
        new("mail", DeliveryPromise.AtLeastOnce, MailOptions.Read),
        new("slack", DeliveryPromise.AtLeastOnce, SlackOptions.Read),
        new("matrix", DeliveryPromise.OnceById, MatrixOptions.Read),
        new("webhook", DeliveryPromise.AtLeastOnce, WebhookOptions.Read),
        new("program", DeliveryPromise.AtLeastOnce, ProgramOptions.Read),
        new("teams", DeliveryPromise.AtLeastOnce, TeamsOptions.Read),
        new("pagerduty", DeliveryPromise.OnceById, PagerDutyOptions.Read),
        .. Tickets.Select(name => new DestinationKind(name, DeliveryPromise.OnceById, TicketOptions.Read)),
    ];
}
