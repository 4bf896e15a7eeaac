using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Signing;

/// <summary>The threshold key that signs exports. Earlier keys are only in the ledger.</summary>
public sealed class AgreedSigning(DomainDescription domain) : StoredValue<SigningResponse>("signing", Format, domain, new(0, 0, null))
{
    private static readonly StateFormat Format = new StateFormat(Level2Json.Api)
        .With<SigningResponse>("revision entry dealing")
        .With<SigningDealing>("replaces threshold modulus generator holders")
        .With<SigningHolder>("core recipient verifier share");
}
