using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of an input that reads the journal of systemd.</summary>
/// <param name="Name">Unique name at this edge.</param>
public sealed record JournalOptions(string Name) : InputOptions(Name)
{
    private const int NamesMax = 256;

    /// <summary>Gets the units whose messages are read; empty for all. <c>*</c> stands for any characters.</summary>
    public IReadOnlyList<string> Units { get; init; } = [];

    /// <summary>Gets the programs whose messages are read, as they name themselves; empty for all.</summary>
    public IReadOnlyList<string> Identifiers { get; init; } = [];

    /// <summary>Gets the directory with the journal of another machine; null for that of this machine.</summary>
    public string? JournalDirectory { get; init; }

    /// <summary>Gets where reading begins at the first start.</summary>
    public FirstRead From { get; init; }

    /// <inheritdoc />
    public override bool HasMarks => true;

    /// <summary>Reads an entry of <c>edge.journal</c>.</summary>
    public static JournalOptions Read(string name, YamlMap entry)
    {
        entry.Refuse("default_timezone", "is not needed: journal timestamps are in UTC");
        entry.Know(known => known.Text("directory"));
        var file = Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/";
        return new(name)
        {
            Units = Names(entry, "units", "a unit name, such as ssh.service"),
            Identifiers = Names(entry, "identifiers", "a program name, such as sshd"),
            JournalDirectory = entry.Has("directory") ? Path.GetFullPath(entry.Text("directory"), file) : null,
            From = FirstReads.Read(entry),
            Messages = MessageOptions.Read(entry),
        };
    }

    private static List<string> Names(YamlMap entry, string key, string allowed)
    {
        var names = new List<string>();
        foreach (var item in entry.List(key, 0, NamesMax))
        {
            if (item is YamlScalar { Text.Length: > 0 } scalar) names.Add(scalar.Text);
            else entry.Error(item, "is not a name", allowed);
        }

        return names;
    }
}
