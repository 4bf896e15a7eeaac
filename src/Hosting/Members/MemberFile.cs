using Massif.Configuration;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting.Members;

/// <summary>The <c>members.yaml</c> of a node. While it is invalid, the last valid list stays in force.</summary>
/// <param name="path">The file.</param>
/// <param name="logger">Gets its errors.</param>
internal sealed partial class MemberFile(string path, ILogger logger)
{
    private (DateTime Written, long Length)? _read;

    /// <summary>Gets the list; null if the file does not exist or has never been valid.</summary>
    public MemberList? List { get; private set; }

    /// <summary>Gets the first error in the file; null if there is none.</summary>
    public string? Error { get; private set; }

    /// <summary>Reads the file if it has changed or was invalid. Returns whether the list may have changed.</summary>
    public bool Reload()
    {
        var file = new FileInfo(path);
        var stamp = file.Exists ? (file.LastWriteTimeUtc, file.Length) : default;
        if (stamp == _read && Error is null) return false; // Correcting its permissions does not change the stamp.
        _read = stamp;
        var errors = new ConfigErrors();
        var list = file.Exists ? MemberList.Load(path, errors) : null;
        var first = errors.None ? null : errors.Items[0].ToString();
        if (first != Error)
            foreach (var error in errors.Items) LogError(logger, error.ToString());
        Error = first;
        if (errors.None) List = list;
        return errors.None;
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{Error}; the list of members is unchanged")]
    private static partial void LogError(ILogger logger, string error);
}
