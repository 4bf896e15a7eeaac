using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Policies;
using Massif.Cep;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>An operator's access to the response policy, with the state that f + 1 cores returned.</summary>
internal sealed record PolicySession(DomainSession Session, VotingClient Cores, PolicyResponse Current)
{
    /// <summary>The message for a domain without a policy.</summary>
    public const string NoPolicy = "The domain has no response policy. To define one, run: massif response apply FILE";

    /// <summary>Adds <c>--domain</c>, and an action that runs with the current policy.</summary>
    public static Command Bind(Command command, Func<ParseResult, PolicySession, CancellationToken, Task<int>> run) =>
        SessionCommand.Bind(command, (parse, session, cancel) => RunAsync(session, policy => run(parse, policy, cancel), cancel));

    /// <summary>Reads the policy and runs an action. Returns the exit code.</summary>
    public static async Task<int> RunAsync(DomainSession session, Func<PolicySession, Task<int>> run, CancellationToken cancel)
    {
        var isSupported = session.Domain.Has(Feature.Policies);
        using var cores = session.Connect();
        if (isSupported && await cores.QueryAsync(PolicyApi.Get, Empty.Value, cancel) is { } current)
            return await run(new(session, cores, current));
        session.Say(isSupported ? session.Client.WhyUnknown("the response policy") : PolicyApi.NeedsUpgrade);
        return ExitCodes.Failed;
    }

    /// <summary>Returns the assets against which the cores resolve a policy.</summary>
    public async Task<Assets> ReadAssetsAsync(CancellationToken cancel) => await AssetClient.ReadAsync(Cores, cancel) ?? Assets.None;

    /// <summary>Warns about the contexts whose commands the current command policy rejects.</summary>
    public async Task WarnAsync(ResponsePolicy policy, IEnumerable<ActiveContext> contexts, CancellationToken cancel)
    {
        if (await Cores.GetCommandsAsync(null, cancel) is not { Answered: true, Policy: var commands })
        {
            Session.Say(Session.Client.WhyUnknown("the command policy"));
            return;
        }

        foreach (var warning in contexts.Select(one => PolicyLimits.WarningOf(policy, one, Session.Domain, commands)).OfType<string>())
            Session.Say(Output.Printable($"Warning: {warning}."));
    }

    /// <summary>Prints an error, and returns the exit code.</summary>
    public int Fail(string error)
    {
        Session.Say(error);
        return ExitCodes.Failed;
    }
}
