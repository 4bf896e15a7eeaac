using Massif.Benchmarks;

namespace Massif.Cli;

/// <summary>A node that a benchmark starts.</summary>
internal sealed class BenchProcess(string id, IReadOnlyList<string> arguments, string logFile)
    : NodeProcess(id, arguments, logFile), INodeProcess;
