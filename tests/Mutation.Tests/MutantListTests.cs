using Massif.Mutation.Inputs;

namespace Massif.Mutation.Tests;

/// <summary>Mutants run in the deep tier. This test reports at once when a change leaves one behind.</summary>
public sealed class MutantListTests
{
    [Fact]
    public void Names_are_unique_and_every_patch_matches_exactly_once_and_every_named_test_exists()
    {
        var mutants = MutantFiles.Read(Checkout.Root);
        var tests = new TestIndex(Checkout.Root);
        var errors = new List<string>();
        foreach (var mutant in mutants)
        {
            if (Record.Exception(() => Trial.Resolve(Checkout.Root, mutant, tests)) is { } error)
                errors.Add($"{mutant}: {error.Message}");
        }

        Assert.NotEmpty(mutants);
        Assert.True(errors.Count == 0, string.Join(Environment.NewLine, errors));
    }
}
