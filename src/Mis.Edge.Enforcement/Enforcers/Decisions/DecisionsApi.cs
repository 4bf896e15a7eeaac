using System.Net;
using System.Text.Json;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>Answers as CrowdSec's local API does for remediation components.</summary>
/// <remarks>
/// Sources: the description of that API (localapi_swagger.yaml) and the behaviour of crowdsec 1.4 to 1.7. Components differ in what they
/// understand, so responses are adapted to them. <c>docs/respond/enforcers/crowdsec-bouncers.md</c> explains them.
/// </remarks>
/// <param name="keys">The keys of the components.</param>
/// <param name="look">Returns the present list.</param>
/// <param name="fetched">Is told the commands whose blocks a component has got for the first time.</param>
/// <param name="delivered">Receives the decisions of each completed response, and a description of the bouncer.</param>
/// <param name="time">The clock.</param>
/// <param name="counters">The counters.</param>
/// <param name="logger">The log.</param>
internal sealed partial class DecisionsApi(
    ComponentKeys keys,
    Func<DecisionState> look,
    Action<IReadOnlyCollection<string>> fetched,
    Action<IReadOnlyList<Decision>, string> delivered,
    TimeProvider time,
    ComponentCounters counters,
    ILogger logger)
{
    private const string ListPath = "/v1/decisions";
    private const string StreamPath = ListPath + "/stream";
    private const string FirewallComponent = "crowdsec-firewall-bouncer";
    private const string TraefikPlugin = "Crowdsec-Bouncer-Traefik-Plugin";
    private const int ProgramLengthMax = 64;

    // With the limit of connections without a key, this is also the limit of guesses per second. A component with a key never waits.
    private static readonly TimeSpan WrongKeyPause = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMinutes(1);

    // A shorter block would be over before a bouncer has applied it.
    private static readonly TimeSpan ShortestBlock = TimeSpan.FromSeconds(1);

    private readonly ComponentMemory _memory = new();
    private readonly RefusedSenders _strangers = new();

    /// <summary>Answers one request.</summary>
    public async Task AnswerAsync(HttpContext http)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted);
        limit.CancelAfter(AnswerTimeout);
        try
        {
            await AnswerAsync(http, limit.Token);
        }
        catch (Exception end) when (end is OperationCanceledException or IOException)
        {
            http.Abort(); // The component is gone or reads too slowly. It gets the same changes with its next request.
        }
    }

    private async Task AnswerAsync(HttpContext http, CancellationToken cancel)
    {
        var (request, isHead) = (http.Request, HttpMethods.IsHead(http.Request.Method));
        if (request.Path.Value is not (ListPath or StreamPath) || !(isHead || HttpMethods.IsGet(request.Method)))
        {
            counters.Refused(ComponentRefusal.UnknownPath);
            await RefuseAsync(http, StatusCodes.Status404NotFound, "Page or Method not found");
            return;
        }

        if (keys.Find(request.Headers["X-Api-Key"]) is not { } key)
        {
            await RefuseStrangerAsync(http, cancel);
            return;
        }

        ConnectionLimiter.Pass(http);
        if (DecisionFilter.Read(request.Query, out var error) is not { } filter)
        {
            counters.Refused(ComponentRefusal.WrongQuery);
            await RefuseAsync(http, StatusCodes.Status500InternalServerError, error); // As CrowdSec does.
            return;
        }

        counters.Answered();
        http.Response.ContentType = isHead ? "text/plain; charset=utf-8" : "application/json; charset=utf-8";
        if (isHead) return;
        if (request.Path.Value == StreamPath) await WriteChangesAsync(http, filter, key, cancel);
        else await WriteListAsync(http, filter, key, cancel);
    }

    private async Task WriteListAsync(HttpContext http, DecisionFilter filter, ComponentKey key, CancellationToken cancel)
    {
        await using var writer = new DecisionWriter(http.Response, filter, time.GetUtcNow(), addressByAddress: false);
        var written = await writer.WriteAsync(look().InForce.Values, cancel);
        await writer.SendAsync(cancel);
        delivered(written, BouncerOf(http, key));
    }

    private async Task WriteChangesAsync(HttpContext http, DecisionFilter filter, ComponentKey key, CancellationToken cancel)
    {
        var agent = http.Request.Headers.UserAgent.ToString();
        var program = agent[..Math.Min(agent.Length, ProgramLengthMax)];
        var component = new Component(key.Name, Convert.ToHexString(key.Hash), AddressOf(http), program);
        var last = _memory.VersionOf(component);
        if (last is null) LogComponent(logger, component.Name, component.Program, component.Address);
        var known = http.Request.Query["startup"] is ["true", ..] ? null : last;

        var (state, now, isFirewall) = (look(), time.GetUtcNow(), program.StartsWith(FirewallComponent, StringComparison.Ordinal));
        var addressesOnly = isFirewall || program.StartsWith(TraefikPlugin, StringComparison.OrdinalIgnoreCase);
        if (addressesOnly && !state.NewSince(known).All(CanEnforce))
        {
            if (isFirewall) LogNetworks(logger, key.Name);
            else LogTraefikNetworks(logger, key.Name);
        }

        await using var writer = new DecisionWriter(http.Response, filter, now, addressByAddress: addressesOnly);
        writer.Json.WriteStartObject();
        writer.Json.WritePropertyName("deleted"u8);
        // Other bouncers may read "new" first, and would then delete an entry that is still in force.
        await writer.WriteAsync(state.EndedSince(known), except: isFirewall ? [] : state.InForce.Values, cancel);
        writer.Json.WritePropertyName("new"u8);
        var written = await writer.WriteAsync(state.NewSince(known).Where(one => one.Block.Until - now >= ShortestBlock), cancel);
        writer.Json.WriteEndObject();
        await writer.SendAsync(cancel);
        await http.Response.CompleteAsync();
        cancel.ThrowIfCancellationRequested();
        _memory.Note(component, state.Version);
        // The firewall bouncer does block IPv6 networks in iptables mode, so its fetch is recorded.
        var commands = state.NewSince(last).Where(one => isFirewall || CanEnforce(one)).Select(one => one.Block.Command).ToHashSet();
        if (commands.Count > 0) fetched(commands);
        delivered([.. written.Where(CanEnforce)], BouncerOf(http, key));

        // In nftables mode the firewall bouncer drops the prefix length of an IPv6 network. The Traefik plugin looks up exact addresses.
        bool CanEnforce(Decision one) => !addressesOnly || one.Block.Range is not { IsIPv6: true, IsSingle: false };
    }

    private async Task RefuseStrangerAsync(HttpContext http, CancellationToken cancel)
    {
        counters.Refused(ComponentRefusal.WrongKey);
        _strangers.Add(AddressOf(http));
        if (_strangers.Take(Environment.TickCount64) is { } addresses) LogStrangers(logger, addresses);
        await Task.Delay(WrongKeyPause, cancel);
        http.Response.Headers.Connection = "close";
        await RefuseAsync(http, StatusCodes.Status403Forbidden, "access forbidden");
    }

    private static async Task RefuseAsync(HttpContext http, int status, string message)
    {
        http.Response.StatusCode = status;
        http.Response.ContentType = "application/json; charset=utf-8";
        await using var json = new Utf8JsonWriter(http.Response.BodyWriter);
        json.WriteStartObject();
        json.WriteString("message"u8, message);
        json.WriteEndObject();
    }

    private static string BouncerOf(HttpContext http, ComponentKey key) => $"bouncer '{key.Name}' at {AddressOf(http)}";

    private static IPAddress AddressOf(HttpContext http)
    {
        var address = http.Connection.RemoteIpAddress ?? IPAddress.None;
        return address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "sending the full block list to bouncer {Name} ({Program}) at {Address}")]
    private static partial void LogComponent(ILogger logger, string name, string program, IPAddress address);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "sending IPv6 networks to bouncer {Name}; the firewall bouncer blocks them only with mode: iptables")]
    private static partial void LogNetworks(ILogger logger, string name);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "bouncer {Name} does not block IPv6 networks; the Traefik plugin blocks them only with crowdsecMode: live")]
    private static partial void LogTraefikNetworks(ILogger logger, string name);

    [LoggerMessage(Level = LogLevel.Warning, Message = "rejected bouncers with an invalid API key: {Addresses}")]
    private static partial void LogStrangers(ILogger logger, string addresses);
}
