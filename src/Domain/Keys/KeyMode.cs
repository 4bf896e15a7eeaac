using System.Globalization;

namespace Massif.Domain;

/// <summary>Decides whether the permissions of a key file expose it to other users.</summary>
public static class KeyMode
{
    /// <summary>The environment variable with the ID of a group that has no other user, such as the <c>fsGroup</c> of a pod.</summary>
    public const string GroupVariable = "MASSIF_KEY_GROUP";

    private const UnixFileMode Group = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.GroupExecute;
    private const UnixFileMode Others = UnixFileMode.OtherRead | UnixFileMode.OtherWrite | UnixFileMode.OtherExecute;

    /// <summary>Returns the error, to follow the name of the file; null if the file is private or missing.</summary>
    public static string? Check(string file)
    {
        if (OperatingSystem.IsWindows() || !File.Exists(file)) return null;
        var mode = File.GetUnixFileMode(file);
        var isOwnGroup = OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable(GroupVariable) is { } group
            && group == UnixEntry.Of(file).Group.ToString(CultureInfo.InvariantCulture);
        return (mode & (isOwnGroup ? Others : Group | Others)) == 0
            ? null
            : $"can be read by other users (mode {Convert.ToString((int)mode, 8)}); run: chmod 600 {file}";
    }
}
