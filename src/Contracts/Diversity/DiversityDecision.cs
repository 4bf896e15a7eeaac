using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision that replaces the image pool.</summary>
/// <param name="Replaces">The revision of the current pool.</param>
/// <param name="Pool">The new pool; an empty one removes it.</param>
/// <param name="Running">What cores run. The others keep their image.</param>
public sealed record DiversityDecision(long Replaces, ImagePool Pool, IReadOnlyList<CoreImage> Running)
{
    /// <summary>Parses the text of a decision. Returns null if it has errors.</summary>
    public static DiversityDecision? Parse(string text, ConfigErrors errors)
    {
        var decision = DecisionJson.TryRead<DiversityDecision>(text, errors);
        if ((decision is null ? "the text is not an image pool" : decision.Pool.Check()) is not { } error) return decision;
        errors.Add(DecisionKind.Diversity, 0, "", error);
        return null;
    }

    /// <summary>Returns what the cores run once it is applied.</summary>
    public IReadOnlyList<CoreImage> RunningAfter(DiversityState state, DomainDescription domain)
    {
        return Pool.Images.Count == 0
            ? []
            : [.. domain.Replicas.SelectMany(core => Running.Concat(state.Running).Where(one => one.Core == core.Id).Take(1))];
    }

    /// <summary>Returns why it does not fit the domain, or null.</summary>
    public string? Check(DiversityState state, DomainDescription domain)
    {
        if (!Running.All(one => ImagePool.IsName(one.Core) && ImagePool.IsName(one.Image))) return $"a name must be {ImagePool.NameForm}";
        if (Running.FirstOrDefault(one => domain.Find(one.Core)?.Role != NodeRole.Core) is { } stranger)
            return $"{stranger.Core} is not a core; write CORE=REPORT with one of {string.Join(", ", domain.Replicas)}";
        if (Running.DistinctBy(one => one.Core).Count() < Running.Count) return "a core has two images";
        return RunningAfter(state, domain).FirstOrDefault(one => !Pool.Images.Contains(one.Image)) is { } missing
            ? $"{missing.Core} runs {missing.Image}, which is not in the new pool; add {missing.Core}=REPORT"
            : null;
    }

    /// <summary>Returns the changes for the history.</summary>
    public IReadOnlyList<Change> Describe() =>
    [
        Change.Of("diversity.replaced", ("images", Pool.Images.Count), ("candidates", string.Join(", ", Pool.Candidates))),
        .. Running.Select(one => Change.Of("diversity.running", ("core", one.Core), ("image", one.Image))),
    ];

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}
