namespace Massif.Contracts;

/// <summary>A notice that one shift leaves for the next.</summary>
public static class NoticeApi
{
    /// <summary>The wire name of the decision that replaces it.</summary>
    public const string Kind = "notice";

    /// <summary>Gets how proposals and the history show it.</summary>
    public static DecisionWording Wording { get; } =
        new(Kind, (text, _) => [$"set the notice to: {text}"], c => c.Code == "notice.set" ? $"notice set to: {c["text"]}" : null);

    /// <summary>Gets <c>GET /v1/notice</c>.</summary>
    public static ApiEndpoint<Empty, NoticeResponse> Get { get; } =
        new("getNotice", "/v1/notice", "Get the notice") { VersionOf = response => response.Version };
}

/// <summary>The current notice.</summary>
/// <param name="Text">Its text.</param>
/// <param name="Version">The number of its decision in the history; 0 if there is none.</param>
public sealed record NoticeResponse(string Text, long Version);
