using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif domain reset-time</c>: sets agreed time back to the clocks of the cores (T18).</summary>
internal static class DomainResetTimeCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create(Option<bool> yes)
    {
        var command = new Command(
            "reset-time",
            "Reset agreed time to the clocks of the cores. Run it after correcting clocks that were ahead. It starts a new epoch, whose " +
            "time comes from 2f + 1 cores and never from this machine. Open proposals become invalid, and commands that have ended " +
            "stay ended.\n\n" +
            "Exit status:\n0: Agreed time was reset, or needs no reset.\n1: The reset was not completed.\n2: Invalid arguments or " +
            "configuration.")
        {
            OperatorAccess.DomainOption(), yes,
        };
        command.Bind((parse, session, cancel) => RunAsync(session, parse.GetValue(yes), cancel));
        return command.WithExamples("massif domain reset-time --yes --domain /root/massif");
    }

    private static async Task<ChangeResult> RunAsync(DomainSession session, bool yes, CancellationToken cancel)
    {
        var (domain, status) = (session.Domain, await session.Cores.GetStatusAsync(cancel));
        var reports = status.Replicas.Select(core => core.Report).Where(report => report is { LacksState: not true }).ToList();
        if (reports.Count < domain.Quorums.CorrectMajority)
            throw Failure.NotDone(Invariant($"Too few cores reported their time ({reports.Count}). See: massif status"));
        if (reports.Count(report => WrongTime.Is((long)(report!.Measured?.ClockAheadSeconds ?? 0))) > domain.Quorums.Faults)
            session.Say("Warning: the clocks of the cores differ from this machine's. If theirs are wrong, correct them first.");
        // The cores reject and count the attempt of a key without the right, whatever the time is.
        if (session.FindOperator() is not { Role: OperatorRole.Admin }) return await ResetAsync(session, yes, cancel);
        if (status.TimeOffsetSeconds is not { } offset) return new("Agreed time matches the clocks of the cores. Nothing was changed.");
        if (!domain.Has(Feature.TimeReset))
            throw Failure.NotDone($"The {WrongTime.Describe(offset)}. {Feature.TimeReset.UpgradeMessage("A reset requires")}");
        session.Show($"The {WrongTime.Describe(offset)}.");
        var (commands, now) = (await session.Cores.GetCommandsAsync(null, cancel), TimeProvider.System.GetUtcNow());
        var early = commands.Commands.Values.Where(command => command.WasEndedEarly(now)).OrderBy(command => command.From).ToList();
        if (early.Count > 0) session.Say("Warning: a reset revives no command. Issue these again if you still need them:");
        foreach (var command in early) session.Say($"  {ChangeWording.Of(command.DescribeEarlyEnd())}");
        return await ResetAsync(session, yes, cancel);
    }

    private static Task<ChangeResult> ResetAsync(DomainSession session, bool yes, CancellationToken cancel) =>
        new DomainChange(session, yes).RunAsync(
            DomainEdit.ResetTime(session.Domain), [], "Agreed time follows the clocks of the cores.", cancel);
}
