using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text.Json;

namespace Massif.Mutation.Workers;

/// <summary>The worker's side: it loads a built test project, some of its assemblies replaced, and answers requests.</summary>
/// <remarks>
/// Nothing is ever unloaded: the background collection of .NET 10.0.12 crashed while assemblies of mutants were being unloaded.
/// Other assemblies need another process.
/// </remarks>
internal sealed class WorkerProgram
{
    public const string Option = "--worker";

    private readonly string _host;
    private readonly string[] _replacements;
    private readonly AssemblyDependencyResolver _resolver;
    private readonly ConcurrentDictionary<string, Assembly> _loaded = new();
    private TimeSpan _reportedTime;

    private WorkerProgram(string host, string[] replacements)
    {
        _host = host;
        _replacements = replacements;
        _resolver = new(host);
        AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", Path.GetDirectoryName(host) + Path.DirectorySeparatorChar);
        AssemblyLoadContext.Default.Resolving += (_, name) => Load(name);
        AssemblyLoadContext.Default.ResolvingUnmanagedDll +=
            (_, name) => _resolver.ResolveUnmanagedDllToPath(name) is { } path ? NativeLibrary.Load(path) : 0;
    }

    /// <param name="host">The path of the test assembly.</param>
    /// <param name="replacements">Paths of assemblies that are loaded instead of the built ones with the same file name.</param>
    public static int Run(string host, string[] replacements)
    {
        var worker = new WorkerProgram(host, replacements);
        var output = Console.Out;
        Console.SetOut(TextWriter.Null);

        // The runs have a thread of their own, so that a worker ends with its runner even while a mutant hangs.
        using var requests = new BlockingCollection<Request>();
        var thread = new Thread(() =>
        {
            foreach (var request in requests.GetConsumingEnumerable())
                output.WriteLine($"\n{Reply.Marker}{JsonSerializer.Serialize(worker.Answer(request))}");
        });
        thread.Start();
        while (Console.ReadLine() is { } line) requests.Add(JsonSerializer.Deserialize<Request>(line)!);

        Environment.Exit(0);
        return 0;
    }

    private Reply Answer(Request request)
    {
        var reply = RunWithSwitch(request);
        var used = Environment.CpuUsage.TotalTime - _reportedTime;
        _reportedTime += used;
        return reply with
        {
            Assemblies = [.. _loaded.Keys.Select(path => Path.GetRelativePath(Path.GetDirectoryName(_host)!, path))],
            ProcessorTime = used,
            WorkingSetBytes = Environment.WorkingSet,
        };
    }

    private Reply RunWithSwitch(Request request)
    {
        var field = request.Switch is null
            ? null
            : Assembly.Load(request.Switch.Assembly).GetType(Request.SwitchClass)!.GetField(Request.SwitchField);
        field?.SetValue(null, request.Switch!.Number);
        try
        {
            return request.Test is null
                ? RunSeed(request.Seed!)
                : XunitRun.Run(Assembly.Load(Path.GetFileNameWithoutExtension(_host)), request.Test);
        }
        catch (Exception error)
        {
            return new(Outcome.Threw, error.ToString());
        }
        finally
        {
            field?.SetValue(null, 0);
        }
    }

    private static Reply RunSeed(SeedRequest request)
    {
        var world = Assembly.Load("Massif.Simulation").GetType("Massif.Simulation.DomainWorld", throwOnError: true)!;
        var run = world.GetMethod("BrokenProperty")!.CreateDelegate<Func<string, int, ulong, string?>>();
        return run(request.Scenario, request.Replicas, request.Seed) switch
        {
            null => new(Outcome.Passed),
            "Crash" => new(Outcome.Threw, "a simulated node crashed"),
            var property => new(Outcome.CheckFailed, property),
        };
    }

    private Assembly? Load(AssemblyName name)
    {
        if (_resolver.ResolveAssemblyToPath(name) is not { } built) return null;
        var path = _replacements.FirstOrDefault(other => Path.GetFileName(other) == Path.GetFileName(built)) ?? built;
        return _loaded.GetOrAdd(built, _ => AssemblyLoadContext.Default.LoadFromAssemblyPath(path));
    }
}
