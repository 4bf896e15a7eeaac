namespace Massif.Contracts;

/// <summary>Why a request failed.</summary>
/// <param name="Error">The cause, for people. The wording can change.</param>
/// <param name="Code">A stable error code. Cores of version 0.1.0 send none.</param>
public sealed record ApiError(string Error, string? Code)
{
    /// <summary>Returns the code for an HTTP status. A rejected decision has a more specific one.</summary>
    public static string CodeOf(int status) => status switch
    {
        400 => "bad_request",
        403 => "forbidden",
        404 => "not_found",
        409 => "conflict",
        413 => "too_large",
        422 => "unprocessable",
        503 => "unavailable",
        _ => "internal",
    };
}
