namespace Massif.Reb.Protocol;

/// <summary>A gateway's request to a replica.</summary>
/// <param name="Id">Identifies one round of an operation.</param>
/// <param name="Key">The register.</param>
/// <param name="Value">The value to store; null to read.</param>
public readonly record struct RegisterRequest(ulong Id, Digest Key, SignedRegister? Value);

/// <summary>What a replica did with a request.</summary>
public enum RegisterStatus : byte
{
    /// <summary>It read the register. The response has the value, if there is one.</summary>
    Read,

    /// <summary>It has the written value.</summary>
    Stored,

    /// <summary>It has a higher value, which is in the response.</summary>
    Higher,

    /// <summary>It has no room for the value.</summary>
    Full,
}

/// <summary>A replica's response to a <see cref="RegisterRequest"/>.</summary>
public readonly record struct RegisterResponse(ulong Id, RegisterStatus Status, SignedRegister? Value = null);

/// <summary>Asks another replica for the registers whose keys follow <paramref name="After"/>; null for the first ones (Q9).</summary>
public readonly record struct RegisterPageRequest(ulong Id, Digest? After);

/// <summary>Registers in the order of their keys. A page that is not full is the last.</summary>
/// <param name="Id">That of the request.</param>
/// <param name="IsReady">False if the sender has yet to copy the registers itself.</param>
/// <param name="Values">The values.</param>
public sealed record RegisterPage(ulong Id, bool IsReady, IReadOnlyList<SignedRegister> Values)
{
    /// <summary>The number of values in a full page.</summary>
    public const int ValuesMax = 64;
}
