using System.CommandLine;
using Massif.Admin;
using Massif.Cep.Intel;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>An operator's access to the indicator lists, with the lists that f + 1 cores returned.</summary>
internal sealed record IntelSession(DomainSession Session, VotingClient Cores, IntelResponse Current)
{
    /// <summary>Opens the domain and runs an action. Returns the exit code.</summary>
    public static async Task<int> RunAsync(
        ParseResult parse, Option<string> domain, Func<IntelSession, Task<int>> run, CancellationToken cancel)
    {
        if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
        var isSupported = session.Domain.Has(Feature.Intel);
        using var cores = session.Connect();
        if (isSupported && await new IntelClient(cores).ListAsync(cancel) is { } current) return await run(new(session, cores, current));
        session.Say(isSupported ? session.Client.WhyUnknown("the indicator lists") : IntelApi.NeedsUpgrade);
        return ExitCodes.Failed;
    }

    /// <summary>Returns a list; null after printing an error.</summary>
    public IntelList? Require(string name)
    {
        var error = IndicatorList.CheckName(name) ?? IndicatorList.CheckKnown([name], [.. Current.Lists.Select(list => list.Name)]);
        if (error is not null) Session.Say($"Error: {error}.");
        return Current.Lists.FirstOrDefault(list => list.Name == name);
    }

    /// <summary>Prints an error, and returns the exit code.</summary>
    public int Fail(string error)
    {
        Session.Say(error);
        return ExitCodes.Failed;
    }

    /// <summary>Signs and submits a decision, or writes a proposal. Returns the exit code.</summary>
    public Task<int> SubmitAsync(IntelEdit edit, CancellationToken cancel) =>
        Decision.MakeAsync(Session, IntelEdit.DecisionKind, edit.ToString(), cancel);
}
