namespace Massif.Tests.Support;

/// <summary>The entry point of every test assembly. An archive in a test starts that assembly as its SQL worker.</summary>
internal static class TestProgram
{
    // By name, because most test projects do not reference the archive.
    private static int Main(string[] arguments) => arguments is ["--sql-worker"]
        ? (int)Type.GetType("Massif.Archive.Sql.SqlWorker, Massif.Archive", throwOnError: true)!.GetMethod("Run")!.Invoke(null, null)!
        : 0;
}
