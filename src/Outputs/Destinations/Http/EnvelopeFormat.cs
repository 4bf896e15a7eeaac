using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Unicode;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Destinations.Http;

/// <summary>Writes what a destination puts around a record.</summary>
/// <param name="json">Gets the result.</param>
/// <param name="record">The record in the format of the output.</param>
/// <param name="time">Its time, nanoseconds since 1970 UTC.</param>
/// <param name="host">The host of the event; empty if it has none. Its source may be hostile.</param>
internal delegate void EnvelopeWriter(Utf8JsonWriter json, ReadOnlySpan<byte> record, long time, string host);

/// <summary>Puts the records of another format into JSON that a destination demands around them.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "Empty after each record.")]
internal sealed class EnvelopeFormat(IOutputFormat inner, EnvelopeWriter write) : IOutputFormat
{
    private readonly ArrayBufferWriter<byte> _record = new();
    private readonly Utf8JsonWriter _json = new(Stream.Null, new() { SkipValidation = true });

    /// <inheritdoc />
    public string MediaType => "application/json";

    /// <summary>Returns whether the records of a format are JSON.</summary>
    public static bool IsJson(IOutputFormat format) => format.MediaType.EndsWith("json", StringComparison.Ordinal);

    /// <summary>Returns whether the records of a format are JSON objects with a certain member. It tries it with one record.</summary>
    public static bool HasMember(IOutputFormat format, string name)
    {
        if (!IsJson(format)) return false;
        var sample = new ArrayBufferWriter<byte>();
        format.Write(sample, new OutputGap(1, 1, 0));
        using var json = JsonDocument.Parse(sample.WrittenMemory);
        return json.RootElement.ValueKind == JsonValueKind.Object && json.RootElement.TryGetProperty(name, out _);
    }

    /// <summary>Writes a record of text as a JSON string. Bytes that are not UTF-8 become U+FFFD; the writer itself would fail.</summary>
    public static void WriteText(Utf8JsonWriter json, ReadOnlySpan<byte> record)
    {
        if (Utf8.IsValid(record)) json.WriteStringValue(record);
        else json.WriteStringValue(EventText.Decode(record));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        _record.ResetWrittenCount();
        inner.Write(_record, view, id);
        Write(destination, view.EventTime, EventText.Decode(view.Text(EventField.Host)));
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm)
    {
        _record.ResetWrittenCount();
        inner.Write(_record, alarm);
        Write(destination, alarm.Last);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        _record.ResetWrittenCount();
        inner.Write(_record, decision);
        Write(destination, (decision.Time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks) * 100);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault)
    {
        _record.ResetWrittenCount();
        inner.Write(_record, fault);
        Write(destination, fault.Time);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap)
    {
        _record.ResetWrittenCount();
        inner.Write(_record, gap);
        Write(destination, gap.Time);
    }

    private void Write(IBufferWriter<byte> destination, long time, string host = "")
    {
        _json.Reset(destination);
        write(_json, _record.WrittenSpan, time, host);
        _json.Flush();
    }
}
