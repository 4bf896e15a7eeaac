using System.Globalization;
using System.Text;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Where an entry is in the journal.</summary>
/// <param name="Sequence">The ID of its sequence.</param>
/// <param name="Boot">The ID of its boot.</param>
/// <param name="Number">Its number in the sequence.</param>
/// <param name="Identity">Its times and hash, which distinguish it from another entry with that number.</param>
internal readonly record struct JournalPlace(string Sequence, string Boot, long Number, string Identity);

/// <summary>How far the journal was read.</summary>
/// <param name="Cursor">The cursor of the last entry that was read; empty if there was none yet.</param>
/// <param name="Filter">Which entries were read, because with another selection that entry may be left out.</param>
internal sealed record JournalPosition(string Cursor, string Filter)
{
    private static readonly string[] Lasting = ["b", "m", "t", "x"];

    /// <summary>Reads a saved position.</summary>
    /// <param name="bytes">The contents of the file.</param>
    /// <param name="path">Its path, for the message.</param>
    /// <exception cref="IOException">The file is damaged.</exception>
    public static JournalPosition Read(byte[] bytes, string path) =>
        Encoding.UTF8.GetString(bytes).Split('\n') is [var cursor, var filter, ""] ? new(cursor, filter)
            : throw new IOException($"{path} is corrupt. Delete it to reread the journal from the beginning.");

    /// <summary>Returns the contents of the file.</summary>
    public byte[] Write() => Encoding.UTF8.GetBytes($"{Cursor}\n{Filter}\n");

    /// <summary>Returns the place of the entry; null if the cursor lacks one.</summary>
    public JournalPlace? Place()
    {
        var parts = Parts(Cursor);
        return parts.TryGetValue("s", out var sequence) && parts.TryGetValue("b", out var boot) && Number(parts) is { } number
            ? new(sequence, boot, number, string.Join(';', Lasting.Select(parts.GetValueOrDefault)))
            : null;
    }

    /// <summary>
    /// Returns whether two cursors are those of one entry. Its place in the sequence changes when the journal is moved from memory to the
    /// disk. Its boot, times and hash remain.
    /// </summary>
    public static bool IsSame(string first, string second)
    {
        var (one, other) = (Parts(first), Parts(second));
        return first == second || Lasting.All(part => one.GetValueOrDefault(part) is { } value && value == other.GetValueOrDefault(part));
    }

    /// <summary>
    /// Returns how many entries were between two cursors. A cursor has the id of a sequence in <c>s</c> and the number in it, in
    /// hexadecimal, in <c>i</c>. If they are from different sequences the number is unknown, and the result is null.
    /// </summary>
    public static long? Between(string first, string second)
    {
        var (from, to) = (Parts(first), Parts(second));
        if (from.GetValueOrDefault("s") != to.GetValueOrDefault("s")) return null;
        return Number(to) is { } next && Number(from) is { } last && next > last ? next - last - 1 : null;
    }

    private static Dictionary<string, string> Parts(string cursor) => cursor.Split(';')
        .Select(part => part.Split('=', 2))
        .Where(part => part.Length == 2)
        .DistinctBy(part => part[0])
        .ToDictionary(part => part[0], part => part[1], StringComparer.Ordinal);

    private static long? Number(Dictionary<string, string> parts) =>
        long.TryParse(parts.GetValueOrDefault("i"), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
