using System.CommandLine;

namespace Massif.Cli;

/// <summary>A command that runs a node: the Generic Host obeys the signals.</summary>
internal sealed class NodeCommand(string name, string description) : Command(name, description);
