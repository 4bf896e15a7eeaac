using System.Globalization;
using System.Security.Claims;
using System.Text.Json;
using Massif.WebConsole.Access;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Massif.WebConsole.SignIn;

/// <summary>Signing in at an OpenID Connect provider.</summary>
/// <remarks>
/// A provider names people by a subject that never changes. Names and mail addresses can change there, so nobody gets in by them: a person
/// connects the account first, with the one-time link or on the account page, or is admitted by <see cref="GroupSignIn"/>.
/// </remarks>
internal static partial class OpenIdSignIn
{
    /// <summary>Where the provider sends people back.</summary>
    public const string Callback = "/signin-oidc";

    /// <summary>Where the account page sends the wish to connect the account.</summary>
    public const string Connect = "/account/openid";

    private const string Scheme = "openid";
    private const string Issuer = "iss";
    private const string ProvedAt = "auth_time"; // OpenID Connect Core 1.0 section 2.

    // What the console has to know when a person comes back. It travels encrypted.
    private const string LinkItem = "link";
    private const string SessionItem = "session";

    /// <summary>Adds the services.</summary>
    public static void Add(IServiceCollection services, OpenIdProvider provider)
    {
        // The only scheme would otherwise be asked who sends each request, and ask itself for ever. Sessions say who it is.
        AppContext.SetSwitch("Microsoft.AspNetCore.Authentication.SuppressAutoDefaultScheme", true);
        services.AddAuthentication().AddOpenIdConnect(Scheme, options =>
        {
            options.Authority = provider.Authority.ToString();
            options.RequireHttpsMetadata = !provider.Authority.IsLoopback;
            (options.ClientId, options.ClientSecret) = (provider.Client, provider.Secret);
            options.BackchannelHttpHandler = new ClientSecretHandler(new SocketsHttpHandler());
            (options.ResponseType, options.ResponseMode) = (OpenIdConnectResponseType.Code, OpenIdConnectResponseMode.Query);
            options.CallbackPath = Callback;
            options.RemoteSignOutPath = options.SignedOutCallbackPath = default; // Sessions end here.
            options.MapInboundClaims = false;
            options.ClaimActions.Remove(Issuer); // By default it is deleted, and another provider may use the same subject.
            options.Scope.Clear();
            foreach (var scope in provider.Scopes.Prepend("openid")) options.Scope.Add(scope);
            if (provider.GroupsClaim is { } claim)
            {
                options.Scope.Add("profile");
                options.SaveTokens = true; // For UserInfo. The ticket is never stored.
                options.ClaimActions.MapJsonKey(claim, claim);
                options.ClaimActions.MapUniqueJsonKey(GroupSignIn.NameClaim, GroupSignIn.NameClaim);
            }

            // A person comes back with a click, not with a form of the provider, so the cookies need not follow forms of other sites.
            options.NonceCookie.SameSite = options.CorrelationCookie.SameSite = SameSiteMode.Lax;
            options.NonceCookie.SecurePolicy = options.CorrelationCookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
            options.Events.OnTicketReceived = ComeBackAsync;
            options.Events.OnRemoteFailure = FailAsync;
        });
    }

    /// <summary>Adds the ways to the provider. The way back belongs to the middleware for authentication.</summary>
    public static void Map(IEndpointRouteBuilder web)
    {
        web.MapGet($"{SignInRoutes.SignIn}/openid", GoAsync);
        web.MapPost(Connect, ConnectAsync);
    }

    // With the key of a one-time link the provider's person is connected to the person of the link. To sign in again, people have to show
    // the provider too who they are.
    private static Task GoAsync(HttpContext context, string? next, string? key, bool again = false)
    {
        var items = new Dictionary<string, string?>();
        if (key is not null) items[LinkItem] = key;
        var properties = new AuthenticationProperties(items) { RedirectUri = LocalPath.Of(next) };
        if (again) properties.SetParameter<TimeSpan?>(OpenIdConnectParameterNames.MaxAge, TimeSpan.Zero);
        return context.ChallengeAsync(Scheme, properties);
    }

    /// <summary>Connects the provider's person to the one who is signed in.</summary>
    /// <remarks>
    /// Only the account page can ask for it. Otherwise a page of somebody else could first sign the browser in at the provider as himself,
    /// and then get into the account here.
    /// </remarks>
    private static async Task ConnectAsync(HttpContext context, IAntiforgery antiforgery, SessionCookie cookie, Sessions sessions)
    {
        if (!await antiforgery.IsRequestValidAsync(context) || cookie.Read(context) is not { } session)
        {
            await RefusalPage.SendAsync(context, 400, "Request rejected", "It did not come from your account page. Try again from there.");
            return;
        }

        if (!sessions.IsFresh(session))
        {
            context.Response.Redirect($"{SignInRoutes.SignIn}?note=again&next=/account");
            return;
        }

        var items = new Dictionary<string, string?> { [SessionItem] = session.Record.Digest };
        await context.ChallengeAsync(Scheme, new(items) { RedirectUri = "/account" });

        // The policy of the console lets a form lead to the console only, also by a redirect.
        var provider = context.Response.Headers.Location.ToString();
        context.Response.Headers.Location = default;
        context.Response.StatusCode = StatusCodes.Status200OK;
        await LocalPath.LeadAsync(context, provider);
    }

    private static async Task ComeBackAsync(TicketReceivedContext ticket)
    {
        ticket.HandleResponse();
        var services = ticket.HttpContext.RequestServices;
        var accounts = services.GetRequiredService<AccountStore>();
        var subject = SubjectOf(ticket.Principal!);
        var (items, next) = (ticket.Properties!.Items, LocalPath.Of(ticket.ReturnUri));
        var owner = accounts.All.FirstOrDefault(account => account.OpenId == subject && !account.IsFromGroups)?.Name;
        var isTaken = owner is not null;
        if (items.TryGetValue(SessionItem, out var digest))
        {
            if (services.GetRequiredService<Sessions>().FindDigest(digest) is not { } session) await GoBackAsync(ticket, "openid-again");
            else if (isTaken) await GoBackAsync(ticket, "openid-taken");
            else
            {
                accounts.Change(session.Record.Person, account => account with { OpenId = subject });
                await LocalPath.GoOnAsync(ticket.HttpContext, next);
            }

            return;
        }

        string? person;
        if (!items.TryGetValue(LinkItem, out var key)) person = owner;
        else
        {
            var link = services.GetRequiredService<OneTimeLinks>().Find(key);
            isTaken = isTaken && owner != link?.Person;
            (person, _) = isTaken
                ? (null, null)
                : await services.GetRequiredService<Newcomers>().JoinAsync(key, null, account => account with { OpenId = subject });
        }

        var (users, note) = (services.GetRequiredService<TeamUsers>(), isTaken ? "openid-taken" : "openid-unknown");
        if (key is null && (person is null || await users.FindCurrentAsync(person) is null)
            && services.GetRequiredService<TeamOptions>().OpenId!.GroupsClaim is { } claim)
        {
            if (ticket.Principal!.FindFirst(claim) is null) await AddUserInfoAsync(ticket);
            (person, note) = await services.GetRequiredService<GroupSignIn>().AdmitAsync(subject, ticket.Principal!, claim);
        }

        if (person is null || users.Find(person) is null)
        {
            services.GetRequiredService<ConsoleAudit>().RecordFailure(ticket.HttpContext, person, "openid_unknown");
            await GoBackAsync(ticket, note);
            return;
        }

        services.GetRequiredService<SessionCookie>().Begin(ticket.HttpContext, person, key is null ? TimeOf(ticket.Principal!) : null);
        await LocalPath.GoOnAsync(ticket.HttpContext, next);
    }

    // The handler would ask at every sign-in, and fail it if the access token is meant for another API.
    private static async Task AddUserInfoAsync(TicketReceivedContext ticket)
    {
        var (options, identity) = ((OpenIdConnectOptions)ticket.Options, ticket.Principal!.Identities.First());
        var provider = await options.ConfigurationManager!.GetConfigurationAsync(CancellationToken.None);
        if (string.IsNullOrEmpty(provider.UserInfoEndpoint)) return;
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, provider.UserInfoEndpoint);
            request.Headers.Authorization = new("Bearer", ticket.Properties!.GetTokenValue(OpenIdConnectParameterNames.AccessToken));
            using var response = await options.Backchannel.SendAsync(request);
            using var user = JsonDocument.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
            if (!user.RootElement.TryGetProperty("sub", out var subject) || !identity.HasClaim("sub", subject.ToString())) return;
            foreach (var action in options.ClaimActions) action.Run(user.RootElement, identity, Scheme);
        }
        catch (Exception error) when (error is HttpRequestException or JsonException or InvalidOperationException or TaskCanceledException)
        {
            var logger = ticket.HttpContext.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(Scheme);
            LogFailure(logger, error.Message);
        }
    }

    private static Task FailAsync(RemoteFailureContext failure)
    {
        failure.HandleResponse();
        LogFailure(failure.HttpContext.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(Scheme), failure.Failure?.Message);
        failure.HttpContext.RequestServices.GetRequiredService<ConsoleAudit>().RecordFailure(failure.HttpContext, null, "openid_failed");
        return GoBackAsync(failure, "openid-failed");
    }

    private static Task GoBackAsync<TOptions>(HandleRequestContext<TOptions> from, string note)
        where TOptions : AuthenticationSchemeOptions =>
        LocalPath.GoOnAsync(from.HttpContext, $"{SignInRoutes.SignIn}?note={note}");

    // A provider that says nothing may have known the browser for long. That it was asked to have the person sign in again proves nothing:
    // whoever uses the browser can change the question.
    private static DateTimeOffset TimeOf(ClaimsPrincipal person) =>
        uint.TryParse(person.FindFirst(ProvedAt)?.Value, CultureInfo.InvariantCulture, out var seconds)
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : DateTimeOffset.MinValue;

    private static string SubjectOf(ClaimsPrincipal person) => $"{person.FindFirst(Issuer)!.Value} {person.FindFirst("sub")!.Value}";

    [LoggerMessage(LogLevel.Warning, "The OpenID provider did not authenticate a user: {Reason}")]
    private static partial void LogFailure(ILogger logger, string? reason);
}
