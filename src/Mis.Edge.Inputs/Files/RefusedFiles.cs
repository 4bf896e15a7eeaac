using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The paths that an input finds and does not read. Each is reported and counted once while it is there.</summary>
/// <param name="input">The name of the input.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class RefusedFiles(string input, ILogger logger)
{
    private const int PathsMax = 1_000;

    private readonly Dictionary<int, bool> _isSeen = []; // By the hash of the path, because a path can be long.
    private bool _isFull;
    private long _denied;
    private long _links, _guarded;
    private long _names;
    private long _owners;
    private long _surplus;

    /// <summary>Gets how often a path was closed to this user. As for a file that cannot be opened, each attempt counts.</summary>
    public long Denied => Interlocked.Read(ref _denied);

    /// <summary>Gets the counters.</summary>
    public IEnumerable<InputCounter> Counters =>
    [
        Counter(ref _links, "foreign_link"),
        Counter(ref _names, "name_not_utf8"),
        Counter(ref _owners, "foreign_owner"),
        Counter(ref _surplus, "too_many_files"),
        Counter(ref _guarded, "not_allowed"),
    ];

    /// <summary>Notes a path with a link that is not followed.</summary>
    public void AddLink(string path, RefusedLinkException refusal) =>
        Add(path, refusal.Message, ref refusal.IsGuarded ? ref _guarded : ref _links);

    /// <summary>Notes a path that is not UTF-8.</summary>
    public void AddName(string path) => Add(path, "its name is not UTF-8", ref _names);

    /// <summary>Notes a path that looks like a rotated log and belongs to another user.</summary>
    public void AddOwner(string path, uint owner) =>
        Add(path, $"it is named like a rotated file, but its owner, user {owner}, does not own the log", ref _owners);

    /// <summary>Notes a path for which the input has no place.</summary>
    public void AddSurplus(string path) => Add(path, "the input has too many files. Add inputs or exclude some files", ref _surplus);

    /// <summary>Notes a directory that this user may not list, or a path in one that it may not enter.</summary>
    public void AddDenied(string path)
    {
        Interlocked.Increment(ref _denied);
        if (IsNew(path)) LogDenied(logger, input, path.ReplaceLineEndings(" "));
    }

    /// <summary>Reports a pattern that finds nothing, because it may be mistyped.</summary>
    public void TellNoMatch(string pattern) => LogNoMatch(logger, input, pattern);

    /// <summary>Reports a compressed file that was there when the input had kept nothing by which to recognize a copy.</summary>
    public void TellPossibleCopy(string path) => LogRefused(
        logger, input, path.ReplaceLineEndings(" "), "it may be a copy of lines that were read before the upgrade. Import it if it is not");

    /// <summary>Forgets the paths that were not noted since the last call.</summary>
    public void ForgetOld()
    {
        foreach (var (path, isSeen) in _isSeen.ToArray())
        {
            if (isSeen) _isSeen[path] = false;
            else _isSeen.Remove(path);
        }
    }

    private static InputCounter Counter(ref long count, string reason) =>
        new("massif_listener_files_refused_total", Interlocked.Read(ref count), reason);

    private void Add(string path, string reason, ref long count)
    {
        if (!IsNew(path)) return;
        LogRefused(logger, input, path.ReplaceLineEndings(" "), reason);
        Interlocked.Increment(ref count);
    }

    /// <summary>Remembers a path, and returns whether it is to be reported now.</summary>
    private bool IsNew(string path)
    {
        var hash = path.GetHashCode(StringComparison.Ordinal);
        var isNew = !_isSeen.ContainsKey(hash);
        if (isNew && _isSeen.Count == PathsMax)
        {
            if (!_isFull) LogFull(logger, input, PathsMax);
            _isFull = true;
            return false;
        }

        _isSeen[hash] = true;
        return isNew;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: cannot read {Path}: Permission denied")]
    private static partial void LogDenied(ILogger logger, string input, string path);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: no file matches {Pattern}. Matching files will be read when they appear")]
    private static partial void LogNoMatch(ILogger logger, string input, string pattern);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: skipping {File}: {Reason}")]
    private static partial void LogRefused(ILogger logger, string input, string file, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: over {Limit} files skipped; further ones are not logged or counted")]
    private static partial void LogFull(ILogger logger, string input, int limit);
}
