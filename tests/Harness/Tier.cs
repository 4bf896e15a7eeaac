namespace Massif.Tests.Support;

/// <summary>The trait that takes a test out of the fast tier: <c>[Trait(Tier.Name, Tier.System)]</c>. Deep wins over System.</summary>
public static class Tier
{
    public const string Name = "Tier";

    /// <summary>Needs real node processes, a browser, a server, root, or any program besides the SDK and the base system.</summary>
    public const string System = "System";

    /// <summary>Mutants, seed sweeps, random faults, and whatever else takes too long for every change.</summary>
    public const string Deep = "Deep";

    /// <summary>Runs in the fast tier and again in the deep tier, with the numbers of <see cref="Cases(int)"/>.</summary>
    public const string FastAndDeep = "FastAndDeep";

    /// <summary>As a second trait of a system test: it runs again in the deep tier, and does more if <see cref="IsDeep"/>.</summary>
    public const string AgainInDeep = FastAndDeep;

    /// <summary>Gets whether the deep tier is running.</summary>
    public static bool IsDeep => Environment.GetEnvironmentVariable("MASSIF_TEST_TIER") == Deep;

    /// <summary>Returns how many cases a randomized test tries: a tenth in the fast tier, otherwise all.</summary>
    public static int Cases(int all) => Cases(all, fast: all / 10);

    /// <summary>Returns how many cases a test tries, for which a tenth would be too few.</summary>
    public static int Cases(int all, int fast) => Environment.GetEnvironmentVariable("MASSIF_TEST_TIER") == "Fast" ? fast : all;
}

/// <summary>
/// The trait of a test that keeps a processor busy, in a project that also has tests with real timeouts:
/// <c>[Trait(TestLoad.Name, TestLoad.Cpu)]</c>. It runs with the projects that only compute.
/// </summary>
public static class TestLoad
{
    public const string Name = "Load";
    public const string Cpu = "Cpu";
}
