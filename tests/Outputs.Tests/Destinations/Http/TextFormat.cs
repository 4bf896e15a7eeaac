using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Tests.Destinations.Http;

/// <summary>A format that is not JSON: the message, and a byte that is not UTF-8, as a source can send it.</summary>
internal sealed class TextFormat : IOutputFormat
{
    public string MediaType => "text/plain";

    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        destination.Write("<13>"u8);
        destination.Write(view.Text(EventField.Message));
        destination.Write<byte>([0xff]);
    }

    public void Write(IBufferWriter<byte> destination, Alarm alarm) => destination.Write("alarm"u8);

    public void Write(IBufferWriter<byte> destination, PastDecision decision) => destination.Write("change"u8);

    public void Write(IBufferWriter<byte> destination, NodeFault fault) => destination.Write("fault"u8);

    public void Write(IBufferWriter<byte> destination, OutputGap gap) => destination.Write("gap"u8);
}
