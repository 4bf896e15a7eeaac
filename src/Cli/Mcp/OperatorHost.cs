using System.CommandLine;
using Massif.Admin;
using Massif.Mcp;

namespace Massif.Cli;

/// <summary>Runs tools with an operator's certificate, under which the cores record the reads.</summary>
/// <remarks>Each call opens the directory again, as a command would, because keys, cores and rights change while a client runs.</remarks>
internal sealed class OperatorHost(ParseResult parse) : IToolHost, IDisposable
{
    private const int RunningMax = 4; // As for a token.

    private readonly SemaphoreSlim _running = new(RunningMax), _opening = new(1);

    public async Task<ToolAnswer> RunAsync(ToolCall call, Func<Caller, Task<ToolAnswer>> run, CancellationToken cancel)
    {
        await _running.WaitAsync(cancel);
        try
        {
            using var session = await OpenAsync(cancel);
            return await run(new(session.Cores, session.Domain, ReadsAlarms: true)
            {
                Home = session.Home,
                ReadOwnRules = () => KnownRules.OrOwn(session.Directory, null),
            });
        }
        catch (Exception bug) when (bug is not (OperationException or IOException or OperationCanceledException))
        {
            await parse.InvocationConfiguration.Error.WriteLineAsync($"The tool {call.Tool} failed with an internal error:\n{bug}");
            throw;
        }
        finally
        {
            _running.Release();
        }
    }

    public void Dispose()
    {
        _running.Dispose();
        _opening.Dispose();
    }

    private async Task<DomainSession> OpenAsync(CancellationToken cancel)
    {
        await _opening.WaitAsync(cancel); // Catching up writes to the directory.
        try
        {
            return await OperatorAccess.OpenSessionAsync(parse, cancel);
        }
        catch (OperationException failure) when (failure.Lines.Count == 0)
        {
            throw Failure.NotDone("The directory of the domain cannot be used. For the reason, run: massif status");
        }
        finally
        {
            _opening.Release();
        }
    }
}
