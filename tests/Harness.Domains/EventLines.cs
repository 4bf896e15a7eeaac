using System.Text;
using Massif.Events;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Tests.Support;

/// <summary>Reads events from the files of nodes.</summary>
internal static class EventLines
{
    private const byte SpooledBatch = 1, MarkedBatch = 6;

    /// <summary>Returns the raw lines of a batch.</summary>
    public static List<string> Of(ReadOnlySpan<byte> payload)
    {
        Assert.True(BatchReader.TryOpen(payload, out var reader, out var reason), reason);
        var lines = new List<string>(reader.Count);
        foreach (var view in reader) lines.Add(Encoding.UTF8.GetString(view.Raw));
        return lines;
    }

    /// <summary>Passes on each batch in an edge's spool, unpacked, as a restart would read it.</summary>
    public static void ReadSpool(IDisk disk, Action<ReadOnlyMemory<byte>> take)
    {
        var names = disk.Files
            .Where(file => file.StartsWith("spool_", StringComparison.Ordinal))
            .Select(file => file[..file.LastIndexOf('-')])
            .Distinct();
        foreach (var name in names)
        {
            RecordLog.Open(disk, name).Scan((address, kind, body) =>
            {
                var start = 0;
                if (kind == MarkedBatch) Assert.True(BatchMarks.TryRead(body, out _, out start));
                else if (kind != SpooledBatch) return;
                Assert.True(InitialMessage.TryRead(body[start..], out var message));
                take(new PackedBatch(message.Payload.ToArray(), message.Header.UnpackedLength).Unpack().Bytes);
            });
        }
    }

    /// <summary>Returns the lines in a copy of the spool of a killed edge.</summary>
    public static List<string> InSpool(string directory, string marker)
    {
        var copy = Directory.CreateTempSubdirectory("massif-spool-").FullName;
        try
        {
            DirectoryCopy.Make(directory, copy);
            using var disk = FileDisk.Open(copy, new() { Durability = Durability.Process }, _ => { });
            var lines = new List<string>();
            ReadSpool(disk, payload => lines.AddRange(Of(payload.Span).Where(line => line.Contains(marker, StringComparison.Ordinal))));
            return lines;
        }
        finally
        {
            Directory.Delete(copy, recursive: true);
        }
    }
}

/// <summary>Copies data directories, as a backup does.</summary>
internal static class DirectoryCopy
{
    public static void Make(string from, string to)
    {
        Directory.CreateDirectory(to);
        foreach (var file in Directory.GetFiles(from).Where(file => !Path.GetFileName(file).StartsWith('.')))
        {
            try
            {
                File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
            }
            catch (FileNotFoundException)
            {
                // An edge that runs or starts deletes files that it does not need any more.
            }
        }
    }
}
