using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Notifications;

/// <summary>The settings of an output that tells people of incidents.</summary>
/// <param name="Settings">What all kinds have.</param>
public abstract record NotificationOptions(NotificationSettings Settings) : DestinationOptions
{
    /// <inheritdoc />
    public sealed override string FormatDefault => "ecs";

    /// <summary>Returns the form in which <see cref="NotifyingDestination"/> gets alarms. A message has no other format.</summary>
    public sealed override IOutputFormat Wrap(IOutputFormat format) => new AlarmFormat();

    /// <inheritdoc />
    public sealed override IDestination Create(DestinationContext context) =>
        new NotifyingDestination(Settings, Target, () => CreateTransport(context), context);

    /// <summary>Makes what brings the messages, without opening anything.</summary>
    internal abstract ITransport CreateTransport(DestinationContext context);

    /// <summary>Returns the incident change in a record; null if it has something else.</summary>
    internal static IncidentChange? ChangeIn(OutputRecord record) =>
        record.Id.ToString().StartsWith("incident/", StringComparison.Ordinal) ? IncidentChange.Read(record.Bytes.Span) : null;

    /// <summary>Returns the decision in a record; null if it has an alarm, whose first byte is its version.</summary>
    internal static PastDecision? DecisionIn(ReadOnlySpan<byte> record) => record[0] == '{' ? PastDecision.FromJson(record) : null;

    /// <summary>
    /// Alarms in their binary form, and decisions about them as JSON; nothing for a gap, whose record says enough with its id.
    /// </summary>
    internal sealed class AlarmFormat : IOutputFormat
    {
        public string MediaType => "application/octet-stream";

        public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
        {
            // The cores send alarms and decisions only.
        }

        public void Write(IBufferWriter<byte> destination, Alarm alarm) => alarm.Write(destination, isDescribed: true);

        public void Write(IBufferWriter<byte> destination, PastDecision decision) => destination.Write(decision.ToJson());

        public void Write(IBufferWriter<byte> destination, NodeFault fault)
        {
            // The cores send alarms and decisions only.
        }

        public void Write(IBufferWriter<byte> destination, OutputGap gap)
        {
            // The id of the record is enough.
        }
    }
}
