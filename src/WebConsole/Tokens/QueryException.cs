using Massif.Contracts;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Why a request with a token gets no result: an HTTP status, a stable code and a message.</summary>
internal sealed class QueryException(int status, string code, string message) : Exception(message)
{
    public int Status => status;

    public string Code => code;

    /// <summary>Gets the audit record of a failed authentication; null for any other failure.</summary>
    public (string? User, string Reason)? Audit { get; init; }

    public bool IsUnavailable => status == StatusCodes.Status503ServiceUnavailable;

    private bool NamesDomain { get; init; }

    public static QueryException Unauthorized(string? user, string reason, string message) =>
        new(StatusCodes.Status401Unauthorized, "unauthorized", message) { Audit = (user, reason) };

    public static QueryException Forbidden(string message) => new(StatusCodes.Status403Forbidden, "forbidden", message);

    public static QueryException BadRequest(string message) => new(StatusCodes.Status400BadRequest, "bad_request", message);

    public static QueryException NotFound(string message) => new(StatusCodes.Status404NotFound, "not_found", message);

    public static QueryException Unavailable(string message) => new(StatusCodes.Status503ServiceUnavailable, "unavailable", message);

    public static QueryException TimedOut(string message) => new(StatusCodes.Status504GatewayTimeout, "timeout", message);

    /// <summary>Returns the same failure with the name of one of several domains, unless it has one.</summary>
    public QueryException In(string domain) =>
        NamesDomain ? this : new(status, code, $"{domain}: {Message}") { Audit = Audit, NamesDomain = true };

    public Task SendAsync(HttpContext context)
    {
        context.Response.StatusCode = status;
        if (status == StatusCodes.Status401Unauthorized) context.Response.Headers.WWWAuthenticate = "Bearer";
        if (status == StatusCodes.Status429TooManyRequests) context.Response.Headers.RetryAfter = "5";
        return context.Response.WriteAsJsonAsync(new ErrorBody(Message, code), ApiJson.Options);
    }
}

/// <summary>Why a request has failed.</summary>
/// <param name="Error">The cause, for people.</param>
/// <param name="Code">The cause, for programs.</param>
internal sealed record ErrorBody(string Error, string Code);
