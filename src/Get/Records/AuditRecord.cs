using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Massif.Get.Records;

/// <summary>Recognizes the audit records of cloud services. Their parsers need the whole object, even if it has a message field.</summary>
internal static class AuditRecord
{
    private static readonly string[][] Signatures =
    [
        ["eventSource", "eventName", "eventTime"], // AWS CloudTrail
        ["operationName", "resourceId", "time"], // Azure Monitor
        ["operationName", "eventTimestamp"], // Azure activity API
        ["createdDateTime", "conditionalAccessStatus"], // Microsoft Graph
        ["activityDateTime", "activityDisplayName"],
        ["detectedDateTime", "riskEventType"],
        ["@odata.type", "id"],
        ["CreationTime", "Operation", "RecordType"], // Microsoft 365
        ["eventType", "published", "actor"], // Okta
        ["auditID", "stage"], // Kubernetes
        ["protoPayload", "logName"], // Google Cloud
        ["kind", "id", "actor", "events"], // Google Workspace
        ["action", "_document_id"], // GitHub
        ["action", "actor", "org", "created_at"],
        ["action", "actor", "business", "created_at"],
    ];

    private static readonly string[] Names = [.. Signatures.SelectMany(names => names).Distinct()];
    private static readonly byte[][] Utf8Names = [.. Names.Select(Encoding.UTF8.GetBytes)];

    // One bit for each name, so that an object is read only once.
    private static readonly long[] Masks = [.. Signatures.Select(names => names.Sum(name => 1L << Array.IndexOf(Names, name)))];

    /// <summary>Returns whether a value is such a record.</summary>
    public static bool Is(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.Object || value.GetPropertyCount() < 2) return false;
        var present = 0L;
        foreach (var field in value.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(field); // Unescaping a name can fail.
            for (var i = 0; i < Utf8Names.Length; i++)
                if (name.SequenceEqual(Utf8Names[i])) present |= 1L << i;
        }

        foreach (var mask in Masks)
            if ((present & mask) == mask) return true;
        return false;
    }

    /// <summary>Returns whether a text, which may be invalid, is such a record.</summary>
    public static bool Is(ReadOnlyMemory<byte> json)
    {
        var isAudit = false;
        JsonParts.Read(json, null, root =>
        {
            isAudit = Is(root);
            return default;
        });
        return isAudit;
    }

    /// <summary>Returns the record that Amazon EventBridge or Filebeat has put into a field of its own object, or null.</summary>
    public static JsonElement? Within(JsonElement value)
    {
        foreach (var field in value.EnumerateObject())
        {
            var name = JsonMarshal.GetRawUtf8PropertyName(field);
            var isWrapper = name.SequenceEqual("detail"u8) || name.SequenceEqual("o365audit"u8) || name.SequenceEqual("json"u8);
            if (isWrapper && Is(field.Value)) return field.Value;
        }

        return null;
    }
}
