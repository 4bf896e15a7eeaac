using System.Text.RegularExpressions;

namespace Massif.Architecture.Tests;

/// <summary>Code asks for a named feature, never for a level.</summary>
public sealed partial class FeatureTests
{
    /// <summary>These leave the level itself out of a description of level 1. The list can only shrink.</summary>
    private static readonly string[] Exceptions = ["DomainDescription.cs", "DomainText.cs"];

    [Fact]
    public void No_code_compares_a_level_with_a_number()
    {
        var comparing = Repository.Sources().Where(source => Comparison().IsMatch(File.ReadAllText(source.Path)));
        Assert.Equal(Exceptions, comparing.Select(source => Path.GetFileName(source.Path)).Order(StringComparer.Ordinal));
    }

    [GeneratedRegex(@"([=!]=|[<>]=|(?<!=)[<>]|\bis|\bnot|Level:) FeatureLevels\.Level\d|[fF]eatureLevel(:|:? ([=!]=|[<>]=?|is)) \d")]
    private static partial Regex Comparison();
}
