using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Outputs.Formats.Idmef;

/// <summary>IDMEFv2, schema 2.D.V08 of draft-lehmann-idmefv2.</summary>
internal sealed class IdmefJsonFormat : IdmefFormat
{
    public const string Name = "idmefv2";

    public override string MediaType => "application/json";

    protected override void WriteAlert(IBufferWriter<byte> destination, IdmefAlert alert)
    {
        using var json = new Utf8JsonWriter(destination);
        json.WriteStartObject();
        json.WriteString("Version", "2.D.V08");
        json.WriteString("ID", UuidOf(alert.Id));
        WriteList(json, "AltNames", [alert.Id]);
        WriteList(json, "PredID", [.. alert.Replaces.Select(UuidOf)]);
        WriteList(json, "Category", ["Other.Uncategorised"]);
        WriteList(json, "AltCategory", [alert.Classification, .. alert.Techniques.Select(one => one.Id)]);
        WriteList(json, "Ref", [.. alert.Techniques.Select(one => one.Url)]);
        WriteList(json, "Status", [alert.Withdrawal is not null ? "FalsePositive" : alert.IsAlarm ? "Incident" : "Event"]);
        json.WriteString("Priority", alert.Severity switch { <= 3 => "High", 4 => "Medium", 5 => "Low", _ => "Info" });
        json.WriteString("Description", alert.Text);
        if (alert.Note.Length > 0) json.WriteString("Note", alert.Note);
        json.WriteString("CreateTime", Rfc3339.ToString(alert.Time));
        json.WriteString("StartTime", Rfc3339.ToString(alert.Start));
        json.WriteStartObject("Analyzer");
        json.WriteString("Name", Scales.Product);
        json.WriteString("Model", $"{Scales.Product} {Scales.Version}");
        WriteList(json, "Category", ["SIEM.SIEM"]);
        json.WriteEndObject();
        WriteEndpoint(json, "Source", alert.Source);
        WriteEndpoint(json, "Target", alert.Target);
        json.WriteEndObject();
    }

    private static void WriteEndpoint(Utf8JsonWriter json, string name, IdmefEndpoint? endpoint)
    {
        if (endpoint is null) return;
        json.WriteStartArray(name);
        json.WriteStartObject();
        json.WriteString("ID", UuidOf($"{name}\n{endpoint.Address}\n{endpoint.Host}\n{endpoint.User}"));
        if (endpoint.Address is { } address) json.WriteString("IP", address.ToString());
        if (endpoint.Host is { } host) json.WriteString("Hostname", host);
        if (endpoint.User is { } user) json.WriteString("User", user);
        if (endpoint.Port is { } port)
        {
            json.WriteStartArray("Port");
            json.WriteNumberValue(port);
            json.WriteEndArray();
        }

        json.WriteEndObject();
        json.WriteEndArray();
    }

    private static void WriteList(Utf8JsonWriter json, string name, ReadOnlySpan<string> values)
    {
        if (values.IsEmpty) return;
        json.WriteStartArray(name);
        foreach (var value in values) json.WriteStringValue(value);
        json.WriteEndArray();
    }

    /// <summary>Returns a name-based UUID (version 8), so that a resent record keeps its ID.</summary>
    private static string UuidOf(string name)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(name));
        (hash[6], hash[8]) = ((byte)((hash[6] & 0x0F) | 0x80), (byte)((hash[8] & 0x3F) | 0x80));
        return new Guid(hash.AsSpan(0, 16), bigEndian: true).ToString();
    }
}
