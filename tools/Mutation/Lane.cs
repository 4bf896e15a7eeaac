using Massif.Mutation.Compiling;
using Massif.Mutation.Inputs;
using Massif.Mutation.Workers;

namespace Massif.Mutation;

/// <summary>The result of a mutant.</summary>
/// <param name="Failure">Why the mutant is not killed, or null.</param>
/// <param name="Assemblies">The assemblies that a kill depends on.</param>
/// <param name="RanAlone">Whether it needed an assembly and a process of its own.</param>
internal sealed record Verdict(string? Failure, string[] Assemblies, bool RanAlone);

/// <summary>Tries mutants of one test project, one after another.</summary>
/// <remarks>
/// Compiling and JIT-compiling cost far more than most tests, so mutants share a process and are switched on in turn. A control
/// follows each, which also shows that it left nothing harmful in static fields. Only a kill is accepted from there. Any other
/// mutant runs alone, because a switch cannot change a constant, or what a static constructor has already computed.
/// </remarks>
/// <param name="host">The test project.</param>
/// <param name="mutated">The projects that its mutants patch.</param>
/// <param name="timeLimit">The time after which a run counts as hanging.</param>
/// <param name="scratch">The directory for temporary files.</param>
internal sealed class Lane(Project host, Dictionary<Project, MutantAssemblies> mutated, TimeSpan timeLimit, string scratch)
    : IDisposable
{
    private Worker? _shared;

    private Worker Shared =>
        _shared ??= NewWorker([.. mutated.Values.Select(assemblies => assemblies.CompileTogether().Path).OfType<string>()]);

    /// <exception cref="InvalidDataException">The mutant cannot be compiled.</exception>
    public async Task<Verdict> TryAsync(Trial trial, Hunt hunt) =>
        await TrySharedAsync(trial, hunt) ?? await TryAloneAsync(trial, hunt);

    public void Dispose() => _shared?.Dispose();

    private async Task<Verdict?> TrySharedAsync(Trial trial, Hunt hunt)
    {
        var assembly = mutated[trial.Mutated].CompileTogether();
        if (!assembly.Switches.TryGetValue(trial, out var number)) return null;

        var reply = await hunt.RunMutantAsync(Shared, new(Path.GetFileNameWithoutExtension(assembly.Path!), number));
        var control = await RunSharedControlAsync(hunt);
        return hunt.IsKill(reply) && control.Outcome == Outcome.Passed ? Killed(reply, control, ranAlone: false) : null;
    }

    private async Task<Verdict> TryAloneAsync(Trial trial, Hunt hunt)
    {
        using var alone = NewWorker([mutated[trial.Mutated].CompileAlone(trial)]);
        var reply = await hunt.RunMutantAsync(alone, mutantSwitch: null);
        alone.Stop();
        if (!hunt.IsKill(reply)) return new(hunt.Explain(reply), [], RanAlone: true);

        var control = await RunSharedControlAsync(hunt);
        if (control.Outcome != Outcome.Passed)
        {
            using var unchanged = NewWorker([]);
            control = await hunt.RunControlAsync(unchanged);
        }

        return control.Outcome == Outcome.Passed
            ? Killed(reply, control, ranAlone: true)
            : new($"without the mutant, {trial.Mutant.Test ?? $"seed {hunt.Seed}"} {control}", [], RanAlone: true);
    }

    private async Task<Reply> RunSharedControlAsync(Hunt hunt)
    {
        var control = await hunt.RunControlAsync(Shared);
        if (control.Outcome != Outcome.Passed) Shared.Stop();
        return control;
    }

    private static Verdict Killed(Reply reply, Reply control, bool ranAlone) =>
        new(null, [.. reply.Assemblies.Union(control.Assemblies)], ranAlone);

    private Worker NewWorker(string[] replacements) => new(host.AssemblyPath, replacements, timeLimit, scratch);
}
