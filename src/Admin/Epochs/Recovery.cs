using System.Globalization;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Reb.Protocol;

namespace Massif.Admin;

/// <summary>What an operator says about single cores, and which state is to be used.</summary>
/// <param name="Lost">Cores that do not answer and will never come back: they get new keys.</param>
/// <param name="Without">Cores that answer and are compromised: they get new keys too.</param>
/// <param name="State">The core whose state is used although the cores do not have the same; null for none.</param>
/// <param name="Yes">Whether not to ask.</param>
internal sealed record RecoveryOptions(IReadOnlyCollection<string> Lost, IReadOnlyCollection<string> Without, string? State, bool Yes)
{
    /// <summary>Gets the action that receives the chosen state, before anything is changed.</summary>
    public Action<ReadOnlyMemory<byte>> OnState { get; init; } = static _ => { };
}

/// <summary>Restarts a domain whose cores cannot agree any more, because more than f of them lost their votes (T13).</summary>
/// <remarks>
/// Cores that do not answer may be a healthy majority that only the operator cannot reach. So each of them must be named as lost. A core
/// that takes the restart leaves the old epoch for good, and nobody can decide anything in it with fewer than f + 1 others.
/// </remarks>
internal static class Recovery
{
    /// <summary>What to do if too few cores stay to confirm a restart to agents.</summary>
    public const string AgentAdvice = "On each enrolled agent, copy domain.yaml to the file that its log names, and restart it.";

    /// <summary>What to add to the advice to copy the description to nodes by hand.</summary>
    public static readonly string WardenAdvice = $"On a machine that has {StartWardenFiles.HomeOf("ID")}, copy it there too.";

    private const int Tries = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>Restarts the domain.</summary>
    public static async Task<ChangeResult> RunAsync(DomainSession session, RecoveryOptions options, CancellationToken cancel)
    {
        var named = options.Lost.Concat(options.Without).Append(options.State).OfType<string>();
        if (named.FirstOrDefault(id => session.Domain.Find(id) is not { Role: NodeRole.Core }) is { } stranger)
            throw Failure.Invalid($"The domain has no core {stranger}.");
        using var client = new RestartClient(session.Client);
        if (await RestartDelivery.ResumeAsync(session, client, options.Lost, cancel))
        {
            session.Say(string.Create(CultureInfo.InvariantCulture, $"Epoch {session.Domain.Epoch} has begun."));
            return new();
        }

        var answers = await AskAsync(client, options.Without, cancel);
        RequireRestartable(session, answers, options);
        var states = await CoreStates.ReadAsync(session.Domain, client, answers, cancel);
        foreach (var line in states.Lines()) session.Say(line);
        var chosen = options.State is { } wanted ? states.Of(wanted) : states.Agreed();
        var unread = $"The state of {options.State} could not be read. If it is still changing, stop the cores that you replace.";
        if (chosen is null) throw Failure.NotDone(options.State is null ? states.Choices() : [unread]);

        session.Say($"The state of {CoreStates.Names(chosen)} is used.");
        options.OnState(chosen.Bytes);
        return await RestartAsync(session, client, states, chosen, options, cancel);
    }

    /// <summary>Returns whether enough cores have their votes, so that nothing has to be restarted.</summary>
    public static async Task<bool> HasQuorumAsync(DomainSession session, RecoveryOptions options, CancellationToken cancel)
    {
        using var client = new RestartClient(session.Client);
        var answers = await AskAsync(client, options.Without, cancel);
        return answers.Count(answer => answer.HasVotes) >= session.Domain.Quorums.Intersecting;
    }

    private static async Task<ChangeResult> RestartAsync(
        DomainSession session,
        RestartClient client,
        CoreStates states,
        CoreState chosen,
        RecoveryOptions options,
        CancellationToken cancel)
    {
        var id = session.ReadKey().Id;
        string[] replaced = [.. options.Lost.Concat(options.Without).Distinct()];
        var made = new List<NewNode>();
        try
        {
            var nodes = session.Domain.Nodes;
            foreach (var core in replaced)
            {
                var text = session.Directory.NodeText(core) ?? throw Failure.Invalid(
                    $"nodes/{core}/node.yaml is missing: recover works in the directory that massif init created.");

                var node = NewNode.InPlaceOf(session.Domain.Find(core)!, text);
                made.Add(node);
                nodes = DomainEdit.Add(nodes, node.Node with { Since = session.Domain.Epoch + 1 });
            }

            var next = DomainEdit.Restart(session.Domain, nodes, Digest.Read(Convert.FromHexString(chosen.Hash)), id, states.Notes(chosen));
            await KeyHandover.WarnAsync(session, next, states.Wiped, cancel);
            await SpanGuard.WarnAsync(session, next, made, cancel);
            var delivery = new RestartDelivery(session, client, next, chosen.Bytes, states.OfVoters());
            var change = new DomainChange(session, options.Yes) { Send = delivery.SendAsync, OnProposed = delivery.Keep };
            return await change.RunAsync(next, made, Note(replaced, delivery), cancel);
        }
        finally
        {
            foreach (var node in made) node.Dispose();
        }
    }

    /// <summary>Returns what the operator has to do after a restart.</summary>
    public static string Note(string[] replaced, RestartDelivery delivery)
    {
        var note = replaced.Length == 0 ? "" : $"Now start the new {string.Join(" and ", replaced)} from the directories under nodes.";
        if (delivery.IsFollowed) return note;
        var alone = string.Join(" and ", delivery.Staying.DefaultIfEmpty("the new cores"));
        return $"{note} The other nodes do not follow {alone} alone: copy domain.yaml from the directory of each under nodes to " +
            $"its machine, and restart it. {WardenAdvice} {AgentAdvice}";
    }

    private static void RequireRestartable(DomainSession session, IReadOnlyList<CoreAnswer> answers, RecoveryOptions options)
    {
        var quorums = session.Domain.Quorums;
        var voting = answers.Count(answer => answer.HasVotes);
        if (voting >= quorums.Intersecting)
        {
            throw Failure.Invalid(
                $"{voting} of {quorums.Replicas} cores have their votes, and {quorums.Intersecting} are enough: nothing has to be " +
                "restarted. See: massif status");
        }

        if (answers.FirstOrDefault(answer => options.Lost.Contains(answer.Core) && answer.Point is not null) is { } alive)
            throw Failure.Invalid($"{alive.Core} is responding, so it is not lost. If it is compromised: --without {alive.Core}");
        var silent = answers.Where(answer => answer.Point is null && !answer.IsExcluded && !options.Lost.Contains(answer.Core)).ToList();
        if (silent.Count == 0) return;
        var ids = silent.Select(answer => answer.Core).ToList();
        throw Failure.NotDone(silent.Select(answer => $"{answer.Core}: {answer.Error}")).With(
            $"{string.Join(" and ", ids)} may still have events, or work without those that you can reach. Start what is " +
            "off; if its disk is lost, with an empty data directory. Only if a machine is gone for good: " +
            string.Join(" ", ids.Select(id => $"--lost {id}")));
    }

    /// <summary>Asks all cores until they are at rest and have the same, or for some seconds.</summary>
    private static async Task<IReadOnlyList<CoreAnswer>> AskAsync(
        RestartClient client, IReadOnlyCollection<string> without, CancellationToken cancel)
    {
        for (var left = Tries; ; left--)
        {
            var points = await client.GetPointsAsync(cancel);
            var most = points.Max(one => one.Point?.Batches ?? 0);
            var answers = points
                .Select(one => new CoreAnswer(one.Replica, one.Point, one.Error, without.Contains(one.Replica)) { Most = most }).ToList();
            var present = answers.Where(answer => !answer.IsExcluded && !answer.IsEmpty).Select(answer => answer.Point).ToList();
            var isAtRest = present.TrueForAll(point => point is { Waits: false }) && present.DistinctBy(point => point!.State).Count() == 1;
            if (isAtRest || left == 1) return answers;
            await Task.Delay(Pause, cancel);
        }
    }
}

/// <summary>What a core says about itself.</summary>
/// <param name="Core">Its id.</param>
/// <param name="Point">The state that it has; null if it does not answer.</param>
/// <param name="Error">Why it does not answer.</param>
/// <param name="IsExcluded">Whether the operator says that it is compromised.</param>
internal sealed record CoreAnswer(string Core, RestartPoint? Point, string? Error, bool IsExcluded)
{
    /// <summary>Gets the most batches that any core has.</summary>
    public ulong Most { get; init; }

    /// <summary>Gets whether it answers and has nothing, while others have something: its disk is lost.</summary>
    public bool IsEmpty => Point is { State: null } or { Height: 0, VotesLost: true } || (Point is { Batches: 0 } && Most > 0);

    /// <summary>Gets whether it could vote with others.</summary>
    public bool HasVotes => Point is { VotesLost: false } && !IsEmpty && !IsExcluded;
}
