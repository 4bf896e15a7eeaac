namespace Massif.Mutation.Workers;

/// <summary>Asks a worker to run a test or a seed. It travels as one line of JSON, and so does the reply.</summary>
/// <param name="Test">The test, or null for a seed.</param>
/// <param name="Seed">The seed, or null for a test.</param>
/// <param name="Switch">The mutant that is on during the run, if any.</param>
internal sealed record Request(TestRequest? Test, SeedRequest? Seed, MutantSwitch? Switch)
{
    /// <summary>The class that is added to an assembly with switches.</summary>
    public const string SwitchClass = "ActiveMutant";

    /// <summary>Its static field, which has the number of the mutant that is on, or 0.</summary>
    public const string SwitchField = "Number";
}

internal sealed record TestRequest(string Class, string Method, string[] Arguments);

internal sealed record SeedRequest(string Scenario, int Replicas, ulong Seed);

internal sealed record MutantSwitch(string Assembly, int Number);

internal enum Outcome
{
    Passed,

    /// <summary>An assertion failed, or the simulation reported a violated property.</summary>
    CheckFailed,

    /// <summary>Any other exception.</summary>
    Threw,

    /// <summary>xUnit does not find the test, or skips it.</summary>
    NotRun,

    Crashed,
    Hung,
}

/// <summary>How a run ended.</summary>
/// <param name="Outcome">The kind of ending.</param>
/// <param name="Detail">The name of the violated property, or a message.</param>
internal sealed record Reply(Outcome Outcome, string Detail = "")
{
    /// <summary>Starts the line of a reply, because native libraries and child processes write to the same stream.</summary>
    public const string Marker = "massif-mutation-reply ";

    /// <summary>Gets the assemblies that the worker has loaded, relative to the output of the test project.</summary>
    public string[] Assemblies { get; init; } = [];

    /// <summary>Gets the processor time that the worker has used since its last reply.</summary>
    public TimeSpan ProcessorTime { get; init; }

    public long WorkingSetBytes { get; init; }

    public override string ToString() => Outcome switch
    {
        Outcome.Passed => "passes",
        Outcome.CheckFailed => $"fails the check {Detail}",
        Outcome.Threw => $"ends with an exception instead of a failed check: {Detail}",
        Outcome.NotRun => $"does not run: {Detail}",
        Outcome.Crashed => $"crashes its process: {Detail}",
        _ => $"hangs: {Detail}",
    };
}
