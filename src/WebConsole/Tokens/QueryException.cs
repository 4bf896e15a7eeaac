using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Tokens;

/// <summary>Why the query route returns no rows: an HTTP status, a stable code and a message.</summary>
internal sealed class QueryException(int status, string code, string message) : Exception(message)
{
    public int Status => status;

    public string Code => code;

    public static QueryException BadRequest(string message) => new(StatusCodes.Status400BadRequest, "bad_request", message);

    public static QueryException Unavailable(string message) => new(StatusCodes.Status503ServiceUnavailable, "unavailable", message);

    public static QueryException TimedOut(string message) => new(StatusCodes.Status504GatewayTimeout, "timeout", message);
}
