using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats.Idmef;

/// <summary>A version of IDMEF, in which every record is an alert.</summary>
internal abstract class IdmefFormat : IOutputFormat
{
    public abstract string MediaType { get; }

    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id) => WriteAlert(destination, IdmefAlert.Of(view, id));

    public void Write(IBufferWriter<byte> destination, Alarm alarm) => WriteAlert(destination, IdmefAlert.Of(alarm));

    public void Write(IBufferWriter<byte> destination, PastDecision decision) => WriteAlert(
        destination,
        new(Descriptions.IdOf(decision), "massif.change", Descriptions.TimeOf(decision), Scales.ChangeSeverity,
            $"{Descriptions.TextOf(decision)}, by {decision.Operator}"));

    public void Write(IBufferWriter<byte> destination, NodeFault fault) =>
        WriteAlert(destination, new(fault.Id, "massif.fault", fault.Time, Scales.FaultSeverity, Descriptions.TextOf(fault)));

    public void Write(IBufferWriter<byte> destination, OutputGap gap) =>
        WriteAlert(destination, new(gap.Id, "massif.gap", gap.Time, Scales.GapSeverity, Descriptions.TextOf(gap)));

    protected abstract void WriteAlert(IBufferWriter<byte> destination, IdmefAlert alert);
}
