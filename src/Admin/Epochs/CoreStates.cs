using System.Globalization;
using Massif.Client;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Admin;

/// <summary>A state with which the domain could be restarted.</summary>
/// <param name="Hash">Its SHA-256 in hex.</param>
/// <param name="Bytes">The state.</param>
/// <param name="Cores">The cores that have it.</param>
/// <param name="Tips">The last batch of each incarnation in it.</param>
internal sealed record CoreState(
    string Hash, ReadOnlyMemory<byte> Bytes, IReadOnlyList<string> Cores, IReadOnlyDictionary<StreamIncarnation, ulong> Tips);

/// <summary>The states of all cores that answer, and how they differ.</summary>
internal sealed class CoreStates
{
    private const int NotesMost = 32; // Of each kind.

    private readonly DomainDescription _domain;
    private readonly IReadOnlyList<CoreAnswer> _answers;
    private readonly List<CoreState> _states;

    private CoreStates(DomainDescription domain, IReadOnlyList<CoreAnswer> answers, List<CoreState> states) =>
        (_domain, _answers, _states) = (domain, answers, states);

    /// <summary>Gets the cores that are lost or excluded, or started with an empty disk or an old copy.</summary>
    public IEnumerable<string> Wiped => _answers.Where(answer => !answer.HasVotes).Select(answer => answer.Core);

    /// <summary>Gets every incarnation that a state names.</summary>
    private IEnumerable<StreamIncarnation> Incarnations => _states.SelectMany(state => state.Tips.Keys).Distinct();

    /// <summary>Gets the state of each core.</summary>
    private IEnumerable<CoreState> OfEach => _states.SelectMany(state => state.Cores.Select(_ => state));

    /// <summary>Loads each state from a core that has it. What does not match its hash is left out.</summary>
    public static async Task<CoreStates> ReadAsync(
        DomainDescription domain, RestartClient client, IReadOnlyList<CoreAnswer> answers, CancellationToken cancel)
    {
        var states = new List<CoreState>();
        foreach (var same in answers.Where(answer => !answer.IsExcluded && !answer.IsEmpty && answer.Point is not null)
            .GroupBy(answer => answer.Point!.State!, StringComparer.Ordinal))
        {
            string[] cores = [.. same.Select(answer => answer.Core)];
            foreach (var core in cores)
            {
                if (await client.GetStateAsync(core, cancel) is not { } bytes || Digest.Of(bytes.Span).ToString() != same.Key) continue;
                if (TipsOf(bytes.Span) is { } tips) states.Add(new(same.Key, bytes, cores, tips));
                break;
            }
        }

        return new(domain, answers, states);
    }

    /// <summary>Returns the state that f + 1 cores have, if no core has more; else null.</summary>
    /// <remarks>A single core may lie about its state. And an edge may have deleted what only one core has.</remarks>
    public CoreState? Agreed() => _states.Find(state => state.Cores.Count >= _domain.Quorums.OneCorrect && LeftOut(state).Count == 0);

    /// <summary>Returns the state of a core; null if it has none.</summary>
    public CoreState? Of(string core) => _states.Find(state => state.Cores.Contains(core));

    /// <summary>Returns the hashes of the states of cores that have their votes: with these the old epoch could still go on.</summary>
    public IReadOnlyDictionary<string, string> OfVoters() =>
        _answers.Where(answer => answer.HasVotes).ToDictionary(answer => answer.Core, answer => answer.Point!.State!);

    /// <summary>Says what each core has that is not like the others.</summary>
    public IEnumerable<string> Lines()
    {
        foreach (var answer in _answers)
        {
            if (answer.IsExcluded) yield return $"{answer.Core} gets new keys: you declared it compromised.";
            else if (answer.Point is null) yield return $"{answer.Core} gets new keys: you declared it lost.";
            else if (answer.IsEmpty) yield return $"{answer.Core} has an empty disk: it gets the state of the others.";
            else if (answer.Point.VotesLost)
                yield return $"{answer.Core} had an empty disk or an old copy, and has fetched what was available from the others.";
            else if (Of(answer.Core) is null) yield return $"{answer.Core}: its state is changing, or does not match what it reports.";
        }
    }

    /// <summary>Says what the operator can choose between when no state is that of f + 1 cores, or another core has more.</summary>
    public IEnumerable<string> Choices()
    {
        if (_states.Count == 0)
        {
            yield return "No core has a state to restart from. To restore the domain from its backup, run: massif domain restore DIR";
            yield break;
        }

        yield return "The cores do not have the same events. Start the ones that are off and still have their data; they may confirm more. "
            + "Otherwise choose:";
        foreach (var state in _states)
        {
            yield return $"--state {state.Cores[0]}: restart from what {Names(state)} {(state.Cores.Count == 1 ? "has" : "have")}.";
            var (unproven, left) = (Unproven(state), LeftOut(state));
            if (unproven.Count > 0) yield return $"    Fewer than f + 1 cores confirm {Text(unproven)}. The history will record this.";
            if (left.Count > 0)
                yield return $"    It lacks {Text(left)}. Edges that still have them send them again, and report the others as lost.";
            if (unproven.Count + left.Count == 0) yield return "    It has everything, but fewer than f + 1 cores confirm it.";
        }
    }

    /// <summary>Returns the names of the cores that have a state.</summary>
    public static string Names(CoreState state) => state.Cores.Count < 3
        ? string.Join(" and ", state.Cores)
        : $"{string.Join(", ", state.Cores.SkipLast(1))} and {state.Cores[^1]}";

    /// <summary>Returns what the operator accepts with a state, for the history.</summary>
    public IReadOnlyList<string> Notes(CoreState state)
    {
        var who = Names(state);
        return
        [
            .. Notes(Unproven(state), $"not confirmed by f + 1 cores, only by {who}"),
            .. Notes(LeftOut(state), $"left out, because {who} did not have them"),
        ];
    }

    private static IEnumerable<string> Notes(IReadOnlyList<(string Edge, ulong Batches)> edges, string what)
    {
        foreach (var (edge, batches) in edges.Take(NotesMost - 1))
            yield return Shortened($"{edge}: {Count(batches)} {what}");
        var others = edges.Skip(NotesMost - 1).Aggregate(0UL, (sum, one) => sum + one.Batches);
        if (others > 0) yield return Shortened($"other edges: {Count(others)} {what}");
    }

    private static string Count(ulong batches) =>
        batches == 1 ? "1 batch" : string.Create(CultureInfo.InvariantCulture, $"{batches} batches");

    private static string Shortened(string note) => note.Length <= 200 ? note : note[..197] + "...";

    /// <summary>Returns how many batches of a state fewer than f + 1 cores have, by edge.</summary>
    private List<(string Edge, ulong Batches)> Unproven(CoreState state) => ByEdge(incarnation =>
    {
        var tips = OfEach.Select(one => one.Tips.GetValueOrDefault(incarnation));
        return (new Votes(_domain.Quorums.Faults).Highest(tips), state.Tips.GetValueOrDefault(incarnation));
    });

    /// <summary>Returns how many batches some core has and a state lacks, by edge.</summary>
    private List<(string Edge, ulong Batches)> LeftOut(CoreState state) => ByEdge(incarnation =>
        (state.Tips.GetValueOrDefault(incarnation), _states.Max(one => one.Tips.GetValueOrDefault(incarnation))));

    private List<(string Edge, ulong Batches)> ByEdge(Func<StreamIncarnation, (ulong From, ulong To)> range) =>
    [
        .. Incarnations.Select(incarnation => (incarnation.Stream.Source, Range: range(incarnation)))
            .Where(one => one.Range.To > one.Range.From)
            .GroupBy(one => one.Source, one => one.Range.To - one.Range.From)
            .OrderBy(edge => edge.Key)
            .Select(edge => (NameOf(edge.Key), edge.Aggregate(0UL, (sum, batches) => sum + batches))),
    ];

    // The state of a faulty core can name any node.
    private string NameOf(ushort node) => node < _domain.Nodes.Count ? _domain.Nodes[node].Id : new NodeIndex(node).ToString();

    private static string Text(List<(string Edge, ulong Batches)> edges)
    {
        var shown = edges.Take(10).Select(one => $"{Count(one.Batches)} of {one.Edge}");
        return string.Join(", ", shown) + (edges.Count > 10 ? " and more of other edges" : "");
    }

    private static IReadOnlyDictionary<StreamIncarnation, ulong>? TipsOf(ReadOnlySpan<byte> state)
    {
        try
        {
            return AgreedOrder.ReadTips(state);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
