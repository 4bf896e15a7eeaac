using Massif.Cep;
using Massif.Configuration;
using Massif.Query;

namespace Massif.Replicated.Rules;

/// <summary>Compiles a large rule set once, although a core prepares, admits and applies it on different threads. Thread-safe.</summary>
/// <remarks>It is not replicated state: a result is the same whether it is found here or computed.</remarks>
internal sealed class RuleCompilations
{
    /// <summary>How many results are stored. With two, a decision that is being ordered survives the preparation of the next.</summary>
    public const int MaxResults = 2;

    private readonly Lock _gate = new();
    private readonly List<(Job Job, Lazy<Result> Result)> _recent = [];

    /// <summary>Returns whether <see cref="Run"/> would return at once.</summary>
    public bool IsDone(Job job)
    {
        lock (_gate) return Find(job)?.IsValueCreated == true;
    }

    /// <summary>Returns the rules of a job; null if they have errors. If another thread is compiling them, it waits for that.</summary>
    public RuleSet? Run(Job job, ConfigErrors errors)
    {
        var result = FindOrAdd(job, errors.MaxYamlValues).Value;
        errors.AddRange(result.Errors);
        return result.Rules;
    }

    /// <summary>Frees the results.</summary>
    public void Clear()
    {
        lock (_gate) _recent.Clear();
    }

    private Lazy<Result>? Find(Job job) => _recent.Find(one => one.Job.Text == job.Text && one.Job.Limit == job.Limit).Result;

    private Lazy<Result> FindOrAdd(Job job, int maxYamlValues)
    {
        lock (_gate)
        {
            if (Find(job) is { } known) return known;
            if (_recent.Count == MaxResults) _recent.RemoveAt(0);
            _recent.Add((job, new(Compile)));
            return _recent[^1].Result;
        }

        Result Compile()
        {
            var errors = new ConfigErrors { MaxYamlValues = maxYamlValues };
            var rules = job.Compile(errors);
            return new(rules, errors.Items);
        }
    }

    /// <summary>A compilation.</summary>
    /// <param name="Text">The decided text, which together with the limit determines the result.</param>
    /// <param name="Limit">What the conditions may cost.</param>
    /// <param name="Compile">Does the work, from immutable data.</param>
    internal sealed record Job(string Text, PatternCost? Limit, Func<ConfigErrors, RuleSet?> Compile);

    private sealed record Result(RuleSet? Rules, IReadOnlyList<ConfigError> Errors);
}
