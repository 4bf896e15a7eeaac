using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Massif.Tests.Support;

/// <summary>An SQS queue. A received message is hidden for a time, and returns unless it is deleted with its newest receipt.</summary>
public sealed class FakeQueue(TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly List<Entry> _messages = [];

    public int Count => Locked(() => _messages.Count);

    public int Visible => Locked(() => _messages.Count(IsVisible));

    public int Receives => Locked(() => _messages.Sum(message => message.Receives));

    /// <summary>Gets until when the first message is hidden.</summary>
    public DateTimeOffset HiddenUntil => Locked(() => _messages[0].HiddenUntil);

    /// <summary>Gets or sets the JSON value of <c>maxReceiveCount</c>; null for a queue without a dead-letter queue.</summary>
    public string? ReceiveLimit { get; set; }

    /// <summary>Returns the message with which S3 announces an object.</summary>
    public static string Created(string encodedKey, string bucket = FakeBucket.Name)
    {
        var s3 = new { bucket = new { name = bucket }, @object = new { key = encodedKey } };
        return JsonSerializer.Serialize(new { Records = new[] { new { eventName = "ObjectCreated:Put", s3 } } });
    }

    public void Send(string body)
    {
        lock (_gate) _messages.Add(new(body));
    }

    internal async Task RespondAsync(HttpContext context)
    {
        using var request = await JsonDocument.ParseAsync(context.Request.Body);
        var reply = Locked(() => JsonSerializer.Serialize(Run($"{context.Request.Headers["X-Amz-Target"]}", request.RootElement)));
        context.Response.ContentType = "application/x-amz-json-1.0";
        await context.Response.WriteAsync(reply);
    }

    private T Locked<T>(Func<T> read)
    {
        lock (_gate) return read();
    }

    private bool IsVisible(Entry message) => message.HiddenUntil <= time.GetUtcNow();

    private object Run(string target, JsonElement request) => target switch
    {
        "AmazonSQS.ReceiveMessage" => new { Messages = Receive(request) },
        "AmazonSQS.DeleteMessageBatch" => ForEach(request, (message, _) => _messages.Remove(message)),
        "AmazonSQS.ChangeMessageVisibilityBatch" => ForEach(request, Hide),
        "AmazonSQS.GetQueueAttributes" => new { Attributes = Attributes() },
        _ => throw new NotSupportedException(target),
    };

    private Dictionary<string, string> Attributes()
    {
        var attributes = new Dictionary<string, string> { ["ApproximateNumberOfMessages"] = $"{_messages.Count(IsVisible)}" };
        if (ReceiveLimit is not null) attributes["RedrivePolicy"] = $$"""{"deadLetterTargetArn":"a","maxReceiveCount":{{ReceiveLimit}}}""";
        return attributes;
    }

    [SuppressMessage("Security", "CA5351:Do not use broken cryptographic algorithms", Justification = "A checksum that SQS specifies.")]
    private List<object> Receive(JsonElement request)
    {
        var received = new List<object>();
        foreach (var message in _messages.Where(IsVisible).Take(request.GetProperty("MaxNumberOfMessages").GetInt32()))
        {
            message.Receives++;
            Hide(message, request);
            var digest = Convert.ToHexStringLower(MD5.HashData(Encoding.UTF8.GetBytes(message.Body)));
            received.Add(new { MessageId = message.Id, ReceiptHandle = message.Receipt, message.Body, MD5OfBody = digest });
        }

        return received;
    }

    private void Hide(Entry message, JsonElement request) =>
        message.HiddenUntil = time.GetUtcNow().AddSeconds(request.GetProperty("VisibilityTimeout").GetInt32());

    private object ForEach(JsonElement request, Action<Entry, JsonElement> change)
    {
        var entries = request.GetProperty("Entries").EnumerateArray().ToList();
        foreach (var entry in entries)
            if (_messages.Find(one => one.Receipt == entry.GetProperty("ReceiptHandle").GetString()) is { } found) change(found, entry);
        return new { Successful = entries.ConvertAll(entry => new { Id = entry.GetProperty("Id").GetString() }) };
    }

    private sealed record Entry(string Body)
    {
        public Guid Id { get; } = Guid.NewGuid();

        public int Receives { get; set; }

        public DateTimeOffset HiddenUntil { get; set; }

        public string Receipt => $"{Id}/{Receives}";
    }
}
