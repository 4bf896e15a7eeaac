using System.Net;
using System.Text.Json;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>What a message of the queue announces. It may come from S3, CloudTrail or EventBridge, directly or through SNS.</summary>
/// <param name="Objects">The new logs that the collector is configured for.</param>
/// <param name="Refusal">Why the message, or a part of it, is not for this collector; null if it is.</param>
internal sealed record Notification(List<ObjectName> Objects, string? Refusal)
{
    private const string CloudTrailTest = "CloudTrail validation message.";

    /// <summary>Gets the reason for each announced object that is left out.</summary>
    public List<SkipReason> Skipped { get; init; } = [];

    public static Notification Read(string? body, S3CollectorOptions options)
    {
        if (Announced(body ?? "", mayBeWrapped: true) is not { } announced) return new([], "is not a notification of new objects");
        var (objects, skipped) = (new List<ObjectName>(), new List<SkipReason>());
        string? refusal = null;
        foreach (var (bucket, name) in announced)
        {
            var keys = ((string?[])[name.Key, name.OtherKey]).OfType<string>().Distinct().Where(IsWanted).ToList();
            var reasons = keys.DefaultIfEmpty(name.Key).Select(key => KeyFilter.WhySkipped(key, options)).ToList();
            if (reasons.Contains(SkipReason.NoLog)) skipped.Add(SkipReason.NoLog);
            else if (bucket != options.Bucket) refusal = $"names the bucket {bucket} instead of {options.Bucket}";
            else if (keys.Count == 0) refusal = $"names an object outside the prefix {options.Prefix}";
            else if (!reasons.Contains(null) || keys.Exists(key => KeyFilter.IsExcluded(key, options))) skipped.Add(SkipReason.Pattern);
            else objects.Add(new(keys[0], name.Tag) { OtherKey = keys.ElementAtOrDefault(1) });
        }

        return new(objects, refusal) { Skipped = skipped };

        bool IsWanted(string key) => key.Length > 0 && key.StartsWith(options.Prefix, StringComparison.Ordinal);
    }

    /// <summary>Returns null if the text has no known form.</summary>
    private static List<(string Bucket, ObjectName Name)>? Announced(string text, bool mayBeWrapped)
    {
        if (text == CloudTrailTest) return [];
        try
        {
            using var document = JsonDocument.Parse(text);
            var root = document.RootElement;
            if (mayBeWrapped && TextAt(root, "Type") == "Notification") return Announced(TextAt(root, "Message"), mayBeWrapped: false);
            if (TextAt(root, "Event") == "s3:TestEvent") return [];
            if (TextAt(root, "source") == "aws.s3") return OfEventBridge(root);
            if (root.TryGetProperty("s3ObjectKey", out var keys))
                return [.. keys.EnumerateArray().Select(key => (TextAt(root, "s3Bucket"), new ObjectName(TextAt(key), "")))];
            return root.TryGetProperty("Records", out var records) ? OfS3([.. records.EnumerateArray()]) : null;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static List<(string, ObjectName)>? OfS3(List<JsonElement> records)
    {
        if (!records.TrueForAll(record => record.TryGetProperty("s3", out _))) return null;
        var created =
            from record in records
            where TextAt(record, "eventName").Contains("ObjectCreated", StringComparison.Ordinal)
            let key = WebUtility.UrlDecode(TextAt(record, "s3", "object", "key"))
            select (TextAt(record, "s3", "bucket", "name"), new ObjectName(key, TextAt(record, "s3", "object", "eTag").Trim('"')));
        return [.. created];
    }

    private static List<(string, ObjectName)>? OfEventBridge(JsonElement root)
    {
        var type = TextAt(root, "detail-type");
        if (type != "Object Created") return type.StartsWith("Object ", StringComparison.Ordinal) ? [] : null;

        // The documentation does not say whether this key is encoded.
        var key = TextAt(root, "detail", "object", "key");
        var name = new ObjectName(key, TextAt(root, "detail", "object", "etag")) { OtherKey = WebUtility.UrlDecode(key) };
        return [(TextAt(root, "detail", "bucket", "name"), name)];
    }

    /// <summary>Returns the string at a path; empty if it is missing.</summary>
    /// <exception cref="InvalidOperationException">A value on the path has another type.</exception>
    private static string TextAt(JsonElement value, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
            if (!value.TryGetProperty(name, out value)) return "";
        return value.GetString() ?? "";
    }
}
