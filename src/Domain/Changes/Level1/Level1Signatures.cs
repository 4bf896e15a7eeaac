namespace Massif.Domain;

/// <summary>Which signed decisions release 0.1.0 lets into the total order. All replicas of a level-1 domain must vote alike.</summary>
internal static class Level1Signatures
{
    public static bool Supports(string kind, bool isPrecise) => !isPrecise && DecisionKind.Released.Contains(kind);

    public static bool Allows(OperatorRole role, string kind) =>
        role != OperatorRole.Analyst || kind is not (DecisionKind.Outputs or DecisionKind.People);
}
