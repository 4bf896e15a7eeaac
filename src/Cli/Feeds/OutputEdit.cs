using System.Globalization;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Changes the text that defines the outputs of a domain.</summary>
internal static class OutputEdit
{
    /// <summary>Returns the text with one more output.</summary>
    public static string Add(OutputList present, IReadOnlyList<(string Key, string Value)> settings, string kind, IEnumerable<string> to)
    {
        var text = new StringBuilder(Of(present, present.Outputs.Select(output => YamlText.Of(output.Map, 4))));
        text.Append("  - ").AppendJoin("\n    ", settings.Select(one => $"{one.Key}: {YamlText.Value(one.Value)}"));
        text.Append(CultureInfo.InvariantCulture, $"\n    to:\n      kind: {YamlText.Value(kind)}\n");
        foreach (var setting in to)
        {
            var at = setting.IndexOf('=', StringComparison.Ordinal);
            text.Append(CultureInfo.InvariantCulture, $"      {setting[..at]}: {YamlText.Value(setting[(at + 1)..])}\n");
        }

        return text.ToString();
    }

    /// <summary>Returns the text without an output.</summary>
    public static string Remove(OutputList present, OutputDefinition gone) =>
        Of(present, present.Outputs.Where(output => output.Name != gone.Name).Select(output => YamlText.Of(output.Map, 4)));

    /// <summary>
    /// Returns a mistake in the text that <see cref="Add"/> made, as the user sees it: with the option, because the text has no file.
    /// </summary>
    public static string InOptions(ConfigError error)
    {
        var key = error.Key[(error.Key.IndexOf('.', StringComparison.Ordinal) + 1)..]; // Without "outputs[3]".
        var option = key.StartsWith("to.", StringComparison.Ordinal) ? $"--to {key[3..]}" : key == "name" ? "NAME" : $"--{key}";
        return (error with { File = option, Line = 0, Key = "" }).Explain();
    }

    private static string Of(OutputList present, IEnumerable<string> outputs) => present.Next(outputs);
}
