using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>Turns the failure of an import, which has a line for each cause, into errors with file and line.</summary>
internal static partial class ImportErrors
{
    public static T? Catch<T>(string file, ConfigErrors errors, Func<T> import)
        where T : class
    {
        try
        {
            return import();
        }
        catch (Exception failure) when (failure is FormatException or IOException or UnauthorizedAccessException)
        {
            foreach (var cause in failure.Message.Split('\n').Select(line => Cause().Match(line).Groups))
            {
                var line = cause["line"].Success ? int.Parse(cause["line"].ValueSpan, CultureInfo.InvariantCulture) : 0;
                errors.Add(file, line, "", cause["text"].Value);
            }

            return null;
        }
    }

    [GeneratedRegex(@"\A\s*(line (?<line>[0-9]{1,9}): )?(?<text>.*)")]
    private static partial Regex Cause();
}
