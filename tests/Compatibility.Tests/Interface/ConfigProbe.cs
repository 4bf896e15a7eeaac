using System.Text.RegularExpressions;
using Massif.Cli;
using Massif.Configuration;

namespace Massif.Compatibility.Tests.Interface;

/// <summary>Asks the program which keys it knows in one section of a configuration file. The recorder and the tests both use it.</summary>
internal static class ConfigProbe
{
    /// <summary>A key that no section has, to prove that the section reports unknown keys.</summary>
    private const string Probe = "zzprobe";

    /// <summary>Returns the keys that are reported as unknown; null if the template does not lead to a section with fixed keys.</summary>
    /// <param name="directory">A scratch directory.</param>
    /// <param name="file">The file's name.</param>
    /// <param name="template">Its YAML on one line, with <c>;</c> for line breaks and <c>@</c> where the keys go.</param>
    /// <param name="keys">The keys to try.</param>
    public static async Task<string[]?> UnknownKeysAsync(string directory, string file, string template, IEnumerable<string> keys)
    {
        var entries = string.Join(template.EndsWith('@') ? "\n" : ", ", keys.Append(Probe).Select(key => $"{key}: 1"));
        var text = template.Replace("; ", "\n", StringComparison.Ordinal).Replace("@", entries, StringComparison.Ordinal);
        var errors = await CheckAsync(Path.Combine(directory, file), text + "\n");
        if (Regex.Match(errors, $@"{Probe}: (unknown [a-z]+)", RegexOptions.IgnoreCase) is not { Success: true } probe) return null;
        return [.. Regex.Matches(errors, $@"(\w+): {probe.Groups[1]}").Select(match => match.Groups[1].Value).Except([Probe])];
    }

    private static async Task<string> CheckAsync(string path, string text)
    {
        if (Path.GetFileName(path) == "outputs.yaml")
        {
            var errors = new ConfigErrors();
            OutputConfig.Validate(path, text, errors);
            return string.Join('\n', errors.Items);
        }

        using var output = new StringWriter();
        await File.WriteAllTextAsync(path, text);
        await CommandLine.RunAsync(["check-config", path], output, output);
        File.Delete(path); // A policy file reads the assets.yaml beside it.
        return output.ToString();
    }
}
