using Massif.Configuration;
using Massif.Get.Ossim;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>Reads a plug-in of OSSIM's agent as a parser (docs/detect/ossim.md).</summary>
public static class PluginFile
{
    /// <summary>Reads a file. If it is no plug-in, returns null, and <paramref name="errors"/> has the reason.</summary>
    public static ParserOfFile? Load(string path, ConfigErrors errors)
    {
        try
        {
            if (new FileInfo(path) is { Length: <= YamlDocument.FileBytesMax }) return Parse(path, File.ReadAllText(path), errors);
            errors.Add(path, 0, "", "is too large for a plugin", $"at most {YamlDocument.FileBytesMax} bytes");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.Add(path, 0, "", $"cannot be read: {e.Message}");
        }

        return null;
    }

    /// <summary>Reads a text.</summary>
    /// <param name="path">The path of its file, which gives the name of the parser.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistake.</param>
    public static ParserOfFile? Parse(string path, string text, ConfigErrors errors)
    {
        if (OssimPlugin.Read(Path.GetFileNameWithoutExtension(path), text, out var error) is not { } plugin)
        {
            errors.Add(path, error!.Line, "", error.Reason);
            return null;
        }

        return new(path, new(plugin, plugin.Version) { Name = plugin.Name, IsFromFile = true }, [])
        {
            Dataset = plugin.Name,
            Fields = [.. plugin.Fields],
            Text = text,
        };
    }
}
