using Massif.Client;

namespace Massif.WebConsole.Sources.Pages;

/// <summary>A field by which events are grouped into sources.</summary>
/// <param name="Word">Its name in URLs.</param>
/// <param name="Title">Its name in headings.</param>
/// <param name="Field">The field in events.</param>
/// <param name="ReportField">The field with the same value in an edge's reports about sources.</param>
public sealed record SourceGroup(string Word, string Title, string Field, string ReportField)
{
    /// <summary>Gets the group of machines.</summary>
    public static SourceGroup Host { get; } = new("host", "Host", "host.name", "host.name");

    /// <summary>Gets the group of programs.</summary>
    public static SourceGroup Application { get; } = new("application", "Application", "process.name", "labels.application");

    /// <summary>Gets the group of the files that edges and agents read.</summary>
    public static SourceGroup File { get; } = new("file", "File", "labels.file", "labels.origin");

    /// <summary>Gets all groups, the default first.</summary>
    public static IReadOnlyList<SourceGroup> All { get; } =
        [Host, Application, File, new("type", "Type", "event.dataset", "labels.source_dataset")];

    /// <summary>Gets the condition for the events in which the field names a source.</summary>
    public string HasName => this == File ? $"({SourceEvents.FromFile})" : $"exists {Field}";

    /// <summary>Gets the key by which <see cref="SourceTotals"/> are grouped.</summary>
    public string Key => this == File ? SourceTotals.File : Field;

    /// <summary>Returns the condition for the events of a source. The empty name stands for events without the field.</summary>
    public string Condition(string name) => name switch
    {
        "" => $"not {HasName}",
        _ when this == File => $"{SearchLink.Equal(Field, name)} and {HasName}",
        _ => SearchLink.Equal(Field, name),
    };

    /// <summary>Returns the source that a report is about; null if it is about a whole listener.</summary>
    public string? NameIn(SourceNotice notice) => notice.NamesSource ? (this == File ? notice.File : notice[ReportField]) ?? "" : null;

    /// <summary>Returns a source's name for display.</summary>
    public string Show(string name) => name is "" ? $"(no {Word})" : Text.Safe(name);
}
