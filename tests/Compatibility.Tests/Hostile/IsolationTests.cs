using Massif.Compatibility.Tests.Replay;
using Massif.Domain;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>G12: no input makes an application of a core throw, allocate out of proportion, or differ after a restart.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class IsolationTests
{
    private const int Large = 32 * 1024, Largest = 480 * 1024;

    private static readonly string[] LongLogs = ["detection", "domain", "limits", "permissions", "signatures", "syntax"];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(2, 24)];

    private static IEnumerable<string> Logs => Directory.GetFiles(Corpus.PathOf(Corpus.Releases.Last(), "replay"))
        .Select(path => Path.GetFileName(path).Split('.')[0]).Order(StringComparer.Ordinal);

    [Fact]
    public void Hostile_input_harms_no_application()
    {
        var run = new HostileRun(seed: 1, FeatureLevels.Newest, Large, returns: true);
        foreach (var log in Logs.Except(LongLogs)) run.Play(log);
        run.PlayTenantAndKeptAlarm();

        // Add a valid decision for an unchanged application to the examples.
        using var core = new CoreAdapter(Fuzzing.Seeds.Description, Fuzzing.Seeds.Rules, new MemoryDisk());
        Assert.Empty(core.Applications.All.Select(application => application.GetType()).Except(run.Changed));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Worst_cases_of_patterns_raise_an_alarm_and_leave_other_rules_working()
    {
        var raised = new HostileRun(seed: 1, FeatureLevels.Newest, Large, returns: false).PlayCostlyPatterns();
        Assert.Superset(new HashSet<string> { "massif-rule-cost", "ordinary" }, raised.ToHashSet());
    }

    /// <summary>Release 0.2.0 cuts an edge's report inside a surrogate pair, and level 2 must stay as it is.</summary>
    [Fact]
    public void The_known_divergence_of_level_2_is_found()
    {
        var error = Assert.Throws<InvalidOperationException>(() => new HostileRun(1, FeatureLevels.Level2, Large, true).Play("commands"));
        Assert.StartsWith("The state of commands differs", error.InnerException!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [Trait(Tier.Name, Tier.Deep)]
    [MemberData(nameof(Seeds))]
    public void Hostile_input_of_many_seeds_harms_no_application(int seed)
    {
        var level = seed % 5 == 0 ? FeatureLevels.Level2 : FeatureLevels.Newest;
        var run = new HostileRun(seed, level, seed % 3 == 0 ? Largest : Large, returns: seed % 2 == 0);
        foreach (var log in Logs.Where(name => name != "tenants" || Feature.Tenants.IsAt(level)))
            run.Play(log, mustBeEqual: Feature.StoredRecords.IsAt(level));
    }
}
