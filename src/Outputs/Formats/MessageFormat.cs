using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>The message of an event without its own header, to stand behind a new one.</summary>
/// <remarks>Line ends are replaced as in <see cref="RawFormat"/>.</remarks>
internal sealed class MessageFormat : IOutputFormat
{
    /// <inheritdoc />
    public string MediaType => "text/plain";

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id) =>
        RawFormat.WriteLine(destination, view.Text(EventField.Message));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm) => Write(destination, Descriptions.TextOf(alarm));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision) =>
        Write(destination, $"{Descriptions.TextOf(decision)}, by {decision.Operator}");

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault) => Write(destination, Descriptions.TextOf(fault));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap) => Write(destination, Descriptions.TextOf(gap));

    private static void Write(IBufferWriter<byte> destination, string text) =>
        destination.Write(Encoding.UTF8.GetBytes(EventText.Printable(text)));
}
