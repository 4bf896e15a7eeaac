namespace Massif.Cli;

/// <summary>What <c>massif sources add TYPE</c> asks for, to write an entry of <c>edge.collectors</c>.</summary>
/// <param name="Type">The type of the collector, and the name of the subcommand.</param>
/// <param name="Title">What it collects, such as "the Okta System Log".</param>
/// <param name="Permissions">The lines that say what to create and grant at the service.</param>
/// <param name="Example">The options of an example, after the type.</param>
/// <param name="Fields">The keys of the entry.</param>
internal sealed record CollectorForm(string Type, string Title, string[] Permissions, string Example, CollectorField[] Fields);

/// <summary>One key of a collector. Its option is the key with dashes, such as <c>--client-id</c> for <c>client_id</c>.</summary>
/// <param name="Key">The key in <c>node.yaml</c>.</param>
/// <param name="ValueName">The name of the value in the help, such as URL.</param>
/// <param name="Description">The help of the option, which is also the question at a terminal.</param>
internal sealed record CollectorField(string Key, string ValueName, string Description)
{
    public CollectorFieldKind Kind { get; init; }

    /// <summary>Gets whether it may be missing. A terminal is asked only for the others.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Gets the key whose option makes this one unnecessary; null if there is none.</summary>
    public string? Unless { get; init; }

    public string Option => $"--{Key.Replace('_', '-')}";
}

/// <summary>How the value of a <see cref="CollectorField"/> is entered and stored.</summary>
internal enum CollectorFieldKind
{
    /// <summary>One text.</summary>
    Text,

    /// <summary>A list of texts.</summary>
    List,

    /// <summary>The path of a file that stays where it is.</summary>
    Path,

    /// <summary>A number or a truth value, which is written without quotes.</summary>
    Plain,

    /// <summary>
    /// A secret of one line. The option names a file, and a terminal takes it without echo. The key names the edge's copy.
    /// </summary>
    Secret,

    /// <summary>A secret that is a whole file, whose path a terminal asks for. The key names the edge's copy.</summary>
    SecretFile,
}
