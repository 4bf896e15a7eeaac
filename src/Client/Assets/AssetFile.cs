using Massif.Analysis;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Client;

/// <summary>The local <c>assets.yaml</c> beside <c>domain.yaml</c>, which applies until the domain has agreed assets.</summary>
public static class AssetFile
{
    /// <summary>The name of the file.</summary>
    public const string Name = "assets.yaml";

    /// <summary>Reads the file in a directory, if it exists. Returns null after adding errors.</summary>
    public static Assets? LoadIn(string directory, ConfigErrors errors)
    {
        var file = Path.Combine(directory, Name);
        return File.Exists(file) ? Load(file, errors) : Assets.None;
    }

    /// <summary>Reads a file. Returns null after adding errors.</summary>
    public static Assets? Load(string file, ConfigErrors errors) =>
        YamlDocument.ReadText(file, errors) is { } text ? AssetReader.Parse(file, text, errors) : null;
}
