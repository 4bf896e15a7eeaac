using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary>The domains of a command that takes several. A failure in one is printed at the end, and does not stop the others.</summary>
internal sealed class SessionGroup(ParseResult parse) : IDisposable
{
    private readonly List<(DomainSession Session, OperationException Failure)> _failures = [];

    public IReadOnlyList<DomainSession> All { get; } = OperatorAccess.OpenSessions(parse);

    public bool IsSeveral => All.Count > 1;

    /// <summary>Gets the domains in which a step has failed, or has only made a proposal.</summary>
    public IReadOnlyList<DomainSession> Failed => [.. _failures.Select(one => one.Session)];

    /// <summary>Sets the action of a command, and adds the repeatable <c>--domain</c>.</summary>
    public static Command Bind(Command command, Func<ParseResult, SessionGroup, CancellationToken, Task<int>> run)
    {
        command.Add(DomainLocation.CreateRepeatedOption());
        command.SetAction(async (parse, cancel) =>
        {
            using var domains = new SessionGroup(parse);
            await domains.EachAsync(session => OperatorAccess.CatchUpAsync(parse, session, cancel));
            return await run(parse, domains, cancel);
        });
        return command;
    }

    public static string NamesOf(IEnumerable<DomainSession> sessions) => string.Join(", ", sessions.Select(one => one.Domain.Name));

    /// <summary>Begins a line with the name of its domain, if there are several.</summary>
    public string Label(DomainSession session, string line) => Label([session], line);

    /// <summary>Runs a step in each domain that has not failed, in the order of the command line.</summary>
    public async Task EachAsync(Func<DomainSession, Task> step)
    {
        foreach (var session in All.Except(Failed))
        {
            try
            {
                await step(session);
            }
            catch (OperationException failure)
            {
                _failures.Add((session, failure));
            }
        }
    }

    /// <summary>Prints the failures, equal ones once, and returns the exit code.</summary>
    /// <param name="consequence">What a failure means for several domains, given the names of those that have failed.</param>
    /// <param name="isJson">Whether standard output is for programs.</param>
    public int Finish(Func<string, string> consequence, bool isJson = false)
    {
        var codes = new List<int>();
        foreach (var same in _failures.GroupBy(one => (one.Failure.Kind, one.Failure.Message, one.Failure.Proposal)))
        {
            var lines = same.First().Failure.Lines.Select(line => Label(same.Select(one => one.Session), line));
            codes.Add(Report.Print(new(same.Key.Kind, [.. lines]) { Proposal = same.Key.Proposal }, parse, isJson));
        }

        var failed = _failures.Where(one => one.Failure.Kind != FailureKind.NeedsApproval).Select(one => one.Session).ToList();
        if (IsSeveral && failed.Count > 0) All[0].Say(consequence(NamesOf(failed)));
        return new[] { ExitCodes.Usage, ExitCodes.Failed, ExitCodes.Proposed }.FirstOrDefault(codes.Contains, ExitCodes.Ok);
    }

    public void Dispose()
    {
        foreach (var session in All) session.Dispose();
    }

    private string Label(IEnumerable<DomainSession> sessions, string line) => IsSeveral ? $"{NamesOf(sessions)}: {line}" : line;
}
