using System.Security.Cryptography;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Signing;

namespace Massif.Admin;

/// <summary>An operator's access to resilient storage. The methods throw <see cref="EvidenceException"/>.</summary>
internal sealed class EvidenceSession(DomainSession session) : IDisposable
{
    public DomainSession Session => session;

    public VotingClient Cores { get; } = session.Connect();

    public EvidenceClient Store => new(Cores);

    /// <summary>Gets this operator; null if the directory has no signing key of the domain.</summary>
    public DomainOperator? Operator
    {
        get
        {
            using var key = session.FindKey();
            return session.Domain.Operators.FirstOrDefault(one => one.Key.Equals(key?.PublicKey));
        }
    }

    /// <summary>Makes a decision, and waits until it is applied.</summary>
    public async Task DecideAsync(string kind, string text, CancellationToken cancel)
    {
        var (id, key) = session.ReadKey() ?? throw new EvidenceException("Keeping and reading evidence require a signed decision.");
        using var owned = key;
        if (await DecisionMaker.MakeAsync(Cores, session.Domain, kind, id, key, text, cancel) is [_, ..] errors)
            throw new EvidenceException(string.Join('\n', errors));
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
            && Operator is { Role: OperatorRole.Admin } admin && !session.NeedsApproval(DecisionKind.Signing, admin.Id))
        {
            try
            {
                await DecideAsync(DecisionKind.Signing, ApiJson.Write(Deal(key, cancel)) + "\n", cancel);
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

    public void Dispose() => Cores.Dispose();
}
