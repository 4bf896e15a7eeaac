using Massif.Outputs.Formats;
using Massif.Outputs.Formats.Idmef;
using Massif.Outputs.Formats.Templates;

namespace Massif.Outputs;

/// <summary>The forms of output. To add one, add a file or folder in <c>Formats</c> and a line here.</summary>
public static class FormatKinds
{
    /// <summary>Gets all forms.</summary>
    public static IReadOnlyList<FormatKind> All { get; } =
    [
        new("ecs", static _ => new EcsFormat()),
        new("ocsf", static _ => new OcsfFormat()),
        new("cef", static _ => new CefFormat()),
        new("leef", static _ => new LeefFormat()),
        new("otel", static _ => new OtelFormat()),
        new(IdmefXmlFormat.Name, IdmefXmlFormat.Read),
        new(IdmefJsonFormat.Name, static _ => new IdmefJsonFormat()),
        new("raw", static _ => new RawFormat()),
        new(TemplateFormat.Name, TemplateFormat.Read),
    ];

    /// <summary>Returns whether a format is a version of IDMEF, which is meant for alarms and requires feature level 2.</summary>
    public static bool IsIdmef(string? name) => name is IdmefXmlFormat.Name or IdmefJsonFormat.Name;
}
