using Massif.Configuration;
using Massif.Contracts;
using Massif.Outputs.Destinations.Files;
using Massif.Outputs.Destinations.Http;
using Massif.Outputs.Destinations.S3;
using Massif.Outputs.Destinations.Syslog;
using Massif.Outputs.Destinations.Webhook;
using Massif.Outputs.Formats.Templates;
using Massif.Reb.Protocol;

namespace Massif.Outputs;

/// <summary>Reads what only a gateway needs of the definition of an output: destination and format.</summary>
public static class OutputSettings
{
    /// <summary>Reads and checks the destinations and formats of all outputs; mistakes are added to the errors of their maps.</summary>
    public static void Check(OutputList outputs)
    {
        var files = new HashSet<(string Gateway, string Path)>();
        foreach (var output in outputs.Outputs)
        {
            if (Read(output)?.Options is not FileDestinationOptions file || files.Add((output.Gateway, file.Path))) continue;
            output.To.Error("path", "is already used by another output of this gateway");
        }
    }

    /// <summary>Returns whether this version knows the destination and the format.</summary>
    internal static bool Knows(OutputDefinition output) => Read(output) is not null;

    /// <summary>Returns the settings of a definition that it knows.</summary>
    internal static (DestinationOptions Options, IOutputFormat Format) Of(OutputDefinition output)
    {
        var settings = Read(output);
        Invariant.Holds(settings is not null);
        return settings!.Value;
    }

    private static (DestinationOptions Options, IOutputFormat Format)? Read(OutputDefinition output)
    {
        var name = output.To.Text("kind");
        var isNotification = output.Content == OutputContent.Incidents;
        var kinds = isNotification ? NotificationKinds.All : DestinationKinds.All;
        if (kinds.FirstOrDefault(one => one.Name == name) is not { } kind)
        {
            if (!isNotification && NotificationKinds.All.Any(one => one.Name == name))
                output.Map.Error("send", $"is \"{YamlMap.Word(output.Content)}\", but {name} only sends notifications", "incidents");
            else output.To.Error("kind", $"is \"{name}\"", string.Join(", ", NamesOf(isNotification ? [] : DestinationKinds.All)));
            return null;
        }

        var options = kind.Read(output.To);
        if (isNotification) output.Map.Refuse("format", "cannot be set: notifications have a fixed format");
        var formatName = output.Format ?? (output.To.Has(TemplateFormat.Name) && !isNotification
            ? TemplateFormat.Name
            : options.FormatDefault);
        var format = ReadFormat(output, formatName);
        output.To.End();
        if (format is null) return null;
        if (options is S3DestinationOptions s3) options = s3 with { Format = (formatName, EnvelopeFormat.IsJson(format)) };
        if (options is WebhookDestinationOptions webhook) options = webhook.For(format, output.To);
        if (options is SyslogDestinationOptions syslog) options = syslog.For(format);
        return (options, options.Wrap(format));
    }

    // A format's settings are under "to", whose keys the cores do not check. A new key beside "format" would need a feature level.
    private static IOutputFormat? ReadFormat(OutputDefinition output, string name)
    {
        if (name != TemplateFormat.Name)
        {
            output.To.Refuse(TemplateFormat.Name, "requires format: template");
            output.To.Refuse(TemplateFormat.EscapeKey, "requires format: template");
        }

        if (FormatKinds.All.FirstOrDefault(one => one.Name == name) is { } kind) return kind.Read(output.To);
        output.Map.Error("format", $"is \"{name}\"", string.Join(", ", FormatKinds.All.Select(one => one.Name)));
        return null;
    }

    /// <summary>Returns the names of some kinds, and of those for people: who has not chosen what to send may mean either.</summary>
    private static IEnumerable<string> NamesOf(IEnumerable<DestinationKind> kinds) =>
        kinds.Concat(NotificationKinds.All).Select(kind => kind.Name).Distinct();
}
