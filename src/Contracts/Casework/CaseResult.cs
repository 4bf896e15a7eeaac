namespace Massif.Contracts;

/// <summary>What a search with stages returned when it was attached. Requires feature level 5.</summary>
/// <param name="Columns">The names of its columns.</param>
/// <param name="Rows">Its first rows. A missing value is empty.</param>
/// <param name="Events">The IDs of the newest events behind these rows.</param>
/// <param name="More">Whether it had further rows.</param>
public sealed record CaseResult(
    IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<string>> Rows, IReadOnlyList<string> Events, bool More = false)
{
    /// <summary>A limit. The length is that of all names and cells together.</summary>
    public const int MaxColumns = 50, MaxRows = 100, MaxEvents = 500, MaxLength = 32_000;

    /// <summary>Returns the names of the columns and all cells.</summary>
    public IEnumerable<string> Texts() => Columns.Concat(Rows.SelectMany(row => row));

    /// <summary>Returns one line for each row, such as <c>user.name=ann  count=3</c>.</summary>
    public IEnumerable<string> Lines() => Rows.Select(row => string.Join(
        "  ", Columns.Zip(row).Where(one => one.Second.Length > 0).Select(one => $"{one.First}={one.Second}")).ReplaceLineEndings(" "));

    internal bool IsValid() => this is { Columns.Count: <= MaxColumns, Rows.Count: <= MaxRows, Events.Count: <= MaxEvents }
        && Rows.All(row => row?.Count == Columns.Count) && Events.All(id => id?.Length <= 200)
        && Texts().All(text => text is not null) && Texts().Sum(text => text.Length) <= MaxLength;
}
