using System.Globalization;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Massif.Cli;

/// <summary>
/// The log of a node, one line per entry: time (UTC), level, node, message, and the same information for programs as <c>event=NAME
/// key=value ...</c>. Values with spaces are quoted, and control characters are escaped.
/// </summary>
internal sealed partial class NodeLog : ConsoleFormatter
{
    private const string Format = "massif";
    private const string MethodPrefix = "Log";

    public NodeLog()
        : base(Format)
    {
    }

    /// <summary>Creates the log of one node; disposing it writes all waiting entries.</summary>
    public static ILoggerFactory Create(LogLevel least) => LoggerFactory.Create(builder => builder
        .SetMinimumLevel(least)
        .AddConsole(console => console.FormatterName = Format)
        .Services.AddSingleton<ConsoleFormatter>(new NodeLog()));

    /// <inheritdoc cref="Create(LogLevel)" />
    public static ILoggerFactory Create(LogThreshold least) => Create(least switch
    {
        LogThreshold.Debug => LogLevel.Debug,
        LogThreshold.Information => LogLevel.Information,
        LogThreshold.Warning => LogLevel.Warning,
        _ => LogLevel.Error,
    });

    /// <summary>Creates the logger of a node, and logs the versions.</summary>
    public static ILogger Start(ILoggerFactory logging, string id)
    {
        var logger = logging.CreateLogger(id);
        LogVersion(logger, ProgramVersion.Text, Environment.Version);
        return logger;
    }

    /// <inheritdoc />
    public override void Write<TState>(in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var line = new StringBuilder(256);
        line.Append(
            CultureInfo.InvariantCulture,
            $"{DateTime.UtcNow:yyyy-MM-dd'T'HH:mm:ss.fff'Z'} {Word(logEntry.LogLevel)} {logEntry.Category}: ");
        line.Append(EventText.Printable(logEntry.Formatter(logEntry.State, logEntry.Exception)));
        if (logEntry.EventId.Name is { } name)
            line.Append(" event=")
                .Append(Snake(name.StartsWith(MethodPrefix, StringComparison.Ordinal) ? name[MethodPrefix.Length..] : name));
        if (logEntry.State is IEnumerable<KeyValuePair<string, object?>> values)
        {
            foreach (var (key, value) in values)
            {
                if (key == "{OriginalFormat}") continue;
                line.Append(' ').Append(Snake(key)).Append('=').Append(Quoted(Convert.ToString(value, CultureInfo.InvariantCulture) ?? ""));
            }
        }

        textWriter.WriteLine(line);
        if (logEntry.Exception is { } exception)
        {
            foreach (var part in exception.ToString().Split('\n')) textWriter.WriteLine("    " + EventText.Printable(part.TrimEnd('\r')));
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Massif {Version} on .NET {Runtime}")]
    private static partial void LogVersion(ILogger logger, string version, Version runtime);

    private static string Word(LogLevel level) => level switch
    {
        LogLevel.Trace or LogLevel.Debug => "debug",
        LogLevel.Information => "info ",
        LogLevel.Warning => "warn ",
        LogLevel.Error => "error",
        _ => "fatal",
    };

    private static string Quoted(string value)
    {
        value = EventText.Printable(value);
        return value.Length > 0 && !value.AsSpan().ContainsAny(" \"=")
            ? value
            : $"\"{value.Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
    }

    private static string Snake(string name)
    {
        var snake = new StringBuilder(name.Length + 4);
        foreach (var letter in name)
        {
            if (char.IsAsciiLetterUpper(letter) && snake.Length > 0) snake.Append('_');
            snake.Append(char.ToLowerInvariant(letter));
        }

        return snake.ToString();
    }
}
