using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Why a request is refused.</summary>
/// <param name="Status">The status of the answer.</param>
/// <param name="Reason">The label <c>reason</c> of the counter.</param>
/// <param name="Text">What is wrong, for the sender.</param>
/// <param name="HecCode">The code that Splunk has for it (Splunk, "Troubleshoot HTTP Event Collector").</param>
internal sealed record Refusal(int Status, string Reason, string Text, int HecCode)
{
    /// <summary>How long a sender should wait when the edge has no room, in seconds.</summary>
    public const int RetryAfterSeconds = 5;

    /// <summary>The reason under which the rejected items of accepted requests are counted.</summary>
    public const string BadItem = "bad_item";

    private const int InvalidData = 6;
    private const int Busy = 9;

    public static Refusal NoToken { get; } = new(StatusCodes.Status401Unauthorized, "no_token", "Token is required", 2);

    public static Refusal BadAuthorization { get; } = new(StatusCodes.Status401Unauthorized, "no_token", "Invalid authorization", 3);

    public static Refusal WrongToken { get; } = new(StatusCodes.Status403Forbidden, "wrong_token", "Invalid token", 4);

    public static Refusal NoData { get; } = new(StatusCodes.Status400BadRequest, "malformed", "No data", 5);

    public static Refusal NoAcknowledgements { get; } =
        new(StatusCodes.Status400BadRequest, "unknown_path", "ACK is disabled: status 200 acknowledges the request", 14);

    public static Refusal Slow { get; } = new(StatusCodes.Status408RequestTimeout, "too_slow", "The request arrived too slowly", Busy);

    /// <summary>Gets the refusal while the spool is full or the disk does not keep up.</summary>
    public static Refusal EdgeFull { get; } =
        new(StatusCodes.Status503ServiceUnavailable, "edge_full", "Server is busy: the spool is full", Busy);

    /// <summary>Gets the refusal while the requests of this sender, or of all, use all their memory.</summary>
    public static Refusal TooMany { get; } =
        new(StatusCodes.Status503ServiceUnavailable, "too_many", "Server is busy: too many concurrent large requests", Busy);

    public static Refusal UnknownPath { get; } = new(
        StatusCodes.Status404NotFound, "unknown_path", $"Not found. Valid paths: {string.Join(", ", Protocols.Paths)}", InvalidData);

    public static Refusal WrongMethod { get; } = new(StatusCodes.Status405MethodNotAllowed, "unknown_path", "Use POST", InvalidData);

    /// <summary>Gets all values of the label <c>reason</c>.</summary>
    public static IReadOnlyList<string> Reasons { get; } =
    [
        "no_token", "wrong_token", "malformed", "too_large", "too_slow", "edge_full", "too_many", "unknown_path", "not_supported", BadItem,
    ];

    public static Refusal TooLarge(int bytesMax) =>
        new(StatusCodes.Status413PayloadTooLarge, "too_large", $"The request is larger than {bytesMax >> 20} MiB (max_request_mib)", 27);

    /// <summary>Returns the refusal of a request that no retry would help, even while the listener is idle.</summary>
    public static Refusal NeverFits(int memoryBytes) =>
        TooLarge(memoryBytes) with { Text = $"The request needs more than {memoryBytes >> 20} MiB to decompress (max_request_mib)" };

    public static Refusal Malformed(string text) => new(StatusCodes.Status400BadRequest, "malformed", text, InvalidData);

    public static Refusal NotSupported(string text) =>
        new(StatusCodes.Status415UnsupportedMediaType, "not_supported", text, InvalidData);
}

/// <summary>Ends the processing of a request with a refusal.</summary>
internal sealed class RefusedRequestException(Refusal refusal) : Exception(refusal.Text)
{
    public Refusal Refusal => refusal;
}
