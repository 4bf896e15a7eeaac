using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>Where the tokens of senders stand: in the configuration, or in a file with one token in each line.</summary>
/// <param name="Token">The token; null if they are in a file.</param>
/// <param name="File">The path of the file; null if the token is in the configuration.</param>
public sealed record TokenSource(string? Token, string? File)
{
    private const int BytesMax = 64 * 1024;

    /// <summary>Reads <c>KEY</c> or <c>KEY_file</c>, and checks the file. Null if there is neither.</summary>
    public static TokenSource? Read(YamlMap entry, string key = "token")
    {
        var token = entry.Value(key, text => text.Length == 0 ? null : text, "a text", required: false);
        var file = entry.Value($"{key}_file", text => text.Length == 0 ? null : PathOf(entry, text), "a file", required: false);
        if (token is not null && file is not null) entry.Error($"{key}_file", $"cannot be used together with {key}");
        if (token is null && file is null) return null;
        var source = new TokenSource(token, file);
        try
        {
            source.Load();
        }
        catch (IOException failure)
        {
            entry.Error($"{key}_file", failure.Message);
        }

        return source;
    }

    /// <summary>Returns all tokens.</summary>
    /// <exception cref="IOException">The file cannot be read, or has no token.</exception>
    internal string[] Load()
    {
        if (File is null) return [Token!];
        try
        {
            var text = new FileInfo(File).Length > BytesMax ? "" : System.IO.File.ReadAllText(File);
            var tokens = text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
            return tokens.Length > 0 ? tokens : throw new IOException($"{File} is empty or too large for a token file");
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException($"{File} cannot be read: {failure.Message}", failure);
        }
    }

    private static string PathOf(YamlMap entry, string text) =>
        Path.GetFullPath(text, Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/");
}
