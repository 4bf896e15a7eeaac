namespace Massif.Domain;

/// <summary>Which signed decisions release 0.1.0 lets into the total order. All replicas of a level-1 domain must vote alike.</summary>
internal static class Level1Signatures
{
    public static bool Supports(string kind, bool isPrecise) =>
        !isPrecise && kind is "domain" or "rules" or "outputs" or "people" or "alarms" or "commands";

    public static bool Allows(OperatorRole role, string kind) =>
        role != OperatorRole.Analyst || kind is not ("outputs" or "people");
}
