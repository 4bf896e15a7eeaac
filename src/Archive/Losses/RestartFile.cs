using System.Globalization;

namespace Massif.Archive;

/// <summary>The file of an archive that names the epoch of the last restart of the domain for which it was rewound.</summary>
internal static class RestartFile
{
    private const string Name = "restarted";

    /// <summary>Returns the epoch; 0 if there is none. A crash can leave the file empty.</summary>
    public static uint Read(string directory)
    {
        var path = Path.Combine(directory, Name);
        if (!File.Exists(path)) return 0;
        return uint.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var epoch) ? epoch : 0;
    }

    public static void Write(string directory, uint epoch) =>
        File.WriteAllText(Path.Combine(directory, Name), epoch.ToString(CultureInfo.InvariantCulture));
}
