namespace Massif.Analysis.Rori;

/// <summary>The inputs for ranking countermeasures by their return on response investment (RORI).</summary>
/// <param name="Ale">The annual loss expectancy without a countermeasure.</param>
/// <param name="Aiv">The annual infrastructure value: the fixed cost of the security equipment.</param>
/// <param name="Countermeasures">The candidates.</param>
public sealed record RoriModel(decimal Ale, decimal Aiv, IReadOnlyList<Countermeasure> Countermeasures)
{
    /// <summary>Returns the RORI in percent of a response that prevents a share of the loss at an annual cost.</summary>
    public decimal RoriOf(decimal mitigation, decimal cost) => 100 * ((Ale * mitigation) - cost) / (cost + Aiv);

    /// <summary>Returns the RORI of a countermeasure in percent.</summary>
    internal decimal RoriOf(Countermeasure countermeasure) => RoriOf(countermeasure.Mitigation, countermeasure.Cost);
}

/// <summary>A possible response to a threat.</summary>
/// <param name="Name">The name.</param>
/// <param name="Effectiveness">The share of the covered loss that it prevents, from 0 to 1.</param>
/// <param name="Coverage">The share of the attack surface that it covers, from 0 to 1.</param>
/// <param name="Cost">Its annual cost.</param>
/// <param name="Context">The context of the response policy that implements it.</param>
public sealed record Countermeasure(string Name, decimal Effectiveness, decimal Coverage, decimal Cost, string? Context)
{
    /// <summary>Gets the share of the whole loss that it prevents.</summary>
    public decimal Mitigation => Effectiveness * Coverage;
}
