using System.Text.RegularExpressions;

namespace Massif.Storage;

/// <summary>Tells the files of a <see cref="FileDisk"/> from those that others keep beside them.</summary>
internal static partial class OwnFiles
{
    /// <summary>
    /// Returns whether it is the name of a log file (<see cref="LogFileFormat.FileName"/>), or of a file that says something by being
    /// there, such as <c>pair_shared_bulk_0000000000000001</c>.
    /// </summary>
    public static bool Contains(string name) => Names().IsMatch(name);

    [GeneratedRegex(@"\A[a-z0-9_]+(-[0-9a-f]{16}\.log|_[0-9a-f]{16})\z")]
    private static partial Regex Names();
}
