namespace Massif.Cep;

/// <summary>A place/transition net. Markings and arcs list a place once for each token.</summary>
/// <param name="Start">The initial marking.</param>
/// <param name="End">The final marking; empty if a case ends whenever no transition is enabled.</param>
/// <param name="Transitions">The transitions.</param>
public sealed record PetriNet(IReadOnlyList<string> Start, IReadOnlyList<string> End, IReadOnlyList<NetTransition> Transitions);

/// <summary>A transition of a <see cref="PetriNet"/>.</summary>
/// <param name="Activity">The activity that fires it; empty if it is silent.</param>
/// <param name="From">The tokens that it consumes.</param>
/// <param name="To">The tokens that it produces.</param>
public sealed record NetTransition(string Activity, IReadOnlyList<string> From, IReadOnlyList<string> To);
