namespace Massif.Benchmarks;

/// <summary>The options of a benchmark run.</summary>
public sealed record BenchRequest
{
    /// <summary>Default measurement of a value in seconds.</summary>
    public const int SecondsDefault = 8;

    /// <summary>Default duration of <c>soak</c> in seconds.</summary>
    public const int SoakSecondsDefault = 30 * 60;

    /// <summary>Gets the names of the benchmarks to run; empty for all but <c>scale</c>, <c>soak</c> and <c>aged</c>.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];

    /// <summary>Gets the names of installed programs to measure too; see <see cref="Bench.Peers"/>.</summary>
    public IReadOnlyList<string> Peers { get; init; } = [];

    /// <summary>Gets how long each value is measured after its warm-up, in seconds.</summary>
    public int Seconds { get; init; } = SecondsDefault;

    /// <summary>Gets the duration of <c>soak</c> in seconds.</summary>
    public int SoakSeconds { get; init; } = SoakSecondsDefault;

    /// <summary>Gets whether the cores keep an archive for search, which all of them write to the disk of this machine.</summary>
    public bool HasArchive { get; init; } = true;

    /// <summary>Gets the lines for <c>archive</c>; null for generated ones.</summary>
    public IReadOnlyList<string>? ArchiveLines { get; init; }

    /// <summary>Gets the rules of the replicas (YAML).</summary>
    public required string RulesText { get; init; }

    /// <summary>Gets the function that starts nodes.</summary>
    public required NodeLauncher Launch { get; init; }

    /// <summary>Gets the callback for progress messages, one line each.</summary>
    public Action<string> Progress { get; init; } = _ => { };

    /// <summary>Gets the callback for the rows of each benchmark, as soon as it has ended.</summary>
    public Action<IReadOnlyList<BenchRow>> Measured { get; init; } = _ => { };
}

/// <summary>A benchmark failed: a node did not start, or there was no progress.</summary>
public sealed class BenchException(string message) : Exception(message);
