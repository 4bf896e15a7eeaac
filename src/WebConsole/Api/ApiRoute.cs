using Massif.Admin;
using Massif.Contracts;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>One operation of the API. The server and the OpenAPI document are both derived from it.</summary>
/// <param name="Id">The operation ID in the document.</param>
/// <param name="Method">The HTTP method.</param>
/// <param name="Path">The template below <c>/api/v1</c>. A final <c>{address}</c> can contain a slash.</param>
/// <param name="Scope">What the token needs, where <c>{name}</c> is that part of the path; null if any token may call it.</param>
/// <param name="Summary">What it does, in a few words.</param>
internal sealed record ApiRoute(string Id, string Method, string Path, string? Scope, string Summary)
{
    /// <summary>Gets the record with its path and query parameters.</summary>
    public Type Parameters { get; init; } = typeof(Empty);

    /// <summary>Gets the record of its JSON body; null if it has none.</summary>
    public Type? Body { get; init; }

    /// <summary>Gets the record of its response.</summary>
    public Type Response { get; init; } = typeof(ActionResult);

    /// <summary>Gets whether it works in one domain, which the parameter <see cref="DomainItems.Name"/> can choose.</summary>
    public bool IsInOneDomain { get; init; }

    public Func<ApiCall, Task<object>> ServeAsync { get; init; } = null!;

    /// <summary>Returns this route with a handler that reads.</summary>
    public ApiRoute Reads<TParameters, TResponse>(Func<TokenContext, TParameters, CancellationToken, Task<TResponse>> read)
        where TParameters : class
        where TResponse : class => this with
        {
            Parameters = typeof(TParameters),
            Response = typeof(TResponse),
            IsInOneDomain = true,
            ServeAsync = async call =>
            {
                var parameters = ApiInput.ReadParameters<TParameters>(call.Http.Request, Path);
                return await call.Access.RunAsync(
                    call.Request, [call.Domain], reach => read(call.ContextOf(reach.Granted[0]), parameters, call.Cancel), call.Cancel);
            },
        };

    /// <summary>Returns this route with a handler that plans a change. Planning checks the input, and reads nothing.</summary>
    public ApiRoute Changes<TParameters, TBody>(Func<TParameters, TBody, PlannedChange> plan)
        where TParameters : class
        where TBody : class => this with
        {
            Parameters = typeof(TParameters),
            Body = typeof(TBody) == typeof(Empty) ? null : typeof(TBody),
            IsInOneDomain = true,
            ServeAsync = async call =>
            {
                var parameters = ApiInput.ReadParameters<TParameters>(call.Http.Request, Path);
                var body = await ApiInput.ReadBodyAsync<TBody>(call.Http.Request, call.Cancel);
                var (change, text) = (plan(parameters, body), $"{Id} {ApiJson.Write(parameters)} {ApiJson.Write(body)}");
                var grant = (await call.Access.ReachAsync(call.Request, [call.Domain], call.Cancel)).Granted[0];
                var once = new IdempotentChange(call, grant, change, text);
                var result = await call.Access.InTurnAsync(call.Request, once.RunAsync, call.Cancel);
                if (result.State == ActionResult.Proposed) call.Http.Response.StatusCode = StatusCodes.Status202Accepted;
                return result;
            },
        };
}

/// <summary>A request whose token has the scope of its route. The settings are by the names of the domains.</summary>
internal sealed record ApiCall(
    TokenRequest Request, TokenAccess Access, IReadOnlyDictionary<string, ApiSettings> Settings, CancellationToken Cancel)
{
    public HttpContext Http => Request.Context;

    /// <summary>Gets the domain of a route that works in one.</summary>
    public string Domain { get; init; } = Access.Names[0];

    public TokenContext ContextOf(TokenGrant grant) => new(grant, Http, Settings[grant.Domain.Name]);
}

/// <summary>What the API needs of its console in one domain.</summary>
/// <param name="Key">The key that signs; null in a console that decides nothing.</param>
/// <param name="ProposalsOf">Returns where the proposals of a tenant wait; null if the console keeps none.</param>
/// <param name="Time">The clock.</param>
internal sealed record ApiSettings(Access.SigningKey? Key, Func<string, Access.ProposalFolder?> ProposalsOf, TimeProvider Time);

/// <summary>A change that a request asks for.</summary>
/// <param name="Result">The response, without what only the cores know.</param>
/// <param name="ApplyAsync">Makes the change, with one decision that carries the idempotency key.</param>
internal sealed record PlannedChange(ActionResult Result, Func<TokenContext, CancellationToken, Task> ApplyAsync);
