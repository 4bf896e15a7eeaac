using System.Security.Cryptography;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Signing;

namespace Massif.Admin;

/// <summary>An operator's access to resilient storage. The methods throw <see cref="EvidenceException"/>.</summary>
internal sealed class EvidenceOperations(DomainSession session)
{
    public DomainSession Session => session;

    public VotingClient Cores => session.Cores;

    public EvidenceClient Store => new(Cores);

    /// <summary>Returns why the user cannot use the store; null if they can.</summary>
    public static string? WhyUnavailable(OperationContext context) =>
        context.Has(Feature.Evidence) ? context.WhyRestricted("evidence") : EvidenceApi.NeedsUpgrade;

    /// <summary>Makes a decision without proposing it, and waits until it is applied.</summary>
    public static async Task DecideAsync(OperationContext context, string kind, string text, CancellationToken cancel)
    {
        try
        {
            if (await context.SubmitAsync(kind, text, cancel) is [_, ..] errors) throw new EvidenceException(string.Join('\n', errors));
        }
        catch (OperationException unsigned)
        {
            throw new EvidenceException($"{unsigned.Message}\nKeeping and reading evidence require a signed decision.");
        }
    }

    /// <summary>Generates a signing key for the current custodians.</summary>
    public SigningDealing Deal(SigningResponse current, CancellationToken cancel)
    {
        session.Say("Generating a key for signing exports, and dealing its shares to the cores. This can take a minute.");
        return SigningShares.Deal(session.Domain, current.Revision, RandomNumberGenerator.GetBytes, cancel);
    }

    /// <summary>Deals a key if one is due and this operator may do so alone. Returns the usable key; null after a warning.</summary>
    public async Task<SigningResponse?> EnsureKeyAsync(CancellationToken cancel)
    {
        var (key, error) = (await Store.GetKeyAsync(cancel), (string?)null);
        if (key.Dealing?.IsCurrent(session.Domain) != true
            && session.FindOperator() is { Role: OperatorRole.Admin } admin && !session.NeedsApproval(DecisionKind.Signing, admin.Id))
        {
            try
            {
                await DecideAsync(session, DecisionKind.Signing, ApiJson.Write(Deal(key, cancel)) + "\n", cancel);
                session.Say("The signing key is ready.");
            }
            catch (EvidenceException rejected)
            {
                error = rejected.Message; // Irrelevant if a concurrent command has dealt one.
            }

            key = await Store.GetKeyAsync(cancel);
        }

        if (key.Dealing?.IsCurrent(session.Domain) == true) return key;
        if (error is not null) session.Say(error);
        var isUsable = key.Dealing?.IsUsable(session.Domain) == true;
        session.Say($"WARNING: {(isUsable ? "the cores have changed since the signing key was dealt" : "no key can sign exports")}. "
            + "An administrator must run: massif evidence deal");
        if (session.Domain.Approvals.For(DecisionKind.Signing) is { Admins: > 1 } rule)
            session.Say($"That writes a proposal for {rule}: massif proposal sign FILE, then massif proposal submit FILE");
        return isUsable ? key : null;
    }
}
