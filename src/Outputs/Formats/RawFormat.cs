using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>The line as it was received. It has no id, because tools that read such lines would take it for a part of them.</summary>
/// <remarks>
/// Only LF, CR and NUL are replaced, by <c>\n</c>, <c>\r</c> and <c>\0</c>, because they end a record in files and on connections. All
/// other bytes stay, also those that are not UTF-8. An event without a line, and whatever is no event, is one readable line. Behind a
/// syslog header it is <see cref="MessageFormat"/>, so that no message has two headers.
/// </remarks>
internal sealed class RawFormat : IOutputFormat
{
    private static readonly SearchValues<byte> RecordEnds = SearchValues.Create("\n\r\0"u8);

    /// <inheritdoc />
    public string MediaType => "text/plain";

    /// <summary>Writes bytes of a source, in which nothing ends the record.</summary>
    public static void WriteLine(IBufferWriter<byte> destination, ReadOnlySpan<byte> line)
    {
        for (var at = line.IndexOfAny(RecordEnds); at >= 0; at = line.IndexOfAny(RecordEnds))
        {
            destination.Write(line[..at]);
            destination.Write(line[at] switch { (byte)'\n' => @"\n"u8, (byte)'\r' => @"\r"u8, _ => @"\0"u8 });
            line = line[(at + 1)..];
        }

        destination.Write(line);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id)
    {
        if (view.Raw.IsEmpty) destination.Write(Encoding.UTF8.GetBytes(EventText.Line(view)));
        else WriteLine(destination, view.Raw);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm) =>
        Write(destination, alarm.Last, "alarm", Descriptions.TextOf(alarm));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision)
    {
        var text = $"{Descriptions.TextOf(decision)}, by {decision.Operator}";
        Write(destination, Descriptions.TimeOf(decision), "change", text);
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault) =>
        Write(destination, fault.Time, "fault", Descriptions.TextOf(fault));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap) =>
        Write(destination, gap.Time, "gap", Descriptions.TextOf(gap));

    // A syslog receiver reads this as time, host, program and message.
    private static void Write(IBufferWriter<byte> destination, long time, string kind, string text) =>
        destination.Write(Encoding.UTF8.GetBytes($"{Rfc3339.ToString(time)} massif {kind}: {EventText.Printable(text)}"));
}
