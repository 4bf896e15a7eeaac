using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Archive.Sql;

/// <summary>The type of a column.</summary>
internal enum ColumnType : byte
{
    /// <summary>BIGINT.</summary>
    Number,

    /// <summary>TIMESTAMP_NS.</summary>
    Time,

    /// <summary>VARCHAR.</summary>
    Text,
}

/// <summary>One column of the table <c>events</c>.</summary>
/// <param name="Name">Its name in SQL.</param>
/// <param name="Type">Its type.</param>
/// <param name="Field">The field of the event; null for what says which event it is.</param>
internal sealed record EventColumn(string Name, ColumnType Type, EventField? Field = null)
{
    public const string Id = "event_id";
    public const string Time = "time";
    public const string Edge = "edge";
    public const string Position = "position";

    /// <summary>Gets all columns in the order of the table.</summary>
    /// <remarks>
    /// A field has its ECS name with underscores instead of dots, so that SQL needs no quotes. <c>time</c> is on the search's clock.
    /// </remarks>
    public static ImmutableArray<EventColumn> All { get; } =
    [
        new(Time, ColumnType.Time),
        new(Id, ColumnType.Text),
        .. FieldNames.All.Select(field => new EventColumn(NameOf(field), TypeOf(field), field)),
        new(Edge, ColumnType.Text),
        new(Position, ColumnType.Number),
    ];

    /// <summary>Gets the type as SQL writes it.</summary>
    public string SqlType => Type switch
    {
        ColumnType.Number => "BIGINT",
        ColumnType.Time => "TIMESTAMP_NS",
        _ => "VARCHAR",
    };

    /// <summary>Returns the name of a field in SQL: <c>source.ip</c> is <c>source_ip</c>, <c>@timestamp</c> is <c>timestamp</c>.</summary>
    private static string NameOf(EventField field) => FieldNames.NameOf(field).TrimStart('@').Replace('.', '_');

    private static ColumnType TypeOf(EventField field) => FieldNames.KindOf(field) switch
    {
        FieldKind.Number => ColumnType.Number,
        FieldKind.Time => ColumnType.Time,
        _ => ColumnType.Text,
    };
}
