using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis.CSharp;

namespace Massif.Simulation.Tests.Mutants;

/// <summary>A class of tests. A mutant names the one that has to fail, with its arguments.</summary>
/// <param name="testClass">Name of the class below the namespace of these tests.</param>
/// <param name="folder">Folder of the sources that the class needs. For Mis.Edge, it may list paths with semicolons.</param>
/// <param name="project">The project with the mistakes; its tests are in the namespace below.</param>
/// <param name="testProject">The project whose test namespace has the class, if that is another one.</param>
internal sealed class NamedTests(string testClass, string folder, string project = "Reb.Protocol", string? testProject = null)
{
    private readonly ConcurrentDictionary<string, Exception?> _controls = new();
    private readonly Lazy<Assembly> _control = new(() => Load(project, folder, Sources(project, folder), "control"));

    /// <summary>Runs the test with and without the mistake.</summary>
    public void Check(Mutant mutant)
    {
        // The same sources without the patch, compiled the same way.
        Assert.Null(_controls.GetOrAdd(mutant.KilledBy, test => Failure(_control.Value, test)));
        var patched = MutantCompiler.Patched(mutant, Sources(project, folder));
        Assert.NotNull(Failure(Load(project, folder, patched, mutant.Name), mutant.KilledBy));
    }

    /// <summary>Returns the project and its tests as one assembly.</summary>
    private static CSharpCompilation Sources(string project, string folder) => project switch
    {
        _ when IsSeparate(project, folder) => MutantCompiler.Of($"src/{project}"),
        "Replicated" or "Mis.Core" =>
            MutantCompiler.Of($"src/{project}", folder, "tests/Support", "tests/Mis.Core.Tests/Support/TestState.cs"),
        "RuleFiles" => MutantCompiler.Of(
            $"src/{project}", "src/Replicated", folder, "tests/Support", "tests/Mis.Core.Tests/Support/TestState.cs"),
        "Domain" => MutantCompiler.Of($"src/{project}", folder, "tests/Support", "tests/Domain.Tests/TestDomain.cs"),
        "Reb" => MutantCompiler.Of(
            $"src/{project}", folder, "tests/Support", "tests/Reb.Tests/Kernel/FakeLinks.cs", "tests/Reb.Tests/Kernel/HostDisk.cs",
            "tests/Storage.Tests/MemoryDisk.cs"),
        "Mis.Edge" => MutantCompiler.Of(
            $"src/{project}",
            [
                .. folder.Split(';'), "tests/Support", "tests/Domain.Tests/TestDomain.cs", "tests/Reb.Tests/Kernel/HostDisk.cs",
                "tests/Storage.Tests/MemoryDisk.cs", "tests/Domain.Tests/Approvals/SharedDomain.cs",
            ]),
        _ => MutantCompiler.Of($"src/{project}", folder, "tests/Support"),
    };

    /// <summary>Tests that need projects which reference the mutated one are compiled separately.</summary>
    private static bool IsSeparate(string project, string folder) =>
        project is "Broker" or "Archive" || Path.GetFileName(folder) is "Renewals" or "Rights"
        || folder is "tests/Simulation.Tests/Quiet" or "tests/Simulation.Tests/Incidents";

    private static Assembly Load(string project, string folder, CSharpCompilation sources, string name) => IsSeparate(project, folder)
        ? MutantCompiler.LoadTests(sources, name, folder)
        : new AssemblyLoadContext(name).LoadFromStream(new MemoryStream(MutantCompiler.Emit(sources, name)));

    /// <summary>Runs a test; returns how it fails, or null.</summary>
    private Exception? Failure(Assembly assembly, string test)
    {
        var words = test.Split(' ');
        var tests = assembly.GetType($"Massif.{testProject ?? project}.Tests.{testClass}", throwOnError: true)!;
        var method = tests.GetMethod(words[0])!;
        var arguments = method.GetParameters()
            .Select((parameter, index) => Convert.ChangeType(words[index + 1], parameter.ParameterType, CultureInfo.InvariantCulture));
        var instance = Activator.CreateInstance(tests);
        using var owned = instance as IDisposable;
        return Record.Exception(() => (method.Invoke(instance, [.. arguments]) as Task)?.GetAwaiter().GetResult());
    }
}
