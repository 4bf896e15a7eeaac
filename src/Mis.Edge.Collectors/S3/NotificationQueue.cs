using System.Globalization;
using Amazon.SQS.Model;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>The operations on an SQS queue. Each throws <see cref="CollectorException"/> if it fails.</summary>
internal sealed class NotificationQueue(AwsConnection connection, Uri url)
{
    /// <summary>The limit of SQS for one request.</summary>
    public const int BatchSize = 10;

    /// <summary>How long a received message is hidden from other readers, and so the pause before a failed one is tried again.</summary>
    public static readonly TimeSpan HiddenFor = TimeSpan.FromMinutes(5);

    private const int WaitSeconds = 1; // Without a wait, SQS asks only some of its servers, and an empty reply means nothing.

    private readonly string _url = url.AbsoluteUri;

    public async Task<List<Message>> ReceiveAsync(CancellationToken cancel)
    {
        var request = new ReceiveMessageRequest(_url)
        {
            MaxNumberOfMessages = BatchSize,
            WaitTimeSeconds = WaitSeconds,
            VisibilityTimeout = (int)HiddenFor.TotalSeconds,
        };
        var reply = await connection.SqsAsync(Action("ReceiveMessage"), (sqs, limit) => sqs.ReceiveMessageAsync(request, limit), cancel);
        return reply.Messages ?? [];
    }

    /// <summary>Hides received messages for a time from now on. Zero returns them to the queue.</summary>
    public async Task HideAsync(List<Message> messages, TimeSpan duration, CancellationToken cancel)
    {
        if (messages.Count == 0) return;
        var entries = messages.Select((message, i) => new ChangeMessageVisibilityBatchRequestEntry(IdOf(i), message.ReceiptHandle)
        {
            VisibilityTimeout = (int)duration.TotalSeconds,
        });
        var request = new ChangeMessageVisibilityBatchRequest(_url, [.. entries]);
        var action = Action("ChangeMessageVisibility");
        var reply = await connection.SqsAsync(action, (sqs, limit) => sqs.ChangeMessageVisibilityBatchAsync(request, limit), cancel);
        ThrowIfAny(action, reply.Failed);
    }

    public async Task DeleteAsync(List<Message> messages, CancellationToken cancel)
    {
        if (messages.Count == 0) return;
        var entries = messages.Select((message, i) => new DeleteMessageBatchRequestEntry(IdOf(i), message.ReceiptHandle));
        var request = new DeleteMessageBatchRequest(_url, [.. entries]);
        var action = Action("DeleteMessage");
        var reply = await connection.SqsAsync(action, (sqs, limit) => sqs.DeleteMessageBatchAsync(request, limit), cancel);
        ThrowIfAny(action, reply.Failed);
    }

    /// <summary>Returns the value of an attribute of the queue; null if it has none.</summary>
    public async Task<string?> ReadAttributeAsync(string name, CancellationToken cancel)
    {
        var request = new GetQueueAttributesRequest(_url, [name]);
        var action = Action("GetQueueAttributes");
        var reply = await connection.SqsAsync(action, (sqs, limit) => sqs.GetQueueAttributesAsync(request, limit), cancel);
        return reply.Attributes?.GetValueOrDefault(name);
    }

    private static string IdOf(int index) => index.ToString(CultureInfo.InvariantCulture);

    private static void ThrowIfAny(string action, List<BatchResultErrorEntry>? errors)
    {
        if (errors is [var error, ..])
            throw new CollectorException(CollectorFailure.Response, $"{action} failed with {error.Code}: {error.Message}");
    }

    private string Action(string name) => $"sqs:{name} on {_url}";
}
