namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in fetching skipped entries of the feed (F8 to F10), and one that forks the ledger.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RefillMutants
{
    private const string Protocol = "Mis.Core/Feeds/RefillProtocol.cs";

    internal static readonly Mutant[] Mutants =
    [
        Of("Skipped entries are not fetched (F8)", Protocol, "hole.Link.Epoch < since", "since > 0", "NoGap|Progress"),
        Of("A fetched record is not verified (F8)", Protocol, "Digest.Of(bytes.Span) != hole.Link.Digest", "bytes.IsEmpty",
            "Crash|NoGap|Progress"),
        Of("A fetched batch is not verified (F8)", Protocol, "Digest.Of(payload.Span) != hash", "payload.IsEmpty", "OnlyAgreed"),
        Of("A core signs the end before it has what it skipped (F9)", "Reb/Protocols/Order/EpochBoundary.cs", " && HasHistory()", "",
            "NoGap|Progress"),
        Of("One peer makes a core give up (F10)", Protocol, "_deleted.Count >= _domain.Quorums.OneCorrect", "_deleted.Count >= 1",
            "NoGap|Progress"),
        Of("A core reports as gone what it is fetching (F10)", "Mis.Core/Feeds/OutputSession.cs", "_feed.Await(position)",
            "position == 0", "NoGap"),
        new("A core that is fetching does not say what it has (F10)", "src/Mis.Core/Feeds/OutputSession.cs",
            "item is null) ReportLow(", "item is null) SendGone(", Replicas: 8, KilledBy: "NoGap", From: 31, Seeds: 1),
        new("A restored core forks the ledger", "src/Replicated/Ledgers/AgreedLedger.cs", "read, new(salts));", "read, new(default));",
            Replicas: 4, KilledBy: "NoFork", From: 1, Seeds: 20, Scenario: nameof(Scenario.Chains)),
    ];

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Each_mutant_is_detected(string name) => Killing.CheckAsync(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string property) =>
        new(name, $"src/{file}", find, replace, Replicas: 4, KilledBy: property, From: 1, Seeds: 40, Scenario: nameof(Scenario.Handover));
}
