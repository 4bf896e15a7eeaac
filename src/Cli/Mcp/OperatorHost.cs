using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Mcp;

namespace Massif.Cli;

/// <summary>Runs tools with an operator's certificate for each domain, under which its cores record the reads.</summary>
/// <remarks>Each call opens the directories again, as a command would, because keys, cores and rights change while a client runs.</remarks>
internal sealed class OperatorHost : IToolHost, IDisposable
{
    private const int RunningMax = 4; // As for a token.

    // Calls must not wait in a row for a domain that hangs, or they would have no time left for the others.
    private static readonly TimeSpan OpeningTimeout = TimeSpan.FromSeconds(2);

    private readonly ParseResult _parse;
    private readonly SemaphoreSlim _running = new(RunningMax);
    private readonly OrderedDictionary<string, (string Path, SemaphoreSlim Opening)> _directories = [];

    public OperatorHost(ParseResult parse, IEnumerable<(string Name, string Path)> domains)
    {
        _parse = parse;
        foreach (var (name, path) in domains) _directories.Add(name, (path, new(1)));
    }

    public IReadOnlyList<string> Domains => _directories.Keys;

    public async Task<ToolAnswer> RunAsync(ToolCall call, Func<CallerSet, Task<ToolAnswer>> run, CancellationToken cancel)
    {
        var names = call.ReadDomains(Domains) ?? Domains;
        await _running.WaitAsync(cancel);
        var opening = names.Select(name => OpenAsync(name, cancel)).ToList();
        try
        {
            await ((Task)Task.WhenAll(opening)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var (callers, missing) = (new List<Caller>(), new List<MissingDomain>());
            foreach (var (name, open) in names.Zip(opening))
            {
                if (Domains.Count > 1 && open.Exception?.InnerException is { } failure and (OperationException or IOException))
                    missing.Add(new(name, failure.Message));
                else
                    callers.Add(CallerOf(await open));
            }

            return await run(new(callers, missing, IsSeveral: Domains.Count > 1));
        }
        catch (Exception bug) when (bug is not (OperationException or IOException or OperationCanceledException))
        {
            await _parse.InvocationConfiguration.Error.WriteLineAsync($"The tool {call.Tool} failed with an internal error:\n{bug}");
            throw;
        }
        finally
        {
            foreach (var open in opening.Where(one => one.IsCompletedSuccessfully)) (await open).Dispose();
            _running.Release();
        }
    }

    public void Dispose()
    {
        _running.Dispose();
        foreach (var (_, opening) in _directories.Values) opening.Dispose();
    }

    private static Caller CallerOf(DomainSession session) => new(session.Cores, session.Domain, ReadsAlarms: true)
    {
        Home = session.Home,
        ReadOwnRules = () => KnownRules.OrOwn(session.Directory, null),
    };

    private async Task<DomainSession> OpenAsync(string name, CancellationToken cancel)
    {
        var (path, opening) = _directories[name];
        var unusable = Failure.NotDone("The directory of the domain cannot be used. For the reason, run: massif status");

        // Catching up writes to the directory.
        if (!await opening.WaitAsync(Domains.Count > 1 ? OpeningTimeout : Timeout.InfiniteTimeSpan, cancel))
            return OperatorAccess.OpenSession(_parse, path) ?? throw unusable;
        try
        {
            return await OperatorAccess.OpenSessionAsync(_parse, path, FailureKind.Invalid, cancel);
        }
        catch (OperationException failure) when (failure.Lines.Count == 0)
        {
            throw unusable;
        }
        finally
        {
            opening.Release();
        }
    }
}
