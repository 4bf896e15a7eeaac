using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>A file whose unread lines may be lost.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Change">What happened to it.</param>
/// <param name="End">How far it was read.</param>
internal sealed record FileLoss(string Path, string Change, FilePosition End);

/// <summary>Reports the losses of an input, unless a new compressed file turns out to have the lines.</summary>
/// <param name="input">The name of the input.</param>
/// <param name="context">The input.</param>
internal sealed partial class FileLosses(string input, InputContext context)
{
    /// <summary>Gets those that wait until the compressed files of their logs are scanned.</summary>
    public List<FileLoss> Pending { get; } = [];

    /// <summary>Reports a loss, or defers it if one of the paths in its directory can be a compressed copy.</summary>
    public void Add(FileLoss loss, IEnumerable<string> neighbours)
    {
        if (Pending.Count < FilesOptions.FilesLimit && neighbours.Any(path => CanBeCopy(path, loss))) Pending.Add(loss);
        else Report(loss);
    }

    /// <summary>Forgets the losses whose text a compressed file continues. Any copy of a log continues an empty text.</summary>
    /// <param name="archive">Its path.</param>
    /// <param name="fitting">The positions that fit its text.</param>
    public void Cancel(string archive, IReadOnlyList<FilePosition> fitting) =>
        Pending.RemoveAll(loss => loss.End.Offset == 0 ? ArchiveNames.LogOf(archive) == loss.Path : fitting.Contains(loss.End));

    /// <summary>Reports the losses for which no compressed file is left to scan, and returns whether there were any.</summary>
    public bool ReportDue(IEnumerable<FollowedFile> files)
    {
        if (Pending.Count == 0) return false;
        var unread = files.Where(file => !file.IsAtEnd || file is { IsUnfinished: true, Missing: null })
            .Where(file => file.Position == FilePosition.Start).ToList();
        var due = Pending.Where(loss => !unread.Exists(file => CanBeCopy(file.Path, loss))).ToList();
        due.ForEach(Report);
        return Pending.RemoveAll(due.ToHashSet().Contains) > 0;
    }

    private static bool CanBeCopy(string path, FileLoss loss) =>
        ArchiveNames.HasExtension(path) && path.StartsWith(ArchiveNames.StemOf(loss.Path), StringComparison.Ordinal);

    private void Report(FileLoss loss)
    {
        context.Gaps.Add(InputGap.OfFile(loss.Path, $"it {loss.Change} after being read up to byte {loss.End.Offset}"));
        LogLoss(context.Logger, input, loss.Path, loss.Change, loss.End.Offset);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: {File} {Change}. Data written after byte {Offset} may be lost")]
    private static partial void LogLoss(ILogger logger, string input, string file, string change, long offset);
}
