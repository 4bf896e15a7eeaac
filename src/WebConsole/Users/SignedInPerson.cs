using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using Massif.Contracts;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Components.Authorization;

namespace Massif.WebConsole;

/// <summary>The visitor of a console for a team. A role that changes counts at once, also on a page that is open.</summary>
[SuppressMessage("Usage", "BL0013", Justification = "A connection keeps its session, which is checked at each use.")]
internal sealed class SignedInPerson(AuthenticationStateProvider state, Sessions sessions, TeamUsers users, SigningKey key)
    : CurrentUser
{
    private const string SessionClaim = "session";
    private Session? _session;

    /// <summary>Gets the session; null if it has ended.</summary>
    public Session? Session => (_session ??= Find()) is { Ended.IsCancellationRequested: false } live ? live : null;

    /// <inheritdoc />
    public override string? Name => Session?.Record.Person;

    /// <summary>Gets the users of the domain whose rights count; null for the domain that signs people in.</summary>
    public DomainUsers? Elsewhere { private get; init; }

    /// <summary>Gets the person with the present role; null after the end of the session, and in a domain that gives no access.</summary>
    public Person? Person => Name is not { } name ? null : Elsewhere is null ? users.Find(name) : Elsewhere.Find(name);

    /// <inheritdoc />
    public override IReadOnlyList<string>? Channels => Person switch
    {
        null => [],
        { Channels.Count: 0 } => null,
        var limited => limited.Channels,
    };

    /// <inheritdoc />
    public override CancellationToken Gone => Session?.Ended ?? new(canceled: true);

    /// <inheritdoc />
    public override string Signer => $"{key.Id}/{Name}";

    /// <summary>Returns the identity that a connection of a session has.</summary>
    public static ClaimsPrincipal IdentityOf(Session session) => new(new ClaimsIdentity(
        [new(ClaimTypes.Name, session.Record.Person), new(SessionClaim, session.Record.Digest)], "session"));

    /// <inheritdoc />
    public override bool MayDecide(string kind) => Person?.MayDecide(kind) == true;

    /// <inheritdoc />
    public override bool MayOrder(CommandVerb verb) => Person?.MayOrder(verb) == true;

    // The server of the pages knows it before a page is made.
    private Session? Find() => state.GetAuthenticationStateAsync() is { IsCompletedSuccessfully: true } known
        ? sessions.FindDigest(known.Result.User.FindFirstValue(SessionClaim))
        : null;
}
