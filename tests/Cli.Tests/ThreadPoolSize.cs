using System.Runtime.CompilerServices;

namespace Massif.Cli.Tests;

internal static class ThreadPoolSize
{
    /// <summary>A command that computes holds a thread of the pool, which the replicas of a parallel test need.</summary>
    [ModuleInitializer]
    internal static void Raise() => ThreadPool.SetMinThreads(4 * Environment.ProcessorCount, 1);
}
