namespace Massif.Simulation.Tests.Mutants;

/// <summary>Errors in what the applications keep through a wrong time (T18), each killed by a named test of Mis.Core.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class TimeResetMutants
{
    private const string Block = "A_block_that_the_wrong_time_has_ended_stays_ended_and_is_reported_once";
    private const string Replaced = "What_was_decided_during_a_wrong_time_can_be_replaced_but_not_by_an_older_decision";

    internal static readonly Mutant[] Mutants =
    [
        Of("An early end is not reported", "Commands/CommandBook.cs", "one => one.WasEndedEarly(reset.Now)", "one => false", Block),
        Of("A wrong time deletes exceptions", "Alarms/AlarmCases.cs", "> 0 && !_keepsEnded)", "> 0)", "An_exception_outlives_a_wrong_time"),
        Of("A version from a wrong time supersedes", "Decisions/DecisionHandler.cs", "> SignedAt(version)", "> version", Replaced),
        Of("An older decision replaces a newer one", "Decisions/DecisionHandler.cs", "at => at <= latest", "at => at < 0", Replaced),
        Of("A context begins in the future", "Policies/AgreedPolicy.cs", "reset.Clamp(running.Since)", "running.Since",
            "A_context_from_a_wrong_time_keeps_its_command_and_ends_on_time"),
    ];

    private static readonly NamedTests Tests = new("Policies.TimeResetTests", "tests/Mis.Core.Tests/Policies", "Replicated", "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));

    private static Mutant Of(string name, string file, string find, string replace, string test) =>
        new(name, $"src/Replicated/{file}", Find: find, Replace: replace, Replicas: 4, KilledBy: test);
}
