using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>A format that writes one JSON object per record.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It is empty then.")]
internal abstract class JsonFormat : IOutputFormat
{
    private readonly Utf8JsonWriter _json = new(Stream.Null, new() { SkipValidation = true });

    /// <inheritdoc />
    public string MediaType => "application/json";

    /// <inheritdoc />
    public virtual void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        _json.Reset(destination);
        Write(_json, view, id);
        _json.Flush();
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm)
    {
        _json.Reset(destination);
        Write(_json, alarm);
        _json.Flush();
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        _json.Reset(destination);
        Write(_json, decision);
        _json.Flush();
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault)
    {
        _json.Reset(destination);
        Write(_json, fault);
        _json.Flush();
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap)
    {
        _json.Reset(destination);
        Write(_json, gap);
        _json.Flush();
    }

    /// <summary>Writes an event as an object.</summary>
    protected abstract void Write(Utf8JsonWriter json, in EventView view, EventId id);

    /// <summary>Writes an alarm as an object.</summary>
    protected abstract void Write(Utf8JsonWriter json, Alarm alarm);

    /// <summary>Writes a decision of an operator as an object.</summary>
    protected abstract void Write(Utf8JsonWriter json, PastDecision decision);

    /// <summary>Writes a fault of a node as an object.</summary>
    protected abstract void Write(Utf8JsonWriter json, NodeFault fault);

    /// <summary>Writes that something is missing, as an object.</summary>
    protected abstract void Write(Utf8JsonWriter json, OutputGap gap);
}
