using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Exposure;
using Massif.Client;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>What the subcommands of <c>massif exposure</c> share: options, loading and errors.</summary>
internal sealed record ExposureSession(ParseResult Parse, DomainSession Session, VotingClient Cores, Scenario Scenario, TimeSpan Period)
{
    /// <summary>Adds the common options and an action to a command.</summary>
    public static Command Bind(Command command, Func<ExposureSession, CancellationToken, Task<int>> run)
    {
        var profile = new Option<string>("--profile")
        {
            Description = "The attacker: outsider, insider (in every zone, with an account), or kev (an outsider who uses only known " +
                "exploited vulnerabilities).",
            HelpName = "NAME",
            DefaultValueFactory = _ => "outsider",
        }.AcceptOnlyFromAmong("outsider", "insider", "kev");
        var from = new Option<string>("--from") { Description = "Start in this zone, or as root on this host.", HelpName = "NAME" };
        var since = PastTime.Option("--since", "Use the connections and logins since this time. Default: 7d.");
        var domain = OperatorAccess.DomainOption();
        if (command.Arguments.Count == 0) command.Add(from);
        foreach (var option in new Option[] { profile, since, domain }) command.Add(option);
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            var scenario = new Scenario(Enum.Parse<AttackerProfile>(parse.GetValue(profile)!, true)) { From = parse.GetValue(from) };
            var period = DateTimeOffset.UtcNow - parse.GetValue(since) ?? ExposureLoader.Period;
            if (period < TimeSpan.Zero) return Fail("--since is in the future.", ExitCodes.Usage);
            if (!session.Domain.Has(Feature.Scans)) return Fail(ExposureLoader.NeedsUpgrade);
            if (session.Client.IsRestricted) return Fail(session.Client.WhyUnknown("attack paths"));
            using var cores = session.Connect();
            try
            {
                return await run(new(parse, session, cores, scenario, period), cancel);
            }
            catch (Exception error) when (error is IOException or ScenarioException)
            {
                return Fail(error.Message, error is IOException ? ExitCodes.Failed : ExitCodes.Usage);
            }

            int Fail(string message, int code = ExitCodes.Failed)
            {
                session.Say(message);
                return code;
            }
        });
        return command;
    }

    /// <summary>Reads the network, builds its graph, and prints the gaps in the data.</summary>
    public async Task<ExposureAnalysis> AnalyzeAsync(CancellationToken cancel)
    {
        var assets = await DomainAssets.ReadAsync(Cores, Session.Home, cancel);
        var analysis = new ExposureAnalysis(await ExposureLoader.LoadAsync(Cores, assets, Period, cancel), Scenario);
        foreach (var warning in analysis.Warnings(DateTimeOffset.UtcNow)) Session.Say($"Warning: {warning}");
        return analysis;
    }
}
