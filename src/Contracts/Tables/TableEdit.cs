using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision that removes a lookup table, or carries a part of its next content. The last part replaces the table.</summary>
/// <param name="Name">The table.</param>
/// <param name="Replaces">The revision that the table must have; empty if it must not exist.</param>
/// <param name="Part">The part. Absent to remove the table.</param>
public sealed record TableEdit(string Name, string Replaces, TablePart? Part = null)
{
    /// <summary>The codes of its changes in the history.</summary>
    public const string Added = "table.added", Updated = "table.updated", Removed = "table.removed", Uploaded = "table.uploaded";

    /// <summary>With base64 and signatures, a part of this size is below the limit of a decision.</summary>
    private const int PartBytes = 360 * 1024;

    /// <summary>Gets how proposals and the history show it.</summary>
    public static DecisionWording Wording { get; } = new(DecisionKind.Tables, (text, errors) => Parse(text, errors)?.Preview(), Render);

    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static TableEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<TableEdit>(text, errors);
        if (edit is null) errors.Add(DecisionKind.Tables, 0, "", "expected a JSON object with name, replaces and part");
        return edit;
    }

    /// <summary>Returns the decisions that give a table a content. They continue an upload of the same content.</summary>
    public static List<TableEdit> Plan(TablesResponse tables, string name, string revision, ReadOnlySpan<byte> content)
    {
        var replaces = tables.Find(name)?.Revision ?? "";
        var sent = tables.Uploads.FirstOrDefault(upload => upload.Name == name && upload.Revision == revision)?.Bytes ?? 0;
        var edits = new List<TableEdit>();
        for (var offset = sent < content.Length ? sent : 0; offset < content.Length; offset += PartBytes)
        {
            var end = Math.Min(offset + PartBytes, content.Length);
            edits.Add(new(name, replaces, new(revision, offset, content[offset..end].ToArray(), More: end < content.Length)));
        }

        return edits;
    }

    /// <summary>Returns the text of the decision.</summary>
    public string ToText() => ApiJson.Write(this);

    private static string? Render(Change change) => change.Code switch
    {
        Added => $"table {change["name"]} added (rows: {change["rows"]})",
        Updated => $"table {change["name"]} replaced (rows: {change["rows"]})",
        Removed => $"table {change["name"]} removed",
        Uploaded => $"table {change["name"]}: {change["bytes"]} bytes of its next content uploaded",
        _ => null,
    };

    // An approver compares the revision with that of the file, which "table set --dry-run" prints.
    private string[] Preview() => Part switch
    {
        null => [$"table {Name} removed"],
        { More: true } => [$"table {Name}: a part of the revision {Part.Revision} uploaded"],
        _ => [$"table {Name} set to the revision {Part.Revision}"],
    };
}

/// <summary>A part of a table's content.</summary>
/// <param name="Revision">The hash of the whole content.</param>
/// <param name="Offset">The number of bytes before this part. At 0, an upload begins.</param>
/// <param name="Content">The bytes.</param>
/// <param name="More">Whether further parts follow.</param>
public sealed record TablePart(string Revision, int Offset, byte[] Content, bool More);
