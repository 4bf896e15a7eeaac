using Massif.Configuration;

namespace Massif.Mis.Edge.Processing.Parsers;

/// <summary>Runs the examples of the shipped parsers, which loading a set does not do.</summary>
public static class ShippedExamples
{
    /// <summary>Returns how the examples of the shipped parsers in a set fail with all parsers of that set.</summary>
    public static IReadOnlyList<ConfigError> FailuresIn(ParserSet set)
    {
        var errors = new ConfigErrors();
        foreach (var file in set.Files.Intersect(ParserSet.Standard.Files)) ParserFile.Check(file, set.Translator, errors);
        return errors.Items;
    }
}
