using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Signs a text that all cores use from the same place of their order on, and waits until they have it.</summary>
internal static class Decision
{
    /// <summary>Makes the decision, or writes a proposal if it needs approval. Returns the exit code; what went wrong is printed.</summary>
    public static async Task<int> MakeAsync(DomainSession session, string kind, string text, CancellationToken cancel)
    {
        if (session.ReadKey() is not var (id, key)) return ExitCodes.Usage;
        using var owned = key;
        if (session.NeedsApproval(kind, id))
        {
            if (kind == DecisionKind.Rules && session.RulesRead is { } read)
                text = new RulesDecision(text, RulesDecision.HashOf(read)).ToString();
            return ProposalFile.Create(session, SignedText.Propose(session.Domain, kind, id, key, TimeProvider.System.GetUtcNow(), text));
        }

        using var client = session.Connect();
        var troubles = kind == DecisionKind.Rules && session.RulesRead is { } before
            ? await DecisionMaker.ReplaceRulesAsync(client, session.Domain, id, key, (before, text), cancel)
            : await DecisionMaker.MakeAsync(client, session.Domain, kind, id, key, text, cancel);
        foreach (var trouble in troubles) session.Say(trouble);
        return troubles.Count == 0 ? ExitCodes.Ok : ExitCodes.Failed;
    }
}
