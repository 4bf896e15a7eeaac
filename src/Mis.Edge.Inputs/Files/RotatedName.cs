using System.Buffers;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The names that programs such as logrotate give to older contents of a file.</summary>
internal static class RotatedName
{
    private static readonly SearchValues<char> Added = SearchValues.Create("0123456789.-_T");

    /// <summary>
    /// Returns whether a path can be an older version of a file, or the file itself: <c>app.log.1</c>, <c>app.log-20261223</c> and
    /// <c>app-20261223.log</c> are versions of <c>app.log</c>.
    /// </summary>
    public static bool IsOf(ReadOnlySpan<char> file, ReadOnlySpan<char> path)
    {
        if (path.SequenceEqual(file)) return true;
        var extension = Path.GetExtension(file);
        var stem = file[..^extension.Length];
        if (!path.StartsWith(stem, StringComparison.Ordinal)) return false;
        var added = path[stem.Length..];
        if (added.StartsWith(extension, StringComparison.Ordinal)) added = added[extension.Length..];
        else if (added.EndsWith(extension, StringComparison.Ordinal)) added = added[..^extension.Length];
        else return false;
        return added.Length > 1 && added[0] is ('.' or '-' or '_') && !added.ContainsAnyExcept(Added);
    }

    /// <summary>Returns whether a user can own an older version of a log. In a shared directory, anybody can make such a name.</summary>
    /// <param name="user">The number of the user.</param>
    /// <param name="owner">The owner of the log, if it is known.</param>
    /// <param name="otherOwner">The owner of the file that had its path before or after it, if it is known.</param>
    public static bool IsOwner(uint user, uint? owner, uint? otherOwner) => user == 0 || user == owner || user == otherOwner;
}
