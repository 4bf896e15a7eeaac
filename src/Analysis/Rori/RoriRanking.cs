namespace Massif.Analysis.Rori;

/// <summary>A countermeasure with its RORI in percent.</summary>
public sealed record RankedCountermeasure(Countermeasure Countermeasure, decimal Rori);

/// <summary>Ranks countermeasures.</summary>
public static class RoriRanking
{
    /// <summary>Returns the countermeasures, best first. Equal ones keep their order.</summary>
    public static IReadOnlyList<RankedCountermeasure> Rank(RoriModel model)
    {
        ArgumentNullException.ThrowIfNull(model);
        decimal RoriOf(Countermeasure one) => 100 * ((model.Ale * one.Effectiveness * one.Coverage) - one.Cost) / (one.Cost + model.Aiv);
        return [.. model.Countermeasures.Select(one => new RankedCountermeasure(one, RoriOf(one))).OrderByDescending(one => one.Rori)];
    }
}
