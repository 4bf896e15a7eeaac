namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the interval between cuts (T1), in agreed time (T9) and in the time order (T10).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class TimingMutants
{
    private const string Reports = "src/Reb.Protocol/Order/TotalOrder.Reports.cs";
    private const string Order = "src/Replicated/Detection/TimeOrder.cs";
    private const string Policy = "src/Replicated/Detection/WatermarkPolicy.cs";
    private const string Rate = "Heavy_load_halves_the_cut_rate_unless_something_urgent_waits";
    private const string Urgent = "Under_load_urgent_batches_get_cuts_at_once_and_bulk_batches_every_fourth";
    private const string Steps = "Agreed_time_ignores_unsynchronized_clocks_that_step_back_or_far_ahead";
    private const string Pair = "Both_machines_of_a_paired_edge_count_until_one_is_silent_for_a_minute";

    private static readonly Mutant[] OfCuts =
    [
        new("Load does not lower the cut rate (T1)", Reports,
            Find: "IsUnderLoad ? _options.BetweenBulkCutsMs : _options.BetweenCutsMs",
            Replace: "_options.BetweenCutsMs",
            Replicas: 4, KilledBy: $"{Rate} True False False 20"),
        new("Load delays urgent batches (T1)", Reports,
            Find: "open.Stream.Class == StreamClass.Urgent",
            Replace: "false",
            Replicas: 4, KilledBy: $"{Rate} True True False 40"),
        new("An urgent cut waits for the interval (T1)", Reports,
            Find: "if (WantsUrgentCut) return _firstReport;",
            Replace: "",
            Replicas: 4, KilledBy: Urgent),
        new("An urgent cut has bulk batches (T1)", Reports,
            Find: "chosen = _open.Where(IsUrgent);",
            Replace: "chosen = _open;",
            Replicas: 4, KilledBy: Urgent),
        new("Urgent batches starve bulk batches (T1)", Reports,
            Find: " && Position.Height % FullCutInterval != 0",
            Replace: "",
            Replicas: 4, KilledBy: Urgent),
        new("Urgent cuts ignore the feature level (T1)", Reports,
            Find: "_options.HasUrgentCuts && ",
            Replace: "",
            Replicas: 4, KilledBy: $"{Rate} True True False 40"),
        new("Cuts for a deadline never back off (T1)", Reports,
            Find: "_backoff.IntervalFor(due, _options.BetweenCutsMs)",
            Replace: "_options.BetweenCutsMs",
            Replicas: 5, KilledBy: "Clocks_that_are_ahead_cause_few_cuts_and_the_deadline_is_still_met"),
        new("Load delays deadlines (T1)", Reports,
            Find: "return left > 0 ?",
            Replace: "return left > 0 && _open.Count == 0 ?",
            Replicas: 4, KilledBy: "A_deadline_is_met_under_load_while_bulk_batches_wait"),
        new("Agreed time never catches up with unsynchronized clocks (T9)", Reports,
            Find: "return lead > 0 &&",
            Replace: "return lead == 0 &&",
            Replicas: 4, KilledBy: "Agreed_time_catches_up_with_unsynchronized_clocks_after_a_slow_cut"),
        new("Time is derived from a cut that precedes an outage (T9)", "src/Reb.Protocol/Order/TotalOrder.cs",
            Find: "if (isOld) return;",
            Replace: "",
            Replicas: 4, KilledBy: "Agreed_time_includes_an_outage_of_all_replicas_that_interrupted_a_cut"),
        new("An unsynchronized clock counts when it is behind (T9)", Reports,
            Find: "return lead > 0 &&",
            Replace: "return",
            Replicas: 4, KilledBy: $"{Steps} -1000"),
        new("An unsynchronized clock counts when it is far ahead (T9)", Reports,
            Find: " && lead <= _options.ClockLeadMaxMs * 1_000_000L",
            Replace: "",
            Replicas: 4, KilledBy: $"{Steps} 6000"),
    ];

    private static readonly Mutant[] OfTimeOrder =
    [
        new("An urgent batch is a watermark (T10)", Policy,
            Find: "if (isBulk) ofEdges",
            Replace: "ofEdges",
            Replicas: 4, KilledBy: "An_urgent_batch_is_no_watermark"),
        new("An urgent batch waits for its own edge (T10)", Policy,
            Find: "if (stream.Class == StreamClass.Urgent) ofEdges[stream.Source] = long.MaxValue;",
            Replace: "",
            Replicas: 4, KilledBy: "The_streams_of_one_edge_do_not_wait_for_each_other"),
        new("One machine is the watermark of a paired edge (T10)", Policy,
            Find: "Math.Min(time, ofEdges.GetValueOrDefault(edge, long.MaxValue))",
            Replace: "Math.Max(time, ofEdges.GetValueOrDefault(edge))",
            Replicas: 4, KilledBy: Pair),
        new("An incarnation is forgotten at the frontier (T10)", Order,
            Find: "_frontier - _policy.MemoryNanoseconds",
            Replace: "_frontier",
            Replicas: 4, KilledBy: Pair),
        new("An incarnation is never forgotten (T10)", Order,
            Find: "_frontier - _policy.MemoryNanoseconds",
            Replace: "long.MinValue",
            Replicas: 4, KilledBy: Pair),
        new("An edge without a batch is not waited for (T10)", Policy,
            Find: "edge.Index.Value, long.MinValue",
            Replace: "edge.Index.Value, long.MaxValue",
            Replicas: 4, KilledBy: "A_batch_waits_until_every_other_edge_has_a_later_one"),
        new("A batch can be later than its cut (T10)", Policy,
            Find: "LeadNanoseconds => 0",
            Replace: "LeadNanoseconds => TimeOrder.DelayNanoseconds",
            Replicas: 4, KilledBy: "An_edge_whose_clock_is_ahead_waits_at_most_150_ms_and_releases_nothing_of_others"),
        new("A flood evicts the batches of other edges (T10)", Policy,
            Find: "bytes.MaxBy(edge => (edge.Value, edge.Key)).Key",
            Replace: "null",
            Replicas: 4, KilledBy: "An_edge_that_floods_the_queue_loses_only_its_own_place"),
        new("A full queue evicts past overdue batches (T10)", Order,
            Find: "_held.Min.Time > Agreed - DelayNanoseconds && ",
            Replace: "",
            Replicas: 4, KilledBy: "A_full_queue_releases_overdue_batches_in_time_order"),
        new("Watermarks count at level 1 (T10)", Order,
            Find: "domain.Has(Feature.Watermarks)",
            Replace: "domain.FeatureLevel > 0",
            Replicas: 4, KilledBy: "Batches_that_wait_at_level_1_are_released_after_the_upgrade"),
    ];

    private static readonly Mutant[] OfDomain =
    [
        new("The watermark of one edge releases a batch (T10)", Policy,
            Find: "foreach (var edge in domain.Edges)",
            Replace: "foreach (var edge in domain.Edges.Take(1))",
            Replicas: 4, KilledBy: "TimeOrder", From: 20, Seeds: 100, Scenario: nameof(Scenario.Timely)),
        new("Every batch waits for the frontier (T10)", Policy,
            Find: "return watermark;",
            Replace: "return long.MinValue;",
            Replicas: 4, KilledBy: "Latency", Seeds: 20, Scenario: nameof(Scenario.Timely)),
    ];

    internal static readonly Mutant[] Mutants = [.. OfCuts, .. OfTimeOrder, .. OfDomain];

    private static readonly NamedTests CutTests = new("Order.CutTimingTests", "tests/Reb.Protocol.Tests/Order");
    private static readonly NamedTests TimeOrderTests =
        new("Detection.TimeOrderTests", "tests/Mis.Core.Tests/Detection", "Replicated", testProject: "Mis.Core");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Every_mutant_is_killed(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        if (OfDomain.Contains(mutant)) await Killing.CheckAsync(mutant);
        else (OfCuts.Contains(mutant) ? CutTests : TimeOrderTests).Check(mutant);
    }
}
