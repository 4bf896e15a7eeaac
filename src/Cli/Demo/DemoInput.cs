namespace Massif.Cli;

/// <summary>The files whose lines are replayed. Each one exists and can be read more than once.</summary>
/// <param name="Files">The files, in order.</param>
/// <param name="Lines">How many lines they have.</param>
internal sealed record DemoInput(IReadOnlyList<string> Files, long Lines)
{
    /// <summary>The name under which standard input is replayed.</summary>
    public const string StandardInput = "-";

    private const string StandardInputFile = "/dev/stdin";

    /// <summary>Returns the mistakes in the given names; empty if there are none.</summary>
    public static IReadOnlyList<string> ErrorsIn(DemoRequest request)
    {
        if (request is { Live: true, History: > 0 }) return ["--history cannot be combined with --live, which ignores timestamps."];
        if (request.UsesSamples) return Samples.Find().Count > 0 ? [] : ["The samples are missing. Specify a log file with --input FILE."];
        return [.. request.Inputs.Select(ErrorIn).OfType<string>()];
    }

    /// <summary>Counts the lines. An input that can be read only once, such as a pipe, is copied to a file first.</summary>
    /// <param name="request">The request of the user.</param>
    /// <param name="directory">The directory for such copies.</param>
    /// <param name="cancel">Ends waiting for a pipe.</param>
    /// <returns>The input, or the mistake.</returns>
    public static async Task<(DemoInput? Input, string Error)> OpenAsync(DemoRequest request, string directory, CancellationToken cancel)
    {
        var files = new List<string>();
        try
        {
            foreach (var file in request.UsesSamples ? Samples.Find() : request.Inputs)
                files.Add(await SettleAsync(PathOf(file), Path.Combine(directory, $"input-{files.Count + 1}"), cancel));
            var lines = InputLines.Count(files);
            return lines > 0 ? (new(files, lines), "") : (null, $"--input: there is no line in {string.Join(", ", request.Inputs)}.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return (null, $"--input: {e.Message}");
        }
    }

    private static string? ErrorIn(string file)
    {
        if (file == StandardInput || File.Exists(file)) return null;
        if (Directory.Exists(file)) return $"--input: {file} is a directory; specify the files in it.";
        return file.StartsWith('-') ? $"--input: {file} is not a file or an option of massif demo." : $"--input: {file} does not exist.";
    }

    private static string PathOf(string file) => file == StandardInput ? StandardInputFile : file;

    // Opening a pipe blocks until another process opens it for writing. It runs as a task, so that Ctrl-C still works.
    private static Task<string> SettleAsync(string file, string copy, CancellationToken cancel) => Task.Run(
        () =>
        {
            using var source = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            if (source.CanSeek) return file;
            Console.Error.WriteLine($"Reading {(file == StandardInputFile ? "standard input" : file)} to its end first.");
            using var kept = new FileStream(copy, FileMode.CreateNew, FileAccess.Write);
            source.CopyTo(kept);
            return copy;
        },
        CancellationToken.None).WaitAsync(cancel);
}

/// <summary>The log lines that are delivered with Massif.</summary>
internal static class Samples
{
    /// <summary>Returns the files in the order of their names; empty if they are missing.</summary>
    public static IReadOnlyList<string> Find()
    {
        for (var place = new DirectoryInfo(AppContext.BaseDirectory); place is not null; place = place.Parent)
        {
            var directory = Path.Combine(place.FullName, "samples");
            if (!Directory.Exists(directory)) directory = Path.Combine(place.FullName, "share", "massif", "samples"); // In a package.
            if (!Directory.Exists(directory)) continue;
            var files = Directory.GetFiles(directory, "*.log").Order(StringComparer.Ordinal).ToList();
            if (files.Count > 0) return files;
        }

        return [];
    }
}
