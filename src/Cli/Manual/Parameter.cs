using System.CommandLine;
using System.CommandLine.Completions;
using System.Globalization;

namespace Massif.Cli;

/// <summary>An option or positional argument, as help, references, and completion present it.</summary>
/// <param name="Names">The names of an option, shortest first; empty for an argument.</param>
/// <param name="Placeholder">The name of its value, such as FILE; empty for a flag.</param>
/// <param name="Choices">The values that it accepts; empty if they cannot be listed.</param>
/// <param name="Text">The description, including choices and default.</param>
/// <param name="IsRequired">Whether it must be given.</param>
/// <param name="IsList">Whether it consumes several consecutive words.</param>
internal sealed record Parameter(
    IReadOnlyList<string> Names, string Placeholder, IReadOnlyList<string> Choices, string Text, bool IsRequired, bool IsList)
{
    private const int MostChoicesShown = 20;

    /// <summary>Gets the heading, such as <c>-c, --config FILE</c>.</summary>
    public string Label => $"{string.Join(", ", Names)} {Placeholder}".Trim();

    /// <summary>Describes an option.</summary>
    public static Parameter Of(Option option)
    {
        string[] names = [.. option.Aliases.Prepend(option.Name).Where(name => name is ['-', not '?', ..]).OrderBy(name => name.Length)];
        if (option.Arity.MinimumNumberOfValues == 0) return new(names, "", [], option.Description ?? "", false, false);
        var choices = ChoicesOf(option, option.ValueType);
        var text = Describe(option, choices, option.HasDefaultValue ? option.GetDefaultValue : null);
        var placeholder = option.HelpName ?? option.Name.TrimStart('-').Split('-')[^1].ToUpperInvariant();
        if (option.Required) text += " Required.";
        return new(names, placeholder, choices, text, option.Required, option.AllowMultipleArgumentsPerToken);
    }

    /// <summary>Describes a positional argument.</summary>
    public static Parameter Of(Argument argument)
    {
        var choices = ChoicesOf(argument, argument.ValueType);
        var text = Describe(argument, choices, argument.HasDefaultValue ? argument.GetDefaultValue : null);
        var arity = argument.Arity;
        return new([], argument.HelpName ?? argument.Name, choices, text, arity.MinimumNumberOfValues > 0, arity.MaximumNumberOfValues > 1);
    }

    // The parser ignores the case of enumeration members.
    private static string[] ChoicesOf(Symbol symbol, Type type) =>
    [
        .. symbol.GetCompletions(CompletionContext.Empty)
            .Select(item => (Nullable.GetUnderlyingType(type) ?? type).IsEnum ? item.Label.ToLowerInvariant() : item.Label)
            .Distinct().Order(StringComparer.Ordinal),
    ];

    private static string Describe(Symbol symbol, string[] choices, Func<object?>? getDefault)
    {
        var text = symbol.Description ?? "";
        var words = text.Split([' ', ',', '.', ';', ':', '(', ')']);
        if (choices.Length <= MostChoicesShown && choices.Except(words).Any()) text += $" Values: {string.Join(", ", choices)}.";
        // A description that states its default wins, because the actual value may depend on the environment.
        return getDefault is null || text.Contains("Default:", StringComparison.Ordinal) ? text : $"{text} Default: {Show(getDefault())}.";
    }

    private static string? Show(object? value) => value switch
    {
        string[] list => string.Join(", ", list),
        TimeSpan { TotalHours: < 1 and > 0 } span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMinutes}m"),
        TimeSpan span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalHours}h"),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture),
    };
}
