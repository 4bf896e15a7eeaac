using System.Runtime.CompilerServices;
using Massif.Cli;
using Massif.Provisioning;

namespace Massif.Integration.Tests;

/// <summary>Prepares this process, and makes tests start the much faster program in <c>MASSIF_TEST_PROGRAM</c> if that is set.</summary>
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

        // A command that computes and a sender that waits each hold a thread of the pool, which the nodes of all running tests need.
        ThreadPool.SetMinThreads(16 * Environment.ProcessorCount, 1);

        // .NET parses all CAs of the system at its first handshake, which is a third of the start of a node. Only deep tests download.
        if (Environment.GetEnvironmentVariable("MASSIF_TEST_TIER") is not ("Fast" or "System")) return;
        Environment.SetEnvironmentVariable("SSL_CERT_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("SSL_CERT_DIR", "/nonexistent");
    }
}
