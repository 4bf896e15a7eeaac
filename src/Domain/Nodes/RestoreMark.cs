using System.Globalization;

namespace Massif.Domain;

/// <summary>The file beside <c>node.yaml</c> that says that a node was restored from a backup, and so has forgotten its past.</summary>
/// <remarks>
/// Restored cores must not found an empty domain in epoch 1, and a restored edge must not number new events as its lost disk did.
/// </remarks>
public static class RestoreMark
{
    /// <summary>The name of the file.</summary>
    public const string FileName = "restored";

    /// <summary>Returns the highest incarnation of the restored spools, which is 0 without any; null if there is no mark.</summary>
    public static ulong? Read(string nodeFile)
    {
        var path = PathOf(nodeFile);
        if (!File.Exists(path)) return null;
        return ulong.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var incarnation) ? incarnation : 0;
    }

    /// <summary>Returns the path of the mark.</summary>
    public static string PathOf(string nodeFile) => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(nodeFile))!, FileName);
}
