using System.Globalization;
using Massif.Configuration;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>The files of a directory with parsers, each with a text that changes with it.</summary>
/// <param name="Path">The directory.</param>
/// <param name="Stamps">The files in the order of their names.</param>
public sealed record ParserDirectory(string Path, IReadOnlyList<(string Path, string Stamp)> Stamps)
{
    /// <summary>How the names of OSSIM's plug-ins end.</summary>
    public const string PluginEnd = ".cfg";

    /// <summary>Looks at the directory. If that is impossible, returns null, and <paramref name="errors"/> has the reason.</summary>
    public static ParserDirectory? Look(string path, ConfigErrors errors)
    {
        try
        {
            var files = Directory.GetFiles(path, "*.yaml").Concat(Directory.GetFiles(path, "*" + PluginEnd))
                .Order(StringComparer.Ordinal);
            return new(path, [.. files.Select(file => (file, StampOf(new(file))))]);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.Add(path, 0, "", $"cannot be read: {e.Message}");
            return null;
        }
    }

    /// <summary>Returns whether nothing has changed since another look.</summary>
    public bool IsAs(ParserDirectory? other) => other is not null && Path == other.Path && Stamps.SequenceEqual(other.Stamps);

    // Kubernetes changes files by another target of a link.
    private static string StampOf(FileInfo file)
    {
        var target = file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? file;
        return string.Create(
            CultureInfo.InvariantCulture, $"{target.FullName} {(target.Exists ? target.Length : -1)} {target.LastWriteTimeUtc.Ticks}");
    }
}
