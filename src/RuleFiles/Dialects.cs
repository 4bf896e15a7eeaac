using Massif.Domain;
using Massif.Query;

namespace Massif.RuleFiles;

/// <summary>Selects what conditions mean in a domain.</summary>
public static class Dialects
{
    /// <summary>Returns the dialect of a feature level.</summary>
    public static Dialect At(int featureLevel)
    {
        if (Feature.DecodedValues.IsAt(featureLevel)) return Dialect.Decoded;
        return Feature.TypedFields.IsAt(featureLevel) ? Dialect.Typed : Dialect.Untyped;
    }

    /// <summary>Returns the dialect of a domain's epoch.</summary>
    public static Dialect Of(DomainDescription domain) => At(domain.FeatureLevel);

    /// <summary>Returns a dialect and then the earlier ones. What a domain accepted at an earlier level may be valid only there.</summary>
    public static IEnumerable<Dialect> DownFrom(Dialect newest) => Enum.GetValues<Dialect>().Where(one => one <= newest).Reverse();
}
