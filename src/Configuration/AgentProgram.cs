using System.Diagnostics.CodeAnalysis;

namespace Massif.Configuration;

/// <summary>Distinguishes the program of the package massif-agent, whose compiler omits the code that a test of this excludes.</summary>
public static class AgentProgram
{
    private const string Switch = "Massif.IsAgentProgram"; // Set in Cli.Agent.csproj.

    /// <summary>Whether this process is that program.</summary>
    [FeatureSwitchDefinition(Switch)]
    public static bool IsRunning => AppContext.TryGetSwitch(Switch, out var isSet) && isSet;
}
