using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis;

namespace Massif.Mutation.Compiling;

/// <summary>Loads source generators. Each directory has a context, because projects use different versions of some.</summary>
internal sealed class GeneratorLoader : IAnalyzerAssemblyLoader
{
    private readonly ConcurrentDictionary<string, AssemblyLoadContext> _contexts = new();

    public static GeneratorLoader Instance { get; } = new();

    public void AddDependencyLocation(string fullPath)
    {
        // What a generator needs lies beside it.
    }

    public Assembly LoadFromPath(string fullPath) =>
        _contexts.GetOrAdd(Path.GetDirectoryName(fullPath)!, CreateContext).LoadFromAssemblyPath(fullPath);

    private static AssemblyLoadContext CreateContext(string directory)
    {
        var context = new AssemblyLoadContext(directory);
        context.Resolving += (_, name) =>
        {
            var path = Path.Combine(directory, $"{name.Name}.dll");
            return File.Exists(path) ? context.LoadFromAssemblyPath(path) : null;
        };
        return context;
    }
}
