using System.Globalization;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.WebConsole.SignIn;

/// <summary>What people without a session can ask: the pages to sign in, and the requests of these pages.</summary>
/// <remarks>The gate refuses requests of pages of others, so none of these needs a token against them.</remarks>
internal static class SignInRoutes
{
    public const string SignIn = "/sign-in";
    public const string Join = "/join";
    public const string Passkeys = "/passkeys";
    public const string SignOut = "/sign-out";

    private const string NotAllowed = "You no longer have access to this console.";

    /// <summary>Adds them.</summary>
    public static void Map(IEndpointRouteBuilder web)
    {
        web.MapGet(SignIn, SignInPageOf);
        web.MapPost($"{SignIn}/password", PasswordAsync);
        web.MapPost($"{SignIn}/passkey/ask", (HttpContext context, PasskeySignIn passkeys) => passkeys.AskAsync(context));
        web.MapPost($"{SignIn}/passkey", PasskeyAsync);
        web.MapGet(Join, JoinPageOfAsync);
        web.MapPost($"{Join}/password", JoinAsync);
        web.MapPost($"{Passkeys}/ask", AskForPasskeyAsync);
        web.MapPost(Passkeys, AddPasskeyAsync);
        web.MapPost(SignOut, (HttpContext context, SessionCookie cookie) => cookie.Read(context)?.End());
    }

    private static IResult SignInPageOf(string? next, string? note, HttpContext context, SessionCookie cookie, TeamOptions options) =>
        note is null && cookie.Read(context) is not null
            ? Results.Redirect(LocalPath.Of(next))
            : new RazorComponentResult<SignInPage>(new { Next = LocalPath.Of(next), Note = note, Provider = options.OpenId?.Name });

    private static async Task<RazorComponentResult<JoinPage>> JoinPageOfAsync(string? key, AccountLinks links, TeamOptions options)
    {
        var link = await links.FindAsync(key);
        return new(new { Key = key, link?.Person, link?.Until, Provider = options.OpenId?.Name });
    }

    private static async Task<IResult> PasswordAsync(
        PasswordForm form, HttpContext context, Passwords passwords, WrongPasswords wrong, AccountStore accounts, TeamUsers users,
        SessionCookie cookie)
    {
        var address = context.Connection.RemoteIpAddress!;
        using var turn = await passwords.EnterAsync(WrongPasswords.PlaceOf(address), context.RequestAborted);
        if (turn is null) return Refuse(503, "Too many sign-ins are in progress. Try again.");
        var name = NameOf(form.Name);
        if (wrong.Begin(name, address) is { } until)
        {
            return Fail(context, accounts.Find(name)?.Name, "locked", 429, string.Create(
                CultureInfo.InvariantCulture,
                $"Too many failed attempts. Password sign-in is locked until {until:HH:mm} UTC. Passkeys still work."));
        }

        var account = accounts.Find(name);
        if (!Massif.WebConsole.Passwords.Is(form.Password, account?.Password))
            return Fail(context, account?.Name, "wrong_password", 401, "Incorrect user name or password.");
        wrong.WasRight(name, address);
        turn.Dispose(); // The cores may be slow, and other passwords must not wait for them.
        return await BeginAsync(context, cookie, users, account!);
    }

    private static async Task<IResult> PasskeyAsync(
        PasskeyAnswer answer, HttpContext context, PasskeySignIn passkeys, TeamUsers users, SessionCookie cookie) =>
        await passkeys.CheckAsync(context, answer) is { } account
            ? await BeginAsync(context, cookie, users, account)
            : Fail(context, null, "unknown_passkey", 401, "This passkey is not registered with this console.");

    private static async Task<IResult> JoinAsync(
        JoinForm form, HttpContext context, Passwords passwords, Newcomers newcomers, AccountLinks links, SessionCookie cookie)
    {
        if (await links.FindAsync(form.Key) is null) return Fail(context, null, "wrong_link", 410, Newcomers.Over);
        var password = form.Password ?? "";
        if (Massif.WebConsole.Passwords.ErrorIn(password, DomainTenant.Split(NameOf(form.Name)).Name) is { } error)
            return Refuse(400, error);
        string hash;
        using (var turn = await passwords.EnterAsync(WrongPasswords.PlaceOf(context.Connection.RemoteIpAddress!), context.RequestAborted))
        {
            if (turn is null) return Refuse(503, "Too many sign-ins are in progress. Try again.");
            hash = Massif.WebConsole.Passwords.Hash(password);
        }

        var (person, failure) = await newcomers.JoinAsync(form.Key, NameOf(form.Name), account => account with { Password = hash });
        if (person is null) return Refuse(409, failure!);
        cookie.Begin(context, person);
        return Results.NoContent();
    }

    /// <summary>For a person with a session, or with a one-time link.</summary>
    private static async Task<IResult> AskForPasskeyAsync(
        JoinForm form, HttpContext context, PasskeySignIn passkeys, AccountLinks links, AccountStore accounts, SessionCookie cookie,
        Sessions sessions)
    {
        if (form.Key is null)
        {
            if (cookie.Read(context) is not { } session || accounts.Find(session.Record.Person) is not { } account)
                return Refuse(401, "Please sign in.");
            // Only the question has to come in time: it ends with the passkey on the device, and the answer belongs to it.
            return sessions.IsFresh(session)
                ? Results.Ok(await passkeys.AskForNewAsync(context, account.Name, account.Id))
                : Refuse(403, "Please sign in again. Adding a passkey requires a recent sign-in.");
        }

        if (await links.FindAsync(form.Key) is not { } link) return Fail(context, null, "wrong_link", 410, Newcomers.Over);
        var name = link.Person ?? NameOf(form.Name);
        return link.Person is not null || Person.IsName(name)
            ? Results.Ok(await passkeys.AskForNewAsync(context, name, id: null))
            : Refuse(400, $"A user name must have {Person.NameForm}.");
    }

    private static async Task<IResult> AddPasskeyAsync(
        NewPasskeyForm form, HttpContext context, PasskeySignIn passkeys, Newcomers newcomers, AccountStore accounts, SessionCookie cookie)
    {
        if (await passkeys.CheckNewAsync(context, new(form.Credential, form.State)) is not var (key, accountId))
            return Refuse(400, "The device returned an invalid response.");
        if (form.Key is null)
        {
            // The question was for the person who asked it; meanwhile another one may have signed in.
            if (cookie.Read(context)?.Record.Person is not { } name || accounts.Find(name)?.Id != accountId)
                return Refuse(401, "Please sign in.");
            accounts.Change(name, account => account with { Passkeys = [.. account.Passkeys, key] });
            return Results.NoContent();
        }

        var (person, error) = await newcomers.JoinAsync(
            form.Key, NameOf(form.Name), account => account with { Id = accountId, Passkeys = [key] });
        if (person is null) return Refuse(409, error!);
        cookie.Begin(context, person);
        return Results.NoContent();
    }

    private static async Task<IResult> BeginAsync(HttpContext context, SessionCookie cookie, TeamUsers users, Account account)
    {
        // Only the provider knows whether a user is still in a group. A link may have replaced the account while the cores responded.
        if (await users.FindCurrentAsync(account.Name) is not { IsFromGroups: false }
            || context.RequestServices.GetRequiredService<AccountStore>().Find(account.Name)?.Id != account.Id)
        {
            return Fail(context, account.Name, "no_role", 403, NotAllowed);
        }

        cookie.Begin(context, account.Name);
        return Results.NoContent();
    }

    // What cannot be a name counts as one that nobody has.
    private static string NameOf(string? typed) =>
        typed?.Trim().ToLowerInvariant() is { } name && Person.IsName(DomainTenant.Split(name).Name) ? name : "";

    private static IResult Fail(HttpContext context, string? user, string reason, int status, string why)
    {
        context.RequestServices.GetRequiredService<ConsoleAudit>().RecordFailure(context, user, reason);
        return Refuse(status, why);
    }

    private static IResult Refuse(int status, string why) => Results.Text(why, statusCode: status);
}

/// <summary>What the sign-in page sends.</summary>
internal sealed record PasswordForm(string Name, string Password);

/// <summary>What the page of a one-time link sends. Without a key it is from a person with a session.</summary>
internal sealed record JoinForm(string? Key, string? Name, string? Password);

/// <summary>A new passkey.</summary>
internal sealed record NewPasskeyForm(string? Key, string? Name, System.Text.Json.JsonElement Credential, string State);
