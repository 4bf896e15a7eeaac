using System.Globalization;
using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Checks the settings of a queue, and reads the objects of some messages without taking them from it.</summary>
internal static class QueueTrial
{
    private const int AdvisedReceives = 100;
    private const int SafeReceives = 5; // The trial's own receive counts too.

    public static async Task RunAsync(
        S3CollectorOptions options, NotificationQueue queue, ObjectReader reader, ICollectorSink sink, CancellationToken cancel)
    {
        var receives = ReceiveLimitOf(await queue.ReadAttributeAsync("RedrivePolicy", cancel));
        if (receives is null)
        {
            sink.ReportGap("the queue has no dead-letter queue, so a message that cannot be handled returns until it expires");
        }
        else if (receives < AdvisedReceives)
        {
            var minutes = (long)(receives * NotificationQueue.HiddenFor.TotalMinutes);
            sink.ReportGap($"the dead-letter queue takes a message after {receives} receives, which an edge that fails or restarts "
                + $"can use up in {minutes} minutes. Set maxReceiveCount to {AdvisedReceives} or more");
        }

        if (receives < SafeReceives) return;
        var messages = await queue.ReceiveAsync(cancel);
        await queue.HideAsync(messages, TimeSpan.Zero, cancel);
        var notifications = messages.ConvertAll(message => Notification.Read(message.Body, options));
        var refusals = notifications.Select(one => one.Refusal).OfType<string>().Distinct();
        foreach (var refusal in refusals) sink.ReportGap($"a message {refusal}");
        foreach (var name in notifications.SelectMany(one => one.Objects)) await reader.ReadAsync(name, sink, cancel);
    }

    private static int? ReceiveLimitOf(string? redrivePolicy)
    {
        try
        {
            // SQS returns a number or a string, as it was given.
            using var policy = JsonDocument.Parse(redrivePolicy ?? "{}");
            var limit = policy.RootElement.TryGetProperty("maxReceiveCount", out var value) ? value.ToString() : null;
            return int.TryParse(limit, CultureInfo.InvariantCulture, out var receives) ? receives : null;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
