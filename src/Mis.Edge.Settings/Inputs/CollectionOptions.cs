using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a collection: a program that runs when a command names it, and whose output becomes events.</summary>
/// <param name="Name">The name that commands use. It is unique among the inputs.</param>
/// <param name="Run">The full path of the program.</param>
/// <param name="Sha256">The SHA-256 of the file in lower-case hex. Any other file is not run.</param>
public sealed record CollectionOptions(string Name, string Run, string Sha256) : InputOptions(Name)
{
    private const int ArgumentsMax = 64;

    /// <summary>Gets the arguments. No command can change them.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>Gets how long one run may take.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets the program name of the events, which selects their parsers.</summary>
    public string App { get; init; } = Name;

    /// <inheritdoc />
    public override bool IsOccasional => true;

    /// <summary>Reads an entry of <c>collections</c>.</summary>
    public static CollectionOptions Read(string name, YamlMap entry)
    {
        var (run, hash) = ProgramOptions.ReadProgram(entry);
        var arguments = entry.List("arguments", 0, ArgumentsMax);
        foreach (var item in arguments.Where(item => item is not YamlScalar)) entry.Error(item, $"is {item.Kind}", "a string");
        return new(name, run, hash)
        {
            Arguments = [.. arguments.OfType<YamlScalar>().Select(item => item.Text)],
            Timeout = entry.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(5), TimeSpan.FromSeconds(30), isLocal: true),
            App = entry.Text("app", name),
        };
    }
}
