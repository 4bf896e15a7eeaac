namespace Massif.Domain;

/// <summary>A behavior or format that all nodes of a domain must switch on together.</summary>
public enum Feature
{
    /// <summary>Replicated state is stored in its own records, written by the canonical encoder.</summary>
    StoredRecords,

    /// <summary>The cores enforce a decision's row in the table of kinds when they apply it, and parse its text strictly.</summary>
    DecisionRights,

    /// <summary>Massif's own check, not the zstd library, decides whether a compressed frame is valid.</summary>
    StrictFrames,
}

/// <summary>The feature level at which each feature begins. Code asks for a feature, never for a number.</summary>
public static class Features
{
    /// <summary>Returns the first level that has the feature.</summary>
    public static int Level(this Feature feature) => feature switch
    {
        Feature.StoredRecords or Feature.DecisionRights or Feature.StrictFrames => FeatureLevels.Level3,
        _ => throw new ArgumentOutOfRangeException(nameof(feature)),
    };

    /// <summary>Returns whether the feature is in effect at a level.</summary>
    public static bool IsAt(this Feature feature, int level) => level >= feature.Level();

    /// <summary>Returns whether the feature is in effect in the domain's epoch.</summary>
    public static bool Has(this DomainDescription domain, Feature feature)
    {
        ArgumentNullException.ThrowIfNull(domain);
        return feature.IsAt(domain.FeatureLevel);
    }
}
