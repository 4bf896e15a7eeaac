using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Cep;
using Massif.Contracts;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>A notification that the mail server accepted for only some recipients.</summary>
/// <param name="Id">The ID of the notification.</param>
/// <param name="Thread">What the messages about its incident have in common.</param>
/// <param name="Severity">Its severity.</param>
/// <param name="Subject">Its subject.</param>
/// <param name="Text">Its text.</param>
/// <param name="Reached">Who has it. A retry goes to the output's other addresses, which an operator may have corrected.</param>
internal sealed record PartialMail(
    string Id, string Thread, AlarmSeverity Severity, string Subject, string Text, IReadOnlyList<string> Reached)
{
    /// <summary>Reads what <see cref="ToRecord"/> returned.</summary>
    public static PartialMail In(OutputRecord record) =>
        JsonSerializer.Deserialize(PastDecision.FromJson(record.Bytes.Span).Changes[0], PartialMailJsonContext.Default.PartialMail)!;

    /// <summary>Returns it as a rejected record. That has the form of a decision, which an older gateway ignores on a retry.</summary>
    public OutputRecord ToRecord(DateTimeOffset now)
    {
        var json = JsonSerializer.Serialize(this, PartialMailJsonContext.Default.PartialMail);
        var bytes = new PastDecision(0, now, now, "gateway", "mail", 0, [json]).ToJson();
        return new(new(ITransport.RemainderPrefix + Id), (now - DateTimeOffset.UnixEpoch).Ticks * 100, bytes);
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, UseStringEnumConverter = true)]
[JsonSerializable(typeof(PartialMail))]
internal sealed partial class PartialMailJsonContext : JsonSerializerContext;
