using System.Diagnostics;
using Massif.Mutation.Inputs;
using Massif.Mutation.Workers;

namespace Massif.Mutation;

/// <summary>The runs of one mutant: its test, or its recorded seed and then the following ones until one kills it.</summary>
internal sealed class Hunt(Trial trial, TimeSpan searchBudget)
{
    private readonly Mutant _mutant = trial.Mutant;
    private readonly Dictionary<string, int> _seedsByResult = [];
    private ulong _newestSeed = trial.Mutant.Seed ?? 0;

    /// <summary>Gets the seed of the last run of the mutant.</summary>
    public ulong? Seed { get; private set; }

    /// <summary>Gets the processor time that the workers have used.</summary>
    public TimeSpan ProcessorTime { get; private set; }

    /// <summary>Runs the mutant, and returns how its last run ended. A second search continues the first.</summary>
    public async Task<Reply> RunMutantAsync(Worker worker, MutantSwitch? mutantSwitch)
    {
        Seed = _mutant.Seed;
        if (trial.Test is not null) return await RunTestAsync(worker, mutantSwitch);

        var reply = await RunAsync(worker, mutantSwitch);
        var budgetEnd = ProcessorTime + searchBudget;
        while (!IsKill(reply))
        {
            var result = reply.ToString();
            _seedsByResult[result] = _seedsByResult.GetValueOrDefault(result) + 1;

            // A process that crashes reports no processor time, so it would not use up the budget.
            if (ProcessorTime >= budgetEnd || reply.Outcome == Outcome.Crashed) break;
            Seed = ++_newestSeed;
            reply = await RunAsync(worker, mutantSwitch);
        }

        return reply;
    }

    /// <summary>Repeats the last run, in a worker that has no mutant on.</summary>
    public Task<Reply> RunControlAsync(Worker worker) => RunAsync(worker, mutantSwitch: null);

    public bool IsKill(Reply reply) =>
        reply.Outcome == Outcome.CheckFailed && (trial.Test is not null || _mutant.Violates.Contains(reply.Detail));

    /// <summary>Says why the mutant is not killed, given the result of <see cref="RunMutantAsync"/>.</summary>
    public string Explain(Reply reply)
    {
        if (trial.Test is not null)
            return reply.Outcome == Outcome.Passed ? $"it survives {_mutant.Test}" : $"{_mutant.Test} {reply}";

        var results = _seedsByResult.Select(result => $"\n{result.Value} times the run {result.Key}");
        var properties = string.Join(" or ", _mutant.Violates);
        return $"no seed from {_mutant.Seed} to {_newestSeed} violates {properties}{string.Concat(results)}";
    }

    /// <summary>A wait can also give up because the machine is busy or the process is new, so such a kill must be repeated.</summary>
    private async Task<Reply> RunTestAsync(Worker worker, MutantSwitch? mutantSwitch)
    {
        var began = Stopwatch.GetTimestamp();
        var reply = await RunAsync(worker, mutantSwitch);
        var mayBeTimeout = IsKill(reply) && Stopwatch.GetElapsedTime(began) >= worker.WaitTimeout;
        return mayBeTimeout ? await RunAsync(worker, mutantSwitch) : reply;
    }

    private async Task<Reply> RunAsync(Worker worker, MutantSwitch? mutantSwitch)
    {
        var request = trial.Test is { } test
            ? new Request(new(test.Class, test.Method, _mutant.Arguments), null, mutantSwitch)
            : new Request(null, new(_mutant.Scenario, _mutant.Replicas, Seed!.Value), mutantSwitch);
        var reply = await worker.RunAsync(request);
        ProcessorTime += reply.ProcessorTime;
        return reply;
    }
}
