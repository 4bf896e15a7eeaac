using Massif.Mutation.Compiling;
using Massif.Mutation.Inputs;

namespace Massif.Mutation.Tests;

/// <summary>A built repository with one small project, its tests, and the mutants that a test lists.</summary>
internal sealed class SampleRepository : IDisposable
{
    public const string SourceFile = "src/Simulation/Sample.cs";
    public const string MutantsFile = "tests/Mutants/Sample.yaml";

    public const string Source = """
        namespace Massif.Simulation;

        public static class Sample
        {
            public const int Limit = 10;
            public static readonly int Start = First();
            private static int _calls;

            public static int Clamp(int value) => value > Limit ? Limit : value;

            public static void Count() => _calls++;

            private static int Exit() { System.Environment.Exit(7); return 0; }

            private static int First() { return 1; }
        }

        public static class DomainWorld
        {
            public static string BrokenProperty(string scenario, int replicas, ulong seed) => seed switch
            {
                _ when Sample.Clamp(11) == 10 => null,
                1 => "Crash",
                2 => "Other",
                12 => "Bounded",
                _ => null,
            };
        }
        """;

    private const string Tests = """
        using Massif.Simulation;
        using Xunit;

        public sealed class Fixture { public int Large => 11; }

        public sealed class SampleTests(Fixture fixture) : IClassFixture<Fixture>
        {
            [Fact] public void Clamps() => Assert.Equal(10, Sample.Clamp(fixture.Large));
            [Fact] public void Starts() => Assert.Equal(1, Sample.Start);
            [Fact] public void Fails() => Assert.Equal(0, Sample.Clamp(1));

            private static bool _hasStalled;

            [Fact]
            public void Stalls_once()
            {
                if (_hasStalled || Sample.Clamp(11) == 10) return;
                _hasStalled = true;
                var timeout = int.Parse(System.Environment.GetEnvironmentVariable("MASSIF_TEST_WAIT_TIMEOUT"));
                Assert.True(new System.Threading.Tasks.Task(Sample.Count).Wait(1100 * timeout));
            }

            [Theory, InlineData(3, 3), InlineData(11, 10)]
            public void Rows(int value, int clamped) => Assert.Equal(clamped, Sample.Clamp(value));
        }
        """;

    private readonly TemporaryDirectory _root = new();

    public SampleRepository(params string[] mutants)
    {
        Write(MutantsFile, string.Join('\n', mutants));
        Write("src/Simulation/Simulation.csproj", "<Project />");
        Write("tests/Simulation.Tests/Simulation.Tests.csproj", """
            <Project><ProjectReference Include="../../src/Simulation/Simulation.csproj" /></Project>
            """);
        Write("tests/Simulation.Tests/SampleTests.cs", Tests);
        Build(Source);
    }

    public string Root => _root.Path;

    /// <summary>Returns an entry of the file of mutants.</summary>
    public static string Entry(string name, string find, string replace, string killedBy = "test: SampleTests.Clamps") => $"""
        - name: {name}
          patches:
            - file: {SourceFile}
              find: '{find}'
              replace: '{replace}'
          {killedBy.ReplaceLineEndings("\n  ")}

        """;

    public string PathOf(string file) => _root[file];

    public void Write(string file, string text) => _root.Write(file, text);

    /// <summary>Leaves what a build of the solution would, with this source for the project.</summary>
    public void Build(string source)
    {
        Write(SourceFile, source);
        var tests = new Project(Root, "tests/Simulation.Tests");
        var product = Compile(new(Root, "src/Simulation"), tests, "Sample.cs");
        string[] xunit = [typeof(Assert).Assembly.Location, typeof(FactAttribute).Assembly.Location];
        Compile(tests, tests, "SampleTests.cs", [product, .. xunit]);
        File.Copy(
            Path.ChangeExtension(typeof(SampleRepository).Assembly.Location, "runtimeconfig.json"),
            Path.ChangeExtension(tests.AssemblyPath, "runtimeconfig.json"),
            overwrite: true);
    }

    public async Task<(int ExitCode, string Output)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        var exitCode = await Runner.RunAsync(Root, ["--workers", "1", .. arguments], output);
        return (exitCode, output.ToString());
    }

    public void Dispose() => _root.Dispose();

    private string Compile(Project project, Project host, string source, params string[] references)
    {
        var coreLibrary = typeof(object).Assembly.Location;
        var runtime = Path.Combine(Path.GetDirectoryName(coreLibrary)!, "System.Runtime.dll");
        var name = Path.GetFileName(project.AssemblyPath);
        var referenced = references.Append(coreLibrary).Append(runtime).Select(path => $"/reference:\"{path}\"");
        string[] arguments = ["/target:library", "/deterministic+", $"/out:{name}", .. referenced, source];
        Write(project.CompilerArgumentsPath, string.Join('\n', arguments));

        var assembly = Path.Combine(Directory.CreateDirectory(host.OutputDirectory).FullName, name);
        Assert.Empty(new ProjectCompiler(project).Compile([], assembly));
        return assembly;
    }
}
