using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Cli;

/// <summary>The lines of files, one file after another, as <see cref="LineReader"/> returns them.</summary>
internal static class InputLines
{
    /// <summary>Longest accepted line, in bytes. A longer one is not a log line, and the edge cuts much earlier.</summary>
    public const int LineBytesMax = 16 * 1024 * 1024;

    /// <summary>Returns the lines. Each is valid until the next one is read.</summary>
    /// <exception cref="InvalidDataException">A line is longer than <see cref="LineBytesMax"/>.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static IEnumerable<ReadOnlyMemory<byte>> Read(IEnumerable<string> files)
    {
        foreach (var file in files)
        {
            foreach (var line in ReadFile(file)) yield return line;
        }
    }

    /// <summary>Counts the lines that <see cref="Read"/> returns.</summary>
    public static long Count(IEnumerable<string> files)
    {
        var count = 0L;
        foreach (var _ in Read(files)) count++;
        return count;
    }

    private static IEnumerable<ReadOnlyMemory<byte>> ReadFile(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
        using var lines = new LineReader(stream, LineBytesMax, file);
        while (lines.TryRead(out var line))
        {
            if (line.Length > LineBytesMax) throw new InvalidDataException($"{file} has a line of more than {LineBytesMax} bytes.");
            yield return line;
        }
    }
}
