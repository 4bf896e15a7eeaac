using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Outputs.Destinations.S3;

/// <summary>A record in an entry of the spool.</summary>
/// <param name="Length">Its length with the line feed.</param>
/// <param name="Ids">The IDs of the events and alarms that it is or quotes.</param>
internal readonly record struct SpooledRecord(int Length, string[] Ids);

/// <summary>The file <c>NAME.s3.ids</c>, by which an erasure finds events in a spool of any format.</summary>
/// <remarks>
/// A line has the ID of an entry, and <c>LENGTH=ID,ID</c> for each record. <c>+INDEX</c> is an event of the same batch as the one before.
/// Each line begins with its line feed, so that one which a crash has cut short spoils no other.
/// </remarks>
internal static class SpoolIds
{
    /// <summary>The end of the file's name.</summary>
    public const string Suffix = "s3.ids";

    /// <summary>Returns the line of a new entry.</summary>
    public static byte[] LineOf(in SpoolEntry entry)
    {
        var (line, batch) = (Begin(entry.Id), default(EventId?));
        foreach (var record in entry.Records)
        {
            line.Append(' ').Append(record.Bytes.Length + 1).Append('=');
            if (record.Id.Event is not { } id) line.AppendJoin(',', record.Quotes ?? []);
            else if (batch == id with { Index = 0 }) line.Append('+').Append(id.Index);
            else line.Append(id.ToString());
            batch = record.Id.Event is { } last ? last with { Index = 0 } : null;
        }

        return Encoding.UTF8.GetBytes(line.ToString());
    }

    /// <summary>Returns the line of an entry that has lost records.</summary>
    public static byte[] LineOf(UInt128 entry, IEnumerable<SpooledRecord> records)
    {
        var line = Begin(entry);
        foreach (var record in records) line.Append(' ').Append(record.Length).Append('=').AppendJoin(',', record.Ids);
        return Encoding.UTF8.GetBytes(line.ToString());
    }

    /// <summary>Returns the records of an entry; null if the file does not have them.</summary>
    /// <param name="lines">What <see cref="Read"/> returned.</param>
    /// <param name="entry">The entry.</param>
    public static List<SpooledRecord>? Find(ILookup<string, string> lines, SpoolEntry entry) => lines[TextOf(entry.Id)].Reverse()
        .Select(Parse).FirstOrDefault(records => records.Sum(record => (long)record.Length) == entry.Lines.Length);

    /// <summary>Reads the lines of the file, by entry.</summary>
    public static ILookup<string, string> Read(string path) =>
        (File.Exists(path) ? File.ReadLines(path) : []).ToLookup(line => line.Split(' ', 2)[0], StringComparer.Ordinal);

    private static string TextOf(UInt128 entry) => entry.ToString("x32", CultureInfo.InvariantCulture);

    private static StringBuilder Begin(UInt128 entry) => new StringBuilder("\n").Append(TextOf(entry));

    private static List<SpooledRecord> Parse(string line)
    {
        var records = new List<SpooledRecord>();
        foreach (var token in line.Split(' ').Skip(1))
        {
            if (token.Split('=', 2) is not [var number, var ids]) break;
            if (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var length)) break;
            if (ids is ['+', .. var index] && records is [.., { Ids: [var last] }]) ids = last[..(last.LastIndexOf('/') + 1)] + index;
            records.Add(new(length, ids.Split(',', StringSplitOptions.RemoveEmptyEntries)));
        }

        return records;
    }
}
