using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using Massif.Replicated.Ledgers;
using Massif.Vault.Signing;

namespace Massif.Replicated.Signing;

/// <summary>Replaces the signing key with one that is dealt to the current custodians.</summary>
internal sealed class SigningHandler(DomainDescription domain, AgreedSigning signing, AgreedLedger ledger)
    : DecisionHandler<SigningDealing>(DecisionKind.Signing, signing.Name)
{
    private const int Size = SigningDealing.Bits / 8;

    protected override SigningDealing? Parse(string text, ConfigErrors errors) => SigningDealing.Parse(text, errors);

    protected override Rejection? Validate(SigningDealing request, DecisionContext context)
    {
        if (request.Replaces != signing.Current.Revision) return new(RejectionCodes.Conflict, "another key was dealt in the meantime");
        if (!request.IsCurrent(domain)) return Rejection.Invalid("the key must be shared 2f + 1 of n among the current custodians");
        return request is { Modulus: [>= 0x80, ..] and { Length: Size }, Generator.Length: Size }
            && request.Holders.All(holder => holder is { Verifier.Length: Size, Share.Length: > Size and < 2 * Size })
            && new ThresholdRsa(request).IsWellFormed
                ? null
                : Rejection.Invalid("the key is not a threshold RSA key of 3072 bits");
    }

    protected override IReadOnlyList<Change> Describe(SigningDealing request) => [request.Describe()];

    // The dispatcher has just appended the decision to the ledger.
    protected override void Apply(SigningDealing request, DecisionContext context, PastDecision entry) =>
        signing.Current = new(entry.Number, ledger.Size - 1, request);
}
