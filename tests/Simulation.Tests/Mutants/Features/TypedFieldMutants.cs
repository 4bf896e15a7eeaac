namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in typed comparisons and decimal sums, each killed by a named test of Cep.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class TypedFieldMutants
{
    internal static readonly Mutant[] Mutants =
    [
        new("The index misses an escaped item", "src/Cep/Matching/RuleIndex.cs",
            Find: "isTyped && _field.IsLabel", Replace: "!isTyped && _field.IsLabel",
            Replicas: 4, KilledBy: "Escapes_hide_no_item"),
        new("The outline misses an escaped item", "src/Cep/Conditions/RuleOutline.cs",
            Find: "!label.IsEmpty && AnyItem", Replace: "label.IsEmpty && AnyItem",
            Replicas: 4, KilledBy: "Escapes_hide_no_item"),
        new("A restored alarm loses its fraction", "src/Cep/Engine/OpenAlarmsForm.cs",
            Find: "alarm.Total.Fraction > 0", Replace: "alarm.Total.Fraction < 0",
            Replicas: 4, KilledBy: "Sums_are_exact_and_survive_a_restore"),
        new("The digest ignores the fraction of a threshold", "src/Cep/Rule.cs",
            Find: "WriteInt64(fraction)", Replace: "WriteInt64(0)",
            Replicas: 4, KilledBy: "Sums_are_exact_and_survive_a_restore"),
        new("A full window loses fractions", "src/Cep/KeyWindow.cs",
            Find: ".Pack()", Replace: ".Whole",
            Replicas: 4, KilledBy: "A_full_window_stays_exact"),
        new("Level 2 adds decimals", "src/Cep/RuleCompiler.cs",
            Find: "isNumber && isTyped", Replace: "isNumber",
            Replicas: 4, KilledBy: "An_upgrade_keeps_the_sums_of_integers"),
        new("Chained rules skip decimals", "src/Cep/AlarmPartCompiler.cs",
            Find: "if (isTyped)", Replace: "if (!isTyped)",
            Replicas: 4, KilledBy: "Conditions_on_alarms_have_types"),
    ];

    private static readonly NamedTests Tests = new("TypedFieldTests", "tests/Cep.Tests", "Cep");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(mutant => mutant.Name == name));
}
