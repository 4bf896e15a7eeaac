using System.Reflection;

namespace Massif.Simulation;

/// <summary>What is simulated, and who works against it.</summary>
/// <remarks>
/// A scenario is a class with a static property of this type, which <see cref="All"/> finds. If it causes faults or has checks, the
/// class is also a <see cref="Driver"/>, and adds itself to its plan.
/// </remarks>
public sealed record Scenario
{
    private static readonly Lazy<Scenario[]> Declared = new(FindDeclared);

    private readonly Func<RunSettings, Action<string>?, SeedOutcome> _run;

    /// <summary>Declares a scenario of a whole domain.</summary>
    internal Scenario(string name, string description, Func<RunSettings, Prng, RunPlan> draw)
        : this(name, description, (RunSettings settings, Action<string>? lines) => DomainWorld.Run(settings, draw, lines)) =>
        Draw = draw;

    /// <summary>Declares a scenario that has another world.</summary>
    internal Scenario(string name, string description, Func<RunSettings, Action<string>?, SeedOutcome> run)
    {
        Name = name;
        Description = description;
        _run = run;
    }

    /// <summary>Gets all scenarios, ordered by name.</summary>
    public static IReadOnlyList<Scenario> All => Declared.Value;

    /// <summary>Gets the scenario that runs if none is named.</summary>
    public static Scenario Default => Find("Mixed")!;

    /// <summary>Gets the value of <c>--scenario</c>.</summary>
    public string Name { get; }

    /// <summary>Gets its description.</summary>
    public string Description { get; }

    /// <summary>Gets the numbers of cores that the sweep tries. The fast tier uses the first.</summary>
    public IReadOnlyList<int> SweepSizes { get; internal init; } = [4, 7];

    /// <summary>Gets how many shares of the sweep's time each size has: more if runs are long and differ much.</summary>
    public int SweepWeight { get; internal init; } = 1;

    /// <summary>Gets the function that draws the plan of a run; null if the scenario has another world.</summary>
    internal Func<RunSettings, Prng, RunPlan>? Draw { get; }

    /// <summary>Gets the number of cores that it has even if fewer are requested.</summary>
    internal int MinReplicas { get; init; }

    /// <summary>Returns the scenario with a name in any letter case; null if there is none.</summary>
    public static Scenario? Find(string name) => All.FirstOrDefault(one => one.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Runs one seed to its end.</summary>
    /// <param name="settings">Which run.</param>
    /// <param name="lines">Receives the trace as text; null if nobody reads it.</param>
    public SeedOutcome Run(RunSettings settings, Action<string>? lines = null) =>
        _run(settings with { Replicas = Math.Max(MinReplicas, settings.Replicas) }, lines);

    /// <inheritdoc />
    public override string ToString() => Name;

    private static Scenario[] FindDeclared() =>
    [
        .. from type in typeof(Scenario).Assembly.GetTypes()
           where type != typeof(Scenario)
           from property in type.GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
           where property.PropertyType == typeof(Scenario)
           let scenario = (Scenario)property.GetValue(null)!
           orderby scenario.Name
           select scenario,
    ];
}

/// <summary>One run of a scenario.</summary>
/// <param name="Seed">Every choice comes from it.</param>
/// <param name="Replicas">Number of replicas, 4 to 16; f is the largest that fits.</param>
public sealed record RunSettings(ulong Seed, int Replicas)
{
    /// <summary>
    /// Gets the number of Byzantine replicas; null: the seed decides, up to f. More than f shows that the checks can fail.
    /// </summary>
    public int? Byzantine { get; init; }
}
