using System.Diagnostics;
using System.Globalization;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Takes the work away from a member, and waits until its core has moved the member's archive blocks elsewhere.</summary>
/// <param name="session">The domain.</param>
/// <param name="member">The member.</param>
/// <param name="ask">Returns the reports of the cores that respond.</param>
/// <param name="timeout">Scales the timeouts.</param>
internal sealed class MemberDrain(
    DomainSession session, ListedMember member, Func<CancellationToken, Task<IReadOnlyList<ReplicaReport>>> ask, double timeout = 1)
{
    private readonly MemberFiles _files = new(session);
    private readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500) * timeout;
    private readonly TimeSpan _forBlocker = TimeSpan.FromSeconds(15) * timeout;
    private readonly TimeSpan _forProgress = TimeSpan.FromMinutes(5) * timeout;

    /// <summary>Gets the member.</summary>
    public ListedMember Member => member;

    /// <summary>Creates a drain that asks the cores of the domain.</summary>
    public static MemberDrain Of(DomainSession session, ListedMember member) => new(session, member, async cancel =>
    {
        using var client = session.Connect();
        var replicas = (await client.GetStatusAsync(cancel)).Replicas.Where(replica => replica.Report is not null);
        return [.. replicas.Select(replica => replica.Report! with { NodeId = replica.Id })];
    });

    /// <summary>Formats a number of stored bytes.</summary>
    public static string Size(long bytes) => bytes < 1 << 20
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes} bytes")
        : string.Create(CultureInfo.InvariantCulture, $"{bytes / 1048576.0:0.0} MiB");

    /// <summary>Drains the member, or puts it back into service.</summary>
    public async Task<ChangeResult> RunAsync(bool undo, bool wait, CancellationToken cancel)
    {
        Mark(isDraining: !undo);
        if (undo || !wait || member.Node.Role != NodeRole.Core)
            return new($"{member.Id} is {(undo ? "back in service" : "draining")}. {_files.CopyAdvice(member.Node)}");
        return await WaitAsync(cancel) is { } reason
            ? throw Failure.NotDone(
                $"{member.Id} is marked as draining, but is not empty yet: {reason}. Run the command again to keep waiting.")
            : new($"{member.Id} is drained: it stores nothing and gets no work.");
    }

    /// <summary>Sets <c>draining</c> in the member list.</summary>
    public void Mark(bool isDraining)
    {
        var list = _files.Read(member.Node);
        var members = list.Members.Select(one => one.Id == member.Id ? one with { IsDraining = isDraining } : one);
        _files.Write(member.Node, list with { Members = [.. members] });
    }

    /// <summary>Returns whether any core responds, whether the member's core does, and what it reports about the member.</summary>
    public async Task<(bool DomainRuns, bool CoreRuns, MemberReport? Report)> LookAsync(CancellationToken cancel)
    {
        var reports = await ask(cancel);
        var core = reports.FirstOrDefault(report => report.NodeId == member.Node.Id);
        // A rejected peer can claim the same ID, and has no mode.
        return (reports.Count > 0, core is not null, core?.Members.FirstOrDefault(one => one.Id == member.Id && one.Mode is not null));
    }

    /// <summary>Waits until the member is draining and empty. Returns null then, or the reason why it does not get there.</summary>
    public async Task<string?> WaitAsync(CancellationToken cancel)
    {
        var (blocked, stalled, printed) = (new Stopwatch(), Stopwatch.StartNew(), new Stopwatch());
        for (var least = long.MaxValue; ; await Task.Delay(_pause, cancel))
        {
            var (_, coreRuns, report) = await LookAsync(cancel);
            if (report is { Mode: "draining", StoredBytes: null or 0 }) return null;
            if (Blocker(coreRuns, report) is { } blocker)
            {
                blocked.Start();
                if (blocked.Elapsed >= _forBlocker) return blocker;
                continue;
            }

            blocked.Reset();
            if (report!.StoredBytes >= least)
            {
                if (report.LostFiles is { } lost && stalled.Elapsed >= _forBlocker)
                    return $"{member.Id} has lost {lost} of its archive files, and {Size(least)} cannot be copied";
                if (stalled.Elapsed < _forProgress) continue;
                return $"{Size(least)} are left, and {member.Node.Id} is not moving them; check its disk and log, and \"massif status\"";
            }

            least = report.StoredBytes!.Value;
            stalled.Restart();
            if (printed.IsRunning && printed.Elapsed < _pause * 10) continue;
            printed.Restart();
            session.Say($"Draining {member.Id}: {Size(least)} left ...");
        }
    }

    private string? Blocker(bool coreRuns, MemberReport? report) => report switch
    {
        _ when !coreRuns => $"{member.Node.Id} does not respond",
        not { Mode: "draining" } =>
            $"{member.Node.Id} has not read the change; if it runs elsewhere, copy {_files.ListOf(member.Node)} beside its node.yaml",
        { Trouble: { } error } => $"{member.Id} is unavailable ({error})",
        _ => null,
    };
}
