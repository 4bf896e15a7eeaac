using System.Runtime.CompilerServices;

namespace Massif.Tests.Support;

/// <summary>The entry point of every test assembly. An archive in a test starts that assembly as its SQL worker.</summary>
internal static class TestProgram
{
    // By name, because most test projects do not reference the archive.
    private static int Main(string[] arguments) => arguments is ["--sql-worker"]
        ? (int)Type.GetType("Massif.Archive.Sql.SqlWorker, Massif.Archive", throwOnError: true)!.GetMethod("Run")!.Invoke(null, null)!
        : 0;

    /// <summary>The settings of tests.runsettings suit this process. The programs that it starts get the defaults.</summary>
    [ModuleInitializer]
    internal static void ResetJitSettings()
    {
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountingDelayMs", null);
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", null);
    }

    /// <summary>A node without keys asks the metadata service of its cloud. Neither a test nor a program that it starts may.</summary>
    [ModuleInitializer]
    internal static void DisableInstanceMetadata() => Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
}
