namespace Massif.Contracts;

/// <summary>The audit actions that change how a user signs in. The detail <c>account</c> names that user.</summary>
/// <remarks>Only a team console claims them, and the cores also add them to the history.</remarks>
public static class AccountAction
{
    /// <summary>An administrator created a single-use link. The record has no user if that was done on the console's machine.</summary>
    public const string LinkCreated = "link_created";

    /// <summary>An administrator withdrew a link.</summary>
    public const string LinkWithdrawn = "link_withdrawn";

    /// <summary>A link replaced all credentials of an account. The detail <c>creator</c> names the administrator who created it.</summary>
    public const string LinkUsed = "link_used";

    /// <summary>A user changed their own password.</summary>
    public const string PasswordChanged = "password_changed";

    /// <summary>An administrator ended the sessions of a user.</summary>
    public const string SessionsEnded = "sessions_ended";

    /// <summary>The kind of their entries in the history, and the prefix of their codes. No decision has this kind.</summary>
    public const string HistoryKind = "accounts";

    /// <summary>Gets all actions.</summary>
    public static IReadOnlyList<string> All { get; } = [LinkCreated, LinkWithdrawn, LinkUsed, PasswordChanged, SessionsEnded];

    /// <summary>Gets how the history shows them.</summary>
    public static DecisionWording Wording { get; } = new(HistoryKind, (_, _) => null, Render);

    private static string? Render(Change c) => c.Code.Split('.') is [HistoryKind, var action] && Describe(action, c) is { } line
        ? line + (c["at"] is { } time ? $" (at {time})" : "")
        : null;

    private static string? Describe(string action, Change c) => action switch
    {
        LinkCreated => $"sign-in link for {c["account"]} created {By(c)}",
        LinkWithdrawn => $"sign-in link for {c["account"]} withdrawn",
        LinkUsed => $"password and passkeys of {c["account"]} replaced through a link created {By(c)}",
        PasswordChanged => $"password of {c["account"]} changed",
        SessionsEnded => $"sessions of {c["account"]} ended",
        _ => null,
    };

    private static string By(Change c) => c["creator"] is { } creator ? $"by {creator}" : "on the console's machine";
}
