using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Outputs.Formats.Templates;

/// <summary>A format that the definition of an output describes with a template.</summary>
internal sealed class TemplateFormat : IOutputFormat
{
    /// <summary>The value of <c>format</c>, and the key of the template.</summary>
    public const string Name = "template";

    /// <summary>The key of the escaping.</summary>
    public const string EscapeKey = "escape";

    private const string Json = "application/json";

    private readonly TemplateNode[] _nodes;

    /// <summary>Parses a template.</summary>
    /// <exception cref="FormatException">It is invalid.</exception>
    public TemplateFormat(string template, TemplateEscaping escaping)
    {
        _nodes = TemplateParser.Parse(template, escaping);
        MediaType = escaping == TemplateEscaping.Json ? Json : "text/plain";
        if (MediaType == Json) CheckJson();
    }

    /// <inheritdoc />
    public string MediaType { get; }

    /// <summary>Reads the settings; null if they have errors, which are reported in the map.</summary>
    public static TemplateFormat? Read(YamlMap map)
    {
        var names = string.Join(", ", TemplateEscaping.All.Select(one => one.Name));
        var escaping = map.Value(EscapeKey, TemplateEscaping.Find, names, required: false);
        var template = map.Text(Name);
        if (template.Length == 0 || (escaping is null && map.Has(EscapeKey))) return null;
        try
        {
            return new(template, escaping ?? TemplateEscaping.Text);
        }
        catch (FormatException error)
        {
            map.Error(Name, error.Message);
            return null;
        }
    }

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, in EventView view, EventId id) => Write(destination, _nodes, view, id, null);

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, Alarm alarm) => Write(destination, RecordFields.Of(alarm));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, PastDecision decision) => Write(destination, RecordFields.Of(decision));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, NodeFault fault) => Write(destination, RecordFields.Of(fault));

    /// <inheritdoc />
    public void Write(IBufferWriter<byte> destination, OutputGap gap) => Write(destination, RecordFields.Of(gap));

    private void Write(IBufferWriter<byte> to, Dictionary<string, object> fields) => Write(to, _nodes, default, default, fields);

    // The record is the event if there are no fields.
    private static void Write(
        IBufferWriter<byte> to, TemplateNode[] nodes, in EventView view, EventId id, Dictionary<string, object>? fields)
    {
        Span<byte> buffer = stackalloc byte[TemplateValue.BufferBytes];
        foreach (var node in nodes)
        {
            switch (node)
            {
                case LiteralNode literal:
                    to.Write(literal.Bytes);
                    break;
                case ValueNode(var field, var escaping):
                    escaping.Write(to, fields is null ? field.Read(view, id, buffer) : field.Read(fields, buffer));
                    break;
                case SectionNode section:
                    var value = fields is null ? section.Field.Read(view, id, buffer) : section.Field.Read(fields, buffer);
                    var holds = value.IsPresent && (section.Expected is null || value.Text.SequenceEqual(section.Expected));
                    Write(to, holds ? section.Then : section.Else, view, id, fields);
                    break;
            }
        }
    }

    /// <summary>Checks that the result is JSON for a gap, which every output can get, and when all or no conditions hold.</summary>
    private void CheckJson()
    {
        foreach (var nodes in (TemplateNode[][])[_nodes, [.. Branches(_nodes, holds: true)], [.. Branches(_nodes, holds: false)]])
        {
            var sample = new ArrayBufferWriter<byte>();
            Write(sample, nodes, default, default, RecordFields.Of(new OutputGap(1, 1, 0)));
            try
            {
                JsonDocument.Parse(sample.WrittenMemory).Dispose();
            }
            catch (JsonException error)
            {
                throw new FormatException($"can produce invalid JSON, such as {EventText.Printable(sample.WrittenSpan)}", error);
            }
        }
    }

    private static IEnumerable<TemplateNode> Branches(TemplateNode[] nodes, bool holds) =>
        nodes.SelectMany(node => node is SectionNode section ? Branches(holds ? section.Then : section.Else, holds) : [node]);
}
