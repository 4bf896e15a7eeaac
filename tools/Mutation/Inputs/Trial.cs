namespace Massif.Mutation.Inputs;

/// <summary>A mutant whose names are resolved: all that is needed to run it.</summary>
/// <param name="Mutant">The mutant.</param>
/// <param name="Mutated">The project that is patched.</param>
/// <param name="Sources">The patched text of each file, by its path from the root.</param>
/// <param name="Host">The test project whose built assemblies run against the mutant.</param>
/// <param name="Test">The test that must fail, or null for the simulation.</param>
internal sealed record Trial(Mutant Mutant, Project Mutated, Dictionary<string, string> Sources, Project Host, TestMethod? Test)
{
    /// <summary>The output of this project has the simulation together with the packages that it needs.</summary>
    private const string SimulationHost = "tests/Simulation.Tests";

    /// <exception cref="InvalidDataException">A patch or the name of the test does not fit the repository.</exception>
    public static Trial Resolve(string root, Mutant mutant, TestIndex tests)
    {
        var sources = mutant.Apply(root);
        if (sources.Keys.Select(file => Project.Containing(root, file)).Distinct().ToList() is not [{ } mutated])
            throw new InvalidDataException("the patches must all lie in one project");

        var test = mutant.Test is null ? null : tests.Find(mutant.Test);
        return new(mutant, mutated, sources, test?.Project ?? new Project(root, SimulationHost), test);
    }
}
