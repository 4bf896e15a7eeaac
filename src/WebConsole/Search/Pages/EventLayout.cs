using Massif.Client;
using Massif.Client.Queries;
using Massif.Events;

namespace Massif.WebConsole.Search.Pages;

/// <summary>The columns and the order of a table of events: the URL parameters <c>columns</c> and <c>sort</c>.</summary>
/// <param name="Columns">The fields that follow the time.</param>
/// <param name="SortField">A field, or <see cref="Time"/>.</param>
/// <param name="IsDescending">Whether the highest value comes first.</param>
public sealed record EventLayout(IReadOnlyList<string> Columns, string SortField, bool IsDescending)
{
    /// <summary>The name of the first column, which has the time that the range applies to.</summary>
    public const string Time = "time";

    /// <summary>The field with the time at which an event happened.</summary>
    public const string Timestamp = "@timestamp";

    private const int MaxColumns = 20;
    private static readonly string[] DefaultColumns = ["host.name", "source.ip", "message"];

    /// <summary>Gets whether the events are in the order of the archive, which can be paged.</summary>
    public bool IsByTime => SortField == Time;

    /// <summary>Gets the value of the parameter <c>sort</c>.</summary>
    public string Sort => IsDescending ? $"-{SortField}" : SortField;

    /// <summary>Gets why the parameters are invalid; null if they are valid.</summary>
    public string? Error
    {
        get
        {
            if (Columns.Count > MaxColumns) return $"A table can have at most {MaxColumns} columns.";
            if (Columns.FirstOrDefault(name => !IsField(name)) is { } unknown) return $"There is no column '{unknown}'.{Suggest(unknown)}";
            return CanSort(SortField) ? null : $"Events cannot be sorted by '{SortField}'.{(IsField(SortField) ? "" : Suggest(SortField))}";
        }
    }

    /// <summary>Reads the URL parameters. Check <see cref="Error"/> before using the result.</summary>
    public static EventLayout Read(string? columns, string? sort)
    {
        var names = (columns ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        sort = string.IsNullOrEmpty(sort) ? $"-{Time}" : sort;
        return new(names is [] ? DefaultColumns : [.. names.Except([Time])], sort.TrimStart('-'), sort[0] == '-');
    }

    /// <summary>Returns columns that begin with a time, and if it is wanted, the domain after it.</summary>
    public static string[] WithDomain(string[] columns, bool isWanted) =>
        isWanted && !columns.Contains(DomainField.Name) ? [columns[0], DomainField.Name, .. columns[1..]] : columns;

    /// <summary>Returns whether a name can be a column.</summary>
    public static bool IsField(string name) => name is "event.id" or "tags" || HasOneValue(name);

    /// <summary>Returns whether events can be sorted by a column.</summary>
    public static bool CanSort(string name) => name == Time || HasOneValue(name);

    /// <summary>Returns whether the cores can count and sort the values of a field.</summary>
    public static bool HasOneValue(string name) => FieldNames.TryParse(name, out var known)
        ? FieldNames.KindOf(known) is not (FieldKind.Set or FieldKind.Attributes) && FieldNames.NameOf(known) == name
        : EventFields.IsLabel(name);

    /// <summary>Returns the parameter <c>columns</c> with a field removed, or added before the message.</summary>
    public string Toggle(string name)
    {
        var columns = Columns.ToList();
        if (!columns.Remove(name)) columns.Insert(columns is [.., "message"] ? columns.Count - 1 : columns.Count, name);
        return columns is [] ? Time : string.Join(',', columns);
    }

    /// <summary>Returns the parameter <c>columns</c> with a column moved one place to the left.</summary>
    public string MoveLeft(string name)
    {
        var columns = Columns.ToList();
        if (columns.IndexOf(name) is > 0 and var index) columns.Reverse(index - 1, 2);
        return string.Join(',', columns);
    }

    /// <summary>Returns a request for events in this order.</summary>
    public SearchRequest Order(SearchRequest request) => request with { SortBy = IsByTime ? null : SortField, NewestFirst = IsDescending };

    private static string Suggest(string name) =>
        FieldSuggestions.Closest(name) is { } meant ? $" Did you mean {FieldNames.NameOf(meant)}?" : "";
}
