using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Broker;
using Massif.Outputs.Destinations.S3;
using Massif.Outputs.Notifications;
using Massif.Storage;

namespace Massif.Outputs.Erasures;

/// <summary>Erases from the files with formatted records. They cannot be edited, so one that quotes an erased event is deleted.</summary>
/// <remarks>The methods return how many records they have deleted. The class is partial for the source generator.</remarks>
internal static partial class RecordFiles
{
    private const string OmittedReason = "omitted, because an erased record had the same reason";
    private const string Unknown = "?"; // In place of the IDs of a spooled record.

    /// <summary>Erases from a file of rejected or held records.</summary>
    public static int EraseFromRejected(string path, ErasedIds erased, DateTimeOffset now)
    {
        var (reasons, deleted, isDamaged) = (new HashSet<string>(), 0, false);
        foreach (var line in File.ReadLines(path))
        {
            if (RejectionLine.Read(line) is not var (record, reason))
            {
                isDamaged = true;
            }
            else if (IsErased(record, erased))
            {
                reasons.Add(reason); // A destination can quote one record in its response to a whole block.
                deleted++;
            }
        }

        if (deleted > 0 || isDamaged) AtomicFile.Write(path, CopyRest);
        return deleted;

        void CopyRest(FileStream file)
        {
            var changed = new ArrayBufferWriter<byte>();
            foreach (var line in File.ReadLines(path))
            {
                if (RejectionLine.Read(line) is not var (record, reason) || IsErased(record, erased)) continue;
                changed.ResetWrittenCount();
                if (reasons.Contains(reason)) RejectionLine.Write(changed, record, OmittedReason, now);
                else Encoding.UTF8.GetBytes(line + "\n", changed);
                file.Write(changed.WrittenSpan);
            }
        }
    }

    /// <summary>Erases from the spool of an S3 output.</summary>
    public static int EraseFromSpool(string path, string idsPath, ErasedIds erased)
    {
        var (lines, deleted) = (SpoolIds.Read(idsPath), 0);
        using var spool = new FileStream(path, FileMode.Open, FileAccess.Read);
        AtomicFile.Write(path, isPrivate: true, write: file =>
        {
            using var ids = new FileStream(idsPath, FileMode.Append); // Before the spool is replaced, it describes both versions.
            foreach (var entry in SpoolEntry.ReadAll(spool))
            {
                var (rest, kept, at) = (new ArrayBufferWriter<byte>(), new List<SpooledRecord>(), 0);
                foreach (var record in SpoolIds.Find(lines, entry) ?? Divide(entry))
                {
                    var bytes = entry.Lines.Span.Slice(at, record.Length);
                    at += record.Length;
                    if (record.Ids is [Unknown] ? MayQuote(bytes, erased) : record.Ids.Any(erased.Contains))
                    {
                        deleted++;
                        continue;
                    }

                    rest.Write(bytes);
                    kept.Add(record);
                }

                if (kept.Count == 0) continue;
                if (rest.WrittenCount < entry.Lines.Length) ids.Write(SpoolIds.LineOf(entry.Id, kept));
                (entry with { Lines = rest.WrittenMemory }).WriteTo(file);
            }

            var corruptEnd = new byte[spool.Length - spool.Position];
            spool.ReadExactly(corruptEnd);
            if (!MayQuote(corruptEnd, erased)) file.Write(corruptEnd);
            ids.Sync();
        });
        return deleted;
    }

    /// <summary>Deletes the copy of a corrupt spool, unless its records show that they are not erased.</summary>
    public static int EraseFromCorrupt(string path, ErasedIds erased)
    {
        if (!MayQuote(File.ReadAllBytes(path), erased)) return 0;
        File.Delete(path);
        return 1;
    }

    private static bool IsErased(in OutputRecord record, ErasedIds erased)
    {
        if (record.Id.Event is { } id) return erased.Contains(id);
        if (record.Quotes is { } quotes) return quotes.Any(erased.Contains);

        // An older release has stored it.
        var text = record.Id.ToString();
        if (text.Split('/') is ["alarm", var alarm, ..]) return erased.Contains(alarm) || MayQuote(record.Bytes.Span, erased);
        return text.StartsWith(ITransport.RemainderPrefix, StringComparison.Ordinal);
    }

    /// <summary>Returns whether a text has the ID of an erased event, or no ID that could show otherwise.</summary>
    private static bool MayQuote(ReadOnlySpan<byte> text, ErasedIds erased)
    {
        var ids = EventIds().Matches(Encoding.UTF8.GetString(text));
        return ids.Count == 0 || ids.Any(id => erased.Contains(id.Value));
    }

    /// <summary>Returns the lines of an entry whose IDs were not stored.</summary>
    private static List<SpooledRecord> Divide(SpoolEntry entry)
    {
        var records = new List<SpooledRecord>();
        foreach (var line in entry.Lines.Span[..^1].Split((byte)'\n')) records.Add(new(line.End.Value - line.Start.Value + 1, [Unknown]));
        return records;
    }

    [GeneratedRegex(@"(?<![\w.-])[\w.-]{1,40}/\d{1,20}/\d{1,20}/\d{1,4}")]
    private static partial Regex EventIds();
}
