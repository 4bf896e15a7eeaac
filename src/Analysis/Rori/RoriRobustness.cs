using static System.FormattableString;

namespace Massif.Analysis.Rori;

/// <summary>A change of one input, and the ranking that results.</summary>
/// <param name="Input">The key of the input, such as <c>ale</c> or <c>cost</c>.</param>
/// <param name="Of">The countermeasure to which it belongs; null for <c>ale</c> and <c>aiv</c>.</param>
/// <param name="From">The estimate.</param>
/// <param name="To">Half or double the estimate. Shares stop at 1.</param>
/// <param name="Order">The names of the countermeasures, best first.</param>
/// <param name="Best">The best countermeasure; null if no RORI is above 0.</param>
public sealed record RoriVariation(string Input, string? Of, decimal From, decimal To, IReadOnlyList<string> Order, string? Best)
{
    /// <summary>Returns the position of a countermeasure, starting at 1.</summary>
    public int RankOf(string name) => Order.TakeWhile(other => other != name).Count() + 1;
}

/// <summary>Checks whether a ranking survives halving and doubling each input, one at a time.</summary>
public sealed class RoriRobustness
{
    /// <summary>Ranks a model and its variations.</summary>
    public RoriRobustness(RoriModel model)
    {
        Ranking = RoriRanking.Rank(model);
        Best = BestOf(Ranking);
        var all = Variations(model with { Countermeasures = [.. Ranking.Select(one => one.Countermeasure)] }).ToList(); // A tie is no flip.
        Tried = all.Count;
        Flips = [.. all.Where(one => one.Best != Best || !one.Order.SequenceEqual(Names(Ranking))).OrderBy(one => one.Best == Best)];
    }

    /// <summary>Gets the ranking with the given estimates.</summary>
    public IReadOnlyList<RankedCountermeasure> Ranking { get; }

    /// <summary>Gets the best countermeasure; null if no RORI is above 0.</summary>
    public string? Best { get; }

    /// <summary>Gets the number of variations.</summary>
    public int Tried { get; }

    /// <summary>Gets the variations that change the best choice, followed by those that only change the order.</summary>
    public IReadOnlyList<RoriVariation> Flips { get; }

    /// <summary>Gets the result in two sentences.</summary>
    public string Summary => (Best is null ? "No countermeasure saves more than it costs. " : $"\"{Best}\" is the best choice. ")
        + (Flips.Count(one => one.Best != Best), Flips.Count) switch
        {
            (_, 0) => "The ranking survives halving or doubling any one input.",
            (0, var count) => Invariant($"This survives halving or doubling any one input; the order changes in {count} of {Tried} cases."),
            var (count, _) => Invariant($"Halving or doubling one input changes this in {count} of {Tried} cases."),
        };

    /// <summary>Formats an input.</summary>
    public static string Format(decimal value) => Invariant($"{value:#,0.########}");

    /// <summary>Returns the position of a countermeasure, starting at 1.</summary>
    public int RankOf(string name) => Names(Ranking).TakeWhile(other => other != name).Count() + 1;

    /// <summary>Returns the variations that move a countermeasure, or change whether it is the best choice.</summary>
    public IReadOnlyList<RoriVariation> FlipsOf(string name) =>
        [.. Flips.Where(one => one.RankOf(name) != RankOf(name) || (one.Best == name) != (Best == name))];

    /// <summary>Describes one of <see cref="Flips"/> in a sentence.</summary>
    public string Describe(RoriVariation flip)
    {
        var input = flip.Of is null ? flip.Input.ToUpperInvariant() : $"the {flip.Input} of \"{flip.Of}\"";
        var (up, down) = flip.Order.Zip(Names(Ranking)).FirstOrDefault(pair => pair.First != pair.Second);
        var result = flip.Best == Best ? $"\"{up}\" overtakes \"{down}\"" : flip.Best is null ? "none pays off" : $"\"{flip.Best}\" wins";
        return $"If {input} is {Format(flip.To)} instead of {Format(flip.From)}, {result}.";
    }

    private static IEnumerable<RoriVariation> Variations(RoriModel model)
    {
        return Vary("ale", null, model.Ale, decimal.MaxValue, value => model with { Ale = value })
            .Concat(Vary("aiv", null, model.Aiv, decimal.MaxValue, value => model with { Aiv = value }))
            .Concat(model.Countermeasures.SelectMany(one =>
                Vary("effectiveness", one.Name, one.Effectiveness, 1, value => With(one with { Effectiveness = value }))
                    .Concat(Vary("coverage", one.Name, one.Coverage, 1, value => With(one with { Coverage = value })))
                    .Concat(Vary("cost", one.Name, one.Cost, decimal.MaxValue, value => With(one with { Cost = value })))));

        RoriModel With(Countermeasure changed) =>
            model with { Countermeasures = [.. model.Countermeasures.Select(one => one.Name == changed.Name ? changed : one)] };
    }

    private static IEnumerable<RoriVariation> Vary(string input, string? of, decimal estimate, decimal max, Func<decimal, RoriModel> set) =>
        from value in new[] { estimate / 2, Math.Min(max, estimate * 2) }
        where value != estimate
        let ranking = RoriRanking.Rank(set(value))
        select new RoriVariation(input, of, estimate, value, [.. Names(ranking)], BestOf(ranking));

    private static string? BestOf(IReadOnlyList<RankedCountermeasure> ranking) =>
        ranking is [{ Rori: > 0 } best, ..] ? best.Countermeasure.Name : null;

    private static IEnumerable<string> Names(IEnumerable<RankedCountermeasure> ranking) => ranking.Select(one => one.Countermeasure.Name);
}
