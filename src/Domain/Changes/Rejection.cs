namespace Massif.Domain;

/// <summary>Why a decision was rejected.</summary>
/// <param name="Code">One of <see cref="RejectionCodes"/>. Only this part is replicated or compared.</param>
/// <param name="Message">The cause, for people.</param>
public sealed record Rejection(string Code, string Message)
{
    /// <summary>Returns a rejection with the code <see cref="RejectionCodes.Invalid"/>; null if there is no message.</summary>
    public static Rejection? Invalid(string? message) => message is null ? null : new(RejectionCodes.Invalid, message);
}

/// <summary>The codes of rejected decisions. They are stored in receipts and returned by the API, so they never change.</summary>
public static class RejectionCodes
{
    /// <summary>The bytes are not a signed decision.</summary>
    public const string Malformed = "malformed";

    /// <summary>It was signed for another epoch.</summary>
    public const string WrongEpoch = "wrong_epoch";

    /// <summary>The signer is unknown, or the signature is wrong.</summary>
    public const string Unauthenticated = "unauthenticated";

    /// <summary>The signer's role does not allow it.</summary>
    public const string Forbidden = "forbidden";

    /// <summary>Its signatures are valid, but the domain's approval rule requires more.</summary>
    public const string NeedsApproval = "needs_approval";

    /// <summary>The domain's feature level does not have this kind or format.</summary>
    public const string Unsupported = "unsupported";

    /// <summary>Its time is too far from the agreed time.</summary>
    public const string Expired = "expired";

    /// <summary>It was applied before. Only at feature level 1, which has no receipts.</summary>
    public const string Duplicate = "duplicate";

    /// <summary>A decision with the same or a later time came first. Signing it again can succeed.</summary>
    public const string Superseded = "superseded";

    /// <summary>What it replaces has changed since the signer read it.</summary>
    public const string Conflict = "conflict";

    /// <summary>Its content is wrong, or does not fit the current state.</summary>
    public const string Invalid = "invalid";

    /// <summary>A claim is in the ledger already. This is how its claimant learns the outcome.</summary>
    public const string Recorded = "recorded";

    /// <summary>Too many decisions of the signer were rejected recently. Only admission returns it, so no receipt has it.</summary>
    public const string RateLimited = "rate_limited";

    /// <summary>The signer has used up its daily quota in the ledger.</summary>
    public const string OverQuota = "over_quota";

    /// <summary>Too many decisions are waiting. Sending it again can succeed.</summary>
    public const string Busy = "busy";
}
