using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>The values of a collector's form, from options and from questions at a terminal.</summary>
internal sealed class CollectorAnswers
{
    private const int SecretLengthMax = 64 * 1024;

    private readonly List<string> _lines = [];
    private readonly List<(string Key, string Text)> _secrets = [];

    /// <summary>Takes the options, and asks for what is missing.</summary>
    /// <param name="fields">The fields.</param>
    /// <param name="given">The values of the options, by key.</param>
    /// <param name="ask">Returns the answer to a question, which is hidden if it is a secret; null without a terminal.</param>
    public CollectorAnswers(
        IReadOnlyList<CollectorField> fields, IReadOnlyDictionary<string, string[]> given, Func<string, bool, string>? ask)
    {
        var missing = fields.Where(one => !one.IsOptional && !given.ContainsKey(one.Key) && !given.ContainsKey(one.Unless ?? "")).ToList();
        if (ask is null && missing.Count > 0)
            throw Failure.Invalid($"Specify {string.Join(" and ", missing.Select(field => $"{field.Option} {field.ValueName}"))}.");
        foreach (var field in fields)
        {
            if (given.TryGetValue(field.Key, out var values)) Add(field, values);
            else if (missing.Contains(field)) Ask(field, ask!);
        }
    }

    /// <summary>Gets the secrets, each with the key that names its file.</summary>
    public IReadOnlyList<(string Key, string Text)> Secrets => _secrets;

    /// <summary>Asks a user at the terminal.</summary>
    public static string AskAtTerminal(ParseResult parse, string question, bool isSecret)
    {
        if (isSecret) return new CommandTerminal(parse).AskSecret(question);
        parse.InvocationConfiguration.Error.Write($"{question}: ");
        return Console.ReadLine() ?? "";
    }

    /// <summary>Returns the keys with their values, given where each secret is.</summary>
    public IEnumerable<string> Lines(Func<string, string> fileOfKey) =>
        _lines.Concat(_secrets.Select(secret => $"{secret.Key}: {YamlText.Quoted(fileOfKey(secret.Key))}"));

    private static string ReadSecret(CollectorField field, string path)
    {
        try
        {
            using var reader = new StreamReader(path == "-" ? Console.OpenStandardInput() : File.OpenRead(path));
            var buffer = new char[SecretLengthMax + 1];
            var length = reader.ReadBlock(buffer);
            return length <= SecretLengthMax ? new(buffer, 0, length) : throw Failure.Invalid($"{field.Option}: the file is too large.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The path is not shown, because it may be the secret itself.
            var cause = failure is UnauthorizedAccessException ? "cannot be read" : "does not exist";
            throw Failure.Invalid($"{field.Option}: the file {cause}. The option takes the path of a file, or - for standard input.");
        }
    }

    private void Ask(CollectorField field, Func<string, bool, string> ask)
    {
        var isSecret = field.Kind == CollectorFieldKind.Secret;
        var answer = ask(field.Description, isSecret).Trim();
        if (answer.Length == 0) throw Failure.Invalid($"No value for {field.Option}. Nothing was changed.");
        if (isSecret) AddSecret(field, answer);
        else Add(field, field.Kind == CollectorFieldKind.List ? answer.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries) : [answer]);
    }

    private void Add(CollectorField field, string[] values)
    {
        if (field.Kind is CollectorFieldKind.Secret or CollectorFieldKind.SecretFile)
        {
            AddSecret(field, ReadSecret(field, values[0]));
            return;
        }

        var value = field.Kind switch
        {
            CollectorFieldKind.List => $"[{string.Join(", ", values.Select(YamlText.Quoted))}]",
            CollectorFieldKind.Plain => YamlText.Value(values[0]),
            CollectorFieldKind.Path when values[0].Length > 0 => YamlText.Quoted(Path.GetFullPath(values[0])),
            _ => YamlText.Quoted(values[0]),
        };
        _lines.Add($"{field.Key}: {value}");
    }

    private void AddSecret(CollectorField field, string text) =>
        _secrets.Add(
            (field.Key, text.Trim() is { Length: > 0 } secret ? secret : throw Failure.Invalid($"{field.Option}: the file is empty.")));
}
