using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using Massif.WebConsole.SignIn;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Massif.WebConsole.Tests;

/// <summary>An OpenID Connect provider whose people are signed in already (OpenID Connect Core 1.0 section 3.1, with PKCE).</summary>
internal sealed class TestProvider : IAsyncDisposable
{
    private readonly RSA _rsa = RSA.Create(2048);
    private readonly ConcurrentDictionary<string, IQueryCollection> _codes = new();
    private readonly WebApplication _app;

    private TestProvider()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(OwnAddress.AnyPort));
        Microsoft.Extensions.DependencyInjection.RoutingServiceCollectionExtensions.AddRouting(builder.Services);
        _app = builder.Build();
        _app.UseRouting();
        _app.MapGet("/.well-known/openid-configuration", () => new Dictionary<string, object>
        {
            ["issuer"] = Issuer,
            ["authorization_endpoint"] = $"{Issuer}/authorize",
            ["token_endpoint"] = $"{Issuer}/token",
            ["userinfo_endpoint"] = $"{Issuer}/userinfo",
            ["jwks_uri"] = $"{Issuer}/keys",
            ["response_types_supported"] = new[] { "code" },
            ["subject_types_supported"] = new[] { "public" },
            ["id_token_signing_alg_values_supported"] = new[] { "RS256" },
        });
        _app.MapGet("/keys", () =>
        {
            var key = _rsa.ExportParameters(includePrivateParameters: false);
            var (n, e) = (Base64UrlEncoder.Encode(key.Modulus), Base64UrlEncoder.Encode(key.Exponent));
            return new { keys = new[] { new { kty = "RSA", use = "sig", alg = "RS256", kid = "1", n, e } } };
        });
        _app.MapGet("/authorize", (HttpContext context) =>
        {
            var (query, code) = (context.Request.Query, Guid.NewGuid().ToString("N"));
            _codes[code] = query;
            return Results.Redirect($"{query["redirect_uri"]}?code={code}&state={Uri.EscapeDataString(query["state"]!)}");
        });
        _app.MapGet("/userinfo", () =>
            IsThin ? Results.Json(new Dictionary<string, object>(Claims) { ["sub"] = Subject }) : Results.Unauthorized());
        _app.MapPost("/token", (Delegate)TokenAsync);
    }

    /// <summary>Gets or sets when the person signed in at the provider, in seconds since 1970 UTC; null if it does not say so.</summary>
    public long? SignedIn { get; set; } = 1_000_000_000;

    /// <summary>Gets or sets who uses the browser.</summary>
    public string Subject { get; set; } = "4711";

    /// <summary>Gets or sets whether the client is registered with client_secret_basic instead of client_secret_post.</summary>
    public bool RequiresBasic { get; set; }

    /// <summary>Gets or sets the status of the response to a client that does not authenticate as registered.</summary>
    public int RejectionStatus { get; set; } = 401;

    /// <summary>Gets how many token requests failed client authentication.</summary>
    public int Rejected { get; private set; }

    public Dictionary<string, object> Claims { get; } = [];

    /// <summary>Gets or sets whether <see cref="Claims"/> come from the UserInfo endpoint instead of the ID token.</summary>
    public bool IsThin { get; set; }

    public OpenIdProvider ForConsole => new(new(Issuer), "massif", "a secret", "Example ID");

    private string Issuer => _app.Urls.First();

    public static async Task<TestProvider> StartAsync()
    {
        var provider = new TestProvider();
        await provider._app.StartAsync();
        return provider;
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _rsa.Dispose();
    }

    private async Task<IResult> TokenAsync(HttpContext context)
    {
        var form = await context.Request.ReadFormAsync();
        var header = context.Request.Headers.Authorization.ToString();
        var isClient = RequiresBasic
            ? header == $"Basic {Convert.ToBase64String("massif:a%20secret"u8)}" && !form.ContainsKey("client_secret")
            : header.Length == 0 && form["client_secret"] == "a secret";
        if (!isClient)
        {
            Rejected++;
            return Results.Json(new { error = "invalid_client" }, statusCode: RejectionStatus);
        }

        if (!_codes.TryRemove(form["code"]!, out var asked)) return Results.BadRequest(new { error = "invalid_grant" });
        var verifier = SHA256.HashData(System.Text.Encoding.ASCII.GetBytes(form["code_verifier"]!));
        if (Base64UrlEncoder.Encode(verifier) != asked["code_challenge"]) return Results.Unauthorized();
        var time = asked["max_age"] == "0" && SignedIn is not null ? DateTimeOffset.UtcNow.ToUnixTimeSeconds() : SignedIn;
        List<Claim> claims = [new("sub", Subject), new("nonce", asked["nonce"]!)];
        if (time is { } known) claims.Add(new("auth_time", known.ToString(CultureInfo.InvariantCulture), ClaimValueTypes.Integer64));
        var token = new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = Issuer,
            Audience = asked["client_id"],
            Subject = new ClaimsIdentity(claims),
            Claims = IsThin ? null : Claims,
            SigningCredentials = new(new RsaSecurityKey(_rsa) { KeyId = "1" }, SecurityAlgorithms.RsaSha256),
        });
        return Results.Json(new { access_token = "none", token_type = "Bearer", expires_in = 60, id_token = token });
    }
}
