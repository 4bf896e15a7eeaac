using Massif.Admin;
using Massif.Client;

namespace Massif.Mcp;

/// <summary>The caller in each domain of a call. If the server has only one domain, answers and errors do not name it.</summary>
/// <param name="All">The domains that can be asked, in the server's order.</param>
/// <param name="Missing">Those that the call covers, and that cannot.</param>
/// <param name="IsSeveral">Whether the server has several domains, even if the call covers only one.</param>
internal sealed record CallerSet(IReadOnlyList<Caller> All, IReadOnlyList<MissingDomain> Missing, bool IsSeveral)
{
    /// <summary>Returns the domains for a search.</summary>
    public DomainSet ForSearch() => new([.. All.Select(one => new NamedDomain(one.Name, one.Cores))]);

    /// <summary>Reads from all domains at once. One that fails becomes a gap of the answer, unless all do.</summary>
    public async Task<List<(string? Domain, T Result)>> ReadEachAsync<T>(ToolAnswer answer, Func<Caller, ToolAnswer, Task<T>> read)
    {
        if (!IsSeveral) return [(null, await read(All[0], answer))];
        var parts = All.ToDictionary(caller => caller.Name, _ => new ToolAnswer());
        var (results, failures) = await TryEachAsync(caller => read(caller, parts[caller.Name]));
        foreach (var (name, failure) in failures) answer.AddMissing(new(name, failure.Message));
        foreach (var (name, _) in results) answer.AddWarningsOf(parts[name], name);
        answer.Add("domains", results.Select(one => one.Name));
        return [.. results.Select(one => ((string?)one.Name, one.Result))];
    }

    /// <summary>Runs a tool in all domains, and returns the answer of the one that has what it looks for.</summary>
    /// <param name="show">The tool. Where there is no such item, it fails with <see cref="Failure.NotFound"/>.</param>
    public async Task<ToolAnswer> FindAsync(Func<Caller, Task<ToolAnswer>> show)
    {
        if (!IsSeveral) return await show(All[0]);
        var (results, failures) = await TryEachAsync(show);
        if (results is not [var (domain, answer)])
            throw Failure.Invalid($"domain: must be set, as there are matches in {string.Join(", ", results.Select(one => one.Name))}.");
        foreach (var (name, failure) in failures.Where(one => one.Failure.Code != Failure.NotFound))
            answer.AddMissing(new(name, failure.Message));
        answer.Add("domain", domain);
        return answer;
    }

    /// <summary>Runs a tool in the first domain.</summary>
    public async Task<ToolAnswer> InFirstAsync(Func<Caller, Task<ToolAnswer>> show)
    {
        var answer = await (this with { All = [.. All.Take(1)] }).FindAsync(show);
        if (All.Count > 1) answer.Say("This is about one of several domains. The argument domain selects another.");
        return answer;
    }

    /// <summary>Returns the failure of a call that has no result in any domain. It says each reason once.</summary>
    public OperationException FailureOf(IEnumerable<(string Name, OperationException Failure)> failures)
    {
        var all = failures.Concat(Missing.Select(one => (one.Name, Failure: Failure.NotDone(one.Error)))).ToList();
        var lines = all.GroupBy(one => one.Failure.Message, one => one.Name).Select(same => $"{string.Join(", ", same)}: {same.Key}");
        return !IsSeveral ? all[0].Failure
            : all.TrueForAll(one => one.Failure.Kind == FailureKind.Invalid) ? Failure.Invalid(lines)
            : Failure.NotDone(lines);
    }

    /// <summary>Returns at least one result.</summary>
    private async Task<(List<(string Name, T Result)> Results, List<(string Name, OperationException Failure)> Failures)> TryEachAsync<T>(
        Func<Caller, Task<T>> read)
    {
        var (results, failures) = (new List<(string, T)>(), new List<(string, OperationException)>());
        var tasks = All.Select(read).ToList();
        await ((Task)Task.WhenAll(tasks)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // None may outlive its client.
        foreach (var (caller, task) in All.Zip(tasks))
        {
            try
            {
                results.Add((caller.Name, await task));
            }
            catch (Exception failure) when (failure is OperationException or IOException)
            {
                failures.Add((caller.Name, failure as OperationException ?? Failure.NotDone(failure.Message)));
            }
        }

        return results.Count > 0 ? (results, failures) : throw FailureOf(failures);
    }
}
