namespace Massif.WebConsole.Sources.Pages;

/// <summary>A field by which events are grouped into sources.</summary>
/// <param name="Word">Its name in URLs.</param>
/// <param name="Title">Its name in headings.</param>
/// <param name="Field">The field in events.</param>
/// <param name="ReportField">The field with the same value in an edge's reports about sources.</param>
public sealed record SourceGroup(string Word, string Title, string Field, string ReportField)
{
    /// <summary>Gets all groups, the default first.</summary>
    public static IReadOnlyList<SourceGroup> All { get; } =
    [
        new("host", "Host", "host.name", "host.name"),
        new("application", "Application", "process.name", "labels.application"),
        new("type", "Type", "event.dataset", "labels.source_dataset"),
    ];

    /// <summary>Returns the condition for the events of a source. The empty name stands for events without the field.</summary>
    public string Condition(string name) => name is "" ? $"not exists {Field}" : SearchLink.Equal(Field, name);

    /// <summary>Returns a source's name for display.</summary>
    public string Show(string name) => name is "" ? $"(no {Word})" : Text.Safe(name);
}
