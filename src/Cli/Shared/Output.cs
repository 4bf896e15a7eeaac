using System.CommandLine;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;
using Spectre.Console;

namespace Massif.Cli;

/// <summary>Prints answers of a domain. Text from replicas and sources is escaped before it reaches a terminal.</summary>
internal static class Output
{
    /// <summary>JSON options that keep nulls and do not escape printable text.</summary>
    public static readonly JsonSerializerOptions Relaxed = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly JsonSerializerOptions Readable = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>Prints on standard error the replicas that do not agree.</summary>
    public static void Notes(ParseResult parse, IEnumerable<ReplicaStatus> replicas)
    {
        foreach (var note in NotesOf(replicas)) parse.InvocationConfiguration.Error.WriteLine(note);
    }

    /// <summary>Returns a line for each replica that does not agree.</summary>
    public static IEnumerable<string> NotesOf(IEnumerable<ReplicaStatus> replicas) => replicas
        .Where(replica => replica.State != ReplicaState.Agrees)
        .Select(replica => $"{replica.Id}: {Word(replica.State)}: {Printable(replica.Note ?? "")}");

    /// <summary>Returns the name of a triage state, or "unknown" if the cores did not report it.</summary>
    public static string StateOf(AlarmWork work, AlarmState state) => work.WordOf(state);

    /// <summary>Returns the colour of a state or a severity; null if it needs no attention.</summary>
    public static Color? ColourOf(string word) => word switch
    {
        "agrees" or "ok" => Color.Green,
        "behind" or "medium" or "checking" => Color.Yellow,
        "differs" or "silent" or "lost" or "high" or "critical" => Color.Red,
        _ => null,
    };

    /// <summary>Returns the word for a state.</summary>
    public static string Word(ReplicaState state) => state.ToString().ToLowerInvariant();

    /// <summary>Returns what tables call a rule: its id, or its title if the id is a long number, as that of a Sigma rule.</summary>
    public static string RuleName(string id, string title) =>
        id.Length > 36 && Guid.TryParse(id.AsSpan(id.Length - 36), out _) ? Printable(title) : id;

    /// <summary>Returns a text in which control characters are escaped.</summary>
    public static string Printable(string text) => EventText.Printable(text);

    /// <summary>
    /// Returns JSON byte for byte as the replicas sent it, if a program reads it. On a terminal, characters that could disguise a
    /// line are replaced by equivalent escapes.
    /// </summary>
    public static string Json(ParseResult parse, string json) => IsTerminal(parse) ? Printable(json) : json;

    /// <summary>Prints a line that a program may read; see <see cref="Json"/>.</summary>
    public static void PrintRaw(ParseResult parse, string line) =>
        parse.InvocationConfiguration.Output.WriteLine(Json(parse, parse.CommandResult.Command.Name == "ls" ? WithId(line) : line));

    /// <summary>Prints each value in one line, as the API writes it.</summary>
    public static void PrintEach<T>(ParseResult parse, IEnumerable<T> values)
    {
        foreach (var value in values) PrintRaw(parse, ApiJson.Write(value));
    }

    /// <summary>Prints a value as JSON in one line. What is null is left out.</summary>
    public static void PrintJson<T>(ParseResult parse, T value) => PrintRaw(parse, JsonSerializer.Serialize(value, Readable));

    /// <summary>Returns whether the output goes to a terminal.</summary>
    public static bool IsTerminal(ParseResult parse) =>
        ReferenceEquals(parse.InvocationConfiguration.Output, Console.Out) && !Console.IsOutputRedirected;

    /// <summary>Returns whether the output goes to a terminal that shows colors, and whose user wants them (no-color.org).</summary>
    public static bool HasColors(ParseResult parse) => IsTerminal(parse)
        && Environment.GetEnvironmentVariable("NO_COLOR") is null or ""
        && Environment.GetEnvironmentVariable("TERM") is not (null or "" or "dumb");

    /// <summary>Repeats the identifier of a listed object as <c>id</c>, if it begins with one under another name.</summary>
    private static string WithId(string line) =>
        line.Split('"', 3) is ["{", "name" or "rule" or "topic" or "target", _] && JsonElement.Parse(line) is var row
        && !row.TryGetProperty("id", out _)
            ? $"{line[..^1]},\"id\":{row.EnumerateObject().First().Value.GetRawText()}}}"
            : line;
}
