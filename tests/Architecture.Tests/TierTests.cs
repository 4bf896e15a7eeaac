using System.Reflection;

namespace Massif.Architecture.Tests;

public sealed class TierTests
{
    /// <summary>On a machine that has the tools, a misplaced test would pass unnoticed and then fail the fast tier elsewhere.</summary>
    [Fact]
    public void A_test_that_may_be_skipped_is_not_in_the_fast_tier()
    {
        var skippable = Directory.GetDirectories(Path.Combine(Repository.Root, "tests"), "*.Tests")
            .Select(project => Path.Combine(project, "bin", "Release", "net11.0", $"Massif.{Path.GetFileName(project)}.dll"))
            .Where(File.Exists)
            .SelectMany(file => Assembly.LoadFrom(file).ExportedTypes)
            .SelectMany(type => type.GetMethods())
            .Where(method => method.CustomAttributes.Any(attribute => MaySkip(attribute.AttributeType)))
            .ToList();
        Assert.NotEmpty(skippable);
        Assert.Empty(
            from method in skippable
            where !method.CustomAttributes.Concat(method.DeclaringType!.CustomAttributes).Any(IsTier)
            select $"{method.DeclaringType}.{method.Name}");
    }

    private static bool MaySkip(Type attribute) => attribute.IsSubclassOf(typeof(FactAttribute)) && attribute != typeof(TheoryAttribute);

    private static bool IsTier(CustomAttributeData attribute) =>
        attribute.AttributeType == typeof(TraitAttribute) && attribute.ConstructorArguments[1].Value is Tier.System or Tier.Deep;
}
