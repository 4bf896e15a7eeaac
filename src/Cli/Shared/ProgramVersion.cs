using System.Reflection;

namespace Massif.Cli;

/// <summary>The version of the program.</summary>
internal static class ProgramVersion
{
    /// <summary>Gets the version as <c>--version</c> prints it.</summary>
    public static string Text { get; } =
        typeof(ProgramVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown";

    /// <summary>Gets the line with which a service without a node's log starts.</summary>
    public static string WithRuntime => $"Massif {Text} on .NET {Environment.Version}";
}
