using System.ComponentModel.DataAnnotations;

namespace Massif.Contracts;

/// <summary>A request of a token that has been applied. Another decision with its key is rejected.</summary>
/// <param name="Token">The name of the token.</param>
/// <param name="Key">A hash of the idempotency key and the token.</param>
/// <param name="Request">A hash of the request.</param>
/// <param name="Time">When it was applied, in seconds of agreed time.</param>
/// <param name="Decision">The number of its decision in the history.</param>
/// <param name="Subject">The ID of the first command or incident that the decision names or creates, if any.</param>
/// <param name="IsProposed">Whether it has created a command that waits for a second person.</param>
public sealed record TokenRequestRecord(
    string Token, string Key, string Request, long Time, long Decision, string? Subject, bool IsProposed)
{
    /// <summary>The name of a note with which a decision carries one of the hashes.</summary>
    public const string KeyNote = "key", RequestNote = "request";

    /// <summary>The number of hex digits in each hash.</summary>
    public const int HashLength = 32;

    /// <summary>The most records of a tenant with the full quota.</summary>
    public const int Max = 10_000;

    /// <summary>How long a record counts, in seconds.</summary>
    public const long Lifetime = 24 * 3_600;
}

/// <summary>Names an applied request of a token.</summary>
/// <param name="Key">The hash of its idempotency key.</param>
public sealed record TokenRequestKey([MaxLength(TokenRequestRecord.HashLength)] string Key);

/// <summary>What the cores know of an idempotency key.</summary>
/// <param name="Found">Its request. Absent if there was none in the last 24 hours.</param>
public sealed record TokenRequestResponse(TokenRequestRecord? Found = null);
