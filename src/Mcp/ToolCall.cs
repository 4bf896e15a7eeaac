using System.Globalization;
using System.Text.Json;
using Massif.Admin;
using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Mcp;

/// <summary>The arguments of one call. Its methods throw <see cref="OperationException"/> for an invalid one.</summary>
internal sealed class ToolCall
{
    /// <summary>The default and the most rows of an answer. More would not fit its size limit anyway.</summary>
    public const int RowsDefault = 50, RowsMax = 1_000;

    private readonly OrderedDictionary<string, string> _arguments = [];

    /// <summary>Reads the arguments. An unknown one is an error, because ignoring it would answer another question.</summary>
    public ToolCall(ReadTool tool, IEnumerable<KeyValuePair<string, JsonElement>> arguments)
    {
        Tool = tool.Name;
        var names = string.Join(", ", tool.Parameters.Select(one => one.Name));
        foreach (var (name, value) in arguments.Where(one => one.Value.ValueKind != JsonValueKind.Null))
        {
            var parameter = tool.Parameters.FirstOrDefault(one => one.Name == name)
                ?? throw Failure.Invalid($"Unknown argument '{name}'. The arguments are: {names}.");
            var text = TextOf(parameter, value);
            if (text.Length == 0 && !parameter.IsRequired) continue; // Some assistants fill in every argument.
            if (parameter.Choices is { } choices && !choices.Contains(text))
                throw Failure.Invalid($"{name}: must be one of {string.Join(", ", choices)}.");
            _arguments[name] = text;
        }

        if (tool.Parameters.FirstOrDefault(one => one.IsRequired && this[one.Name] is null) is { } missing)
            throw Failure.Invalid($"The argument '{missing.Name}' is required.");
    }

    public string Tool { get; }

    public IReadOnlyDictionary<string, string> Arguments => _arguments;

    /// <summary>Gets an argument; null if it was not given.</summary>
    public string? this[string name] => _arguments.GetValueOrDefault(name);

    /// <summary>Returns those of a server's domains that the call names; null if it names none.</summary>
    public IReadOnlyList<string>? ReadDomains(IReadOnlyList<string> all)
    {
        try
        {
            return (this[Parameter.Domains.Name] ?? this[Parameter.Domain.Name]) is { } text ? DomainChoice.Parse(text, all) : null;
        }
        catch (FormatException invalid)
        {
            throw Failure.Invalid($"{Parameter.Domains.Name}: {invalid.Message}");
        }
    }

    public bool IsSet(string name) =>
        bool.TryParse(this[name] ?? "false", out var isSet) ? isSet : throw Failure.Invalid($"{name}: must be true or false.");

    /// <summary>Returns how many rows to return, and says in the answer if more were requested.</summary>
    public int ReadLimit(ToolAnswer answer)
    {
        if (this[Parameter.Limit.Name] is not { } text) return RowsDefault;
        if (!double.TryParse(text, CultureInfo.InvariantCulture, out var rows) || !(rows >= 1))
            throw Failure.Invalid("limit: must be a number, at least 1.");
        if (rows > RowsMax) answer.Say(Invariant($"The limit was cut to {RowsMax} rows, the most that an answer can have."));
        return (int)Math.Min(rows, RowsMax);
    }

    public (DateTimeOffset? Since, DateTimeOffset? Until) ReadRange(DateTimeOffset now, TimeZoneInfo? zone = null)
    {
        var (since, until) = (Time(Parameter.Since.Name), Time(Parameter.Until.Name));
        return since >= until ? throw Failure.Invalid("since: must be before until.") : (since, until);

        DateTimeOffset? Time(string name) => this[name] is { } text
            ? UserTime.Parse(text, now, zone) ?? throw Failure.Invalid($"{name}: '{text}' is not a time. Examples: {UserTime.Examples}.")
            : null;
    }

    private static string TextOf(Parameter parameter, JsonElement value)
    {
        if (value.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
            throw Failure.Invalid($"{parameter.Name}: must be a single value.");
        try
        {
            var text = value.ValueKind == JsonValueKind.String ? value.GetString()! : value.GetRawText();
            return text.Length <= parameter.LengthMax
                ? text
                : throw Failure.Invalid(Invariant($"{parameter.Name}: is longer than {parameter.LengthMax:N0} characters."));
        }
        catch (InvalidOperationException)
        {
            throw Failure.Invalid($"{parameter.Name}: is not valid Unicode.");
        }
    }
}
