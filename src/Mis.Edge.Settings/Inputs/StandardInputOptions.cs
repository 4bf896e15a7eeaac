using System.Text;
using Massif.Configuration;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of the input that reads what another program writes to the standard input of the edge.</summary>
/// <param name="Name">Unique name at this edge.</param>
public sealed record StandardInputOptions(string Name) : InputOptions(Name)
{
    /// <summary>Gets the program that writes the lines; empty if it is unknown, or the lines have headers of syslog.</summary>
    public string App { get; init; } = "";

    /// <summary>Gets the host of lines whose header names none.</summary>
    public string Host { get; init; } = Environment.MachineName;

    /// <summary>Gets what is known of all lines.</summary>
    internal MessageFacts Facts => new()
    {
        MayHaveHeader = App.Length == 0, // As with files.
        Host = Encoding.UTF8.GetBytes(Host),
        App = Encoding.UTF8.GetBytes(App),
        Years = Messages.NewYears(),
    };

    /// <summary>Reads the entry of <c>edge.stdin</c>.</summary>
    public static StandardInputOptions Read(string name, YamlMap entry)
    {
        return new(name)
        {
            App = entry.Text("app", ""),
            Host = entry.Text("host", Environment.MachineName),
            Messages = MessageOptions.Read(entry).WithYear(entry),
        };
    }
}
