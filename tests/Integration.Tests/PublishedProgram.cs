using System.Runtime.CompilerServices;
using Massif.Cli;
using Massif.Provisioning;

namespace Massif.Integration.Tests;

/// <summary>Makes tests start the published program in <c>MASSIF_TEST_PROGRAM</c>, if that is set. It starts much faster.</summary>
internal static class PublishedProgram
{
    /// <summary>Gets the assembly that <c>dotnet</c> runs as the program.</summary>
    public static string Assembly { get; } = Path.Combine(
        Environment.GetEnvironmentVariable("MASSIF_TEST_PROGRAM") is { Length: > 0 } directory ? directory : AppContext.BaseDirectory,
        "massif.dll");

    [ModuleInitializer]
    internal static void Use()
    {
        SelfCommand.Line = [SelfCommand.Line[0], Assembly];
        ReleaseSigner.RunningDirectory = Path.GetDirectoryName(Assembly)!;
    }
}
