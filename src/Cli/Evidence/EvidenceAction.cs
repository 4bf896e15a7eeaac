using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The options and the error handling that the evidence commands share.</summary>
internal static class EvidenceAction
{
    private const string Json = "--json";

    // The API's resolver rejects anonymous types.
    private static readonly JsonSerializerOptions Options = new(ApiJson.Options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    /// <summary>Adds <c>--domain</c>, <c>--json</c>, and an action that runs with the store of a domain.</summary>
    public static Command Bind(Command command, Func<ParseResult, EvidenceOperations, CancellationToken, Task<int>> run)
    {
        command.Add(JsonOption());
        return SessionCommand.Bind(command, (parse, session, cancel) => GuardAsync(parse, () =>
            EvidenceOperations.WhyUnavailable(session) is { } reason
                ? throw new EvidenceException(reason)
                : Report.StepAsync(parse, () => run(parse, new(session), cancel), IsJson(parse))));
    }

    public static bool IsJson(ParseResult parse) => parse.GetValue<bool>(Json);

    /// <summary>Runs an action, and turns an expected error into a message and exit code 1.</summary>
    public static async Task<int> GuardAsync(ParseResult parse, Func<Task<int>> run, string prefix = "")
    {
        try
        {
            return await run();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or InvalidDataException or FormatException)
        {
            foreach (var line in error.Message.Split('\n')) Say(parse, prefix + line);
            return ExitCodes.Failed;
        }
    }

    public static Option<bool> JsonOption() => new(Json) { Description = "Print one JSON object per result." };

    public static Option<string> DirectoryOption(string name, string description)
    {
        var option = new Option<string>(name) { Description = description, HelpName = "DIR", Required = true };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [{ Value: "" }]) result.AddError($"{name} is empty; expected a directory.");
        });
        return option;
    }

    /// <summary>Prints a result as JSON or as text.</summary>
    public static void Print<T>(ParseResult parse, T json, params IEnumerable<string> lines)
    {
        lines = IsJson(parse) ? [Output.Json(parse, JsonSerializer.Serialize(json, Options))] : lines.Select(Output.Printable);
        foreach (var line in lines) parse.InvocationConfiguration.Output.WriteLine(line);
    }

    public static void Say(ParseResult parse, string line) => parse.InvocationConfiguration.Error.WriteLine(Output.Printable(line));
}
