using System.Globalization;

namespace Massif.Reb.Protocol;

/// <summary>Whether the replicas can agree on an event that arrives now. Only this type decides it.</summary>
/// <param name="Voting">How many replicas can vote.</param>
/// <param name="Needed">How many must: <see cref="Quorums.Intersecting"/>.</param>
/// <param name="Error">Why they cannot agree, and the command that helps; null if they can.</param>
/// <param name="Warnings">What to repair before one more replica fails; empty if there is a trouble.</param>
public sealed record AgreementHealth(int Voting, int Needed, string? Error, IReadOnlyList<string> Warnings)
{
    /// <summary>Judges the states of all replicas, in their order.</summary>
    public static AgreementHealth Of(Quorums quorums, IReadOnlyList<(string Id, VoterState State)> replicas)
    {
        Invariant.Holds(replicas.Count == quorums.Replicas);
        string[] In(VoterState state) => [.. replicas.Where(replica => replica.State == state).Select(replica => replica.Id)];

        var voting = In(VoterState.Votes).Length;
        var active = replicas.Count(replica => replica.State is not (VoterState.Silent or VoterState.Starting));
        var lost = In(VoterState.VotesLost);
        var disks = In(VoterState.DiskFull).Select(id => $"the disk of {id} is full; make room")
            .Concat(In(VoterState.DiskFails).Select(id => $"the disk of {id} is faulty; its log says why"));
        if (voting >= quorums.Intersecting && active >= quorums.Available)
        {
            var replace = lost.Select(id => $"{id} lost its votes: run massif domain replace {id}");
            return new(voting, quorums.Intersecting, null, [.. replace, .. disks]);
        }

        // The others can vote, but the order also needs the reports of n - f - k replicas (T2).
        var (count, verb, needed) = voting < quorums.Intersecting
            ? (voting, "vote", quorums.Intersecting)
            : (active, "take part", quorums.Available);
        List<string> reasons =
        [
            string.Create(
                CultureInfo.InvariantCulture,
                $"new events cannot be agreed on: {count} of {quorums.Replicas} replicas can {verb}, {needed} are needed"),
        ];
        if (In(VoterState.Silent) is { Length: > 0 } silent)
            reasons.Add(silent.Length == 1 ? $"{silent[0]} does not answer; start it" : $"{List(silent)} do not answer; start them");
        if (In(VoterState.Starting) is { Length: > 0 } starting)
            reasons.Add($"{List(starting)} {(starting.Length == 1 ? "has" : "have")} just started");
        reasons.AddRange(disks);
        if (lost.Length > 0) reasons.Add($"{List(lost)} lost {(lost.Length == 1 ? "its" : "their")} votes");

        // Lost votes do not come back in this epoch. If the others are too few, no restart helps, and no new epoch can be agreed on.
        if (quorums.Replicas - lost.Length < quorums.Intersecting) reasons.Add("Run: massif domain recover");
        else if (lost.Length > 0) reasons.Add($"When the others vote again, run: massif domain replace {lost[0]}");
        return new(voting, quorums.Intersecting, string.Join(". ", reasons), []);
    }

    /// <summary>Returns names as people write them: "a", "a and b", "a, b and c".</summary>
    private static string List(string[] names) =>
        names.Length == 1 ? names[0] : $"{string.Join(", ", names[..^1])} and {names[^1]}";
}
