namespace Massif.Analysis.Rori;

/// <summary>A countermeasure with its RORI in percent.</summary>
public sealed record RankedCountermeasure(Countermeasure Countermeasure, decimal Rori);

/// <summary>Two countermeasures applied together, with their joint mitigation, cost and RORI.</summary>
public sealed record RankedPair(Countermeasure First, Countermeasure Second, decimal Mitigation, decimal Cost, decimal Rori);

/// <summary>Ranks countermeasures. Decimal arithmetic gives every replica the same order.</summary>
public static class RoriRanking
{
    /// <summary>Returns the countermeasures, best first. Equal ones keep their order.</summary>
    public static IReadOnlyList<RankedCountermeasure> Rank(RoriModel model)
    {
        var rated = model.Countermeasures.Select(one => new RankedCountermeasure(one, model.RoriOf(one)));
        return [.. rated.OrderByDescending(one => one.Rori)];
    }

    /// <summary>Returns all pairs of countermeasures, best first.</summary>
    public static IReadOnlyList<RankedPair> RankPairs(RoriModel model)
    {
        var all = model.Countermeasures;
        var pairs = all.SelectMany((first, index) => all.Skip(index + 1).Select(second => Combine(model, first, second)));
        return [.. pairs.OrderByDescending(pair => pair.Rori)];
    }

    private static RankedPair Combine(RoriModel model, Countermeasure first, Countermeasure second)
    {
        // The overlap of the coverages is unknown, so take the mean of its lower and upper bound.
        var overlap = (Math.Max(0, first.Coverage + second.Coverage - 1) + Math.Min(first.Coverage, second.Coverage)) / 2;
        var mitigation = first.Mitigation + second.Mitigation - (overlap * Math.Min(first.Effectiveness, second.Effectiveness));
        var cost = first.Cost + second.Cost;
        return new(first, second, mitigation, cost, model.RoriOf(mitigation, cost));
    }
}
