using System.Net;
using System.Security.Cryptography;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>The settings of a token. The edge defaults to the only one, and the address to port 2515 of its host.</summary>
internal sealed record InviteRequest(
    string? Edge = null, string Group = "default", int Uses = 1, string Expires = "1d", string? Address = null,
    string[]? Paths = null)
{
    /// <summary>Gets the tenant of the agents' events, if the provider invites them to a shared edge.</summary>
    public required string? Tenant { get; init; }
}

/// <summary>A token and the command that asks for it. If there is a proposal, it works once that is applied.</summary>
internal sealed record InviteResult(AgentToken Token, string Line, OperationException? Proposal);

/// <summary>Creates the tokens with which agents enroll.</summary>
internal static class AgentInvitations
{
    public const int Port = 2515;

    public static async Task<InviteResult> CreateAsync(OperationContext context, InviteRequest request, CancellationToken cancel)
    {
        var domain = context.Domain ?? throw context.Unknown("the domain description");
        var edge = ChooseEdge(context.View!, request.Edge);
        var paths = string.Concat(AllowedPaths.Check(request.Paths ?? []).Select(path => $" --allow-path '{path}'"));
        var (pin, epoch) = await FindPinAsync(context, domain, cancel);
        var token = new AgentToken(
            RandomNumberGenerator.GetBytes(32), pin, epoch, AgentToken.UnknownVersion,
            TokenOperations.ParseExpiry(request.Expires, DateTimeOffset.UtcNow), edge.Id, request.Group, AddressOf(context, edge, request));
        var edit = new FleetEdit(Invite: token.ToInvitation(request.Uses) with { Tenant = request.Tenant });
        if (edit.Check() is { } error) throw Failure.Invalid($"Invalid token: {error}.");
        var fleet = await FleetOperations.ReadAsync(context, cancel); // It fails at once without the cores, whereas a decision waits.
        OperationException? proposal = null;
        try
        {
            await context.DecideAsync(DecisionKind.Fleet, edit.ToString(), cancel);
            token = token with { Since = await FindVersionAsync(context, edit.Invite!, cancel) };
        }
        catch (OperationException proposed) when (proposed.Kind == FailureKind.NeedsApproval)
        {
            proposal = proposed;
            token = token with { Since = fleet.Version };
        }

        return new(token, $"sudo massif agent join - --install{paths}", proposal);
    }

    /// <summary>
    /// Returns the edge for a tenant's agents: the named one, or its only own edge, or else the only shared one.
    /// </summary>
    public static DomainNode ChooseEdge(DomainDescription view, string? id)
    {
        if (view.SourceEdges.Count == 0) throw Failure.Invalid($"No edge serves the tenant {view.Tenant.Name}.");
        var candidates = id is null && view.OwnEdges.Count > 0 ? view.OwnEdges : view.SourceEdges;
        if (candidates.Where(one => one.Id == (id ?? one.Id)).ToList() is [var edge]) return edge;
        var cause = id is null || view.Tenant.IsDefault ? "" : $"{id} does not serve the tenant {view.Tenant.Name}. ";
        throw Failure.Invalid($"{cause}Choose an edge with --edge: {string.Join(", ", view.SourceEdges)}.");
    }

    /// <summary>Returns the paths if they are absolute, and can be put in single quotes for a shell and for YAML.</summary>
    /// <summary>An agent gets the whole description from its edge. A tenant's key has only a part, so it asks the cores.</summary>
    private static async Task<(string Pin, uint Epoch)> FindPinAsync(
        OperationContext context, DomainDescription domain, CancellationToken cancel)
    {
        if (domain.CopyFor is null) return (AgentToken.PinOf(domain), domain.Epoch);
        return await context.Cores.QueryAsync(DecisionApi.Copy, Empty.Value, cancel) is { Pin: { } pin } copy
            ? (pin, copy.Epoch)
            : throw context.Unknown("the domain description");
    }

    /// <summary>Returns a version that has an applied invitation, or else the earliest version that can have it.</summary>
    private static async Task<long> FindVersionAsync(OperationContext context, AgentInvitation invitation, CancellationToken cancel)
    {
        var earliest = AgentToken.UnknownVersion;
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await Task.Delay(100 * attempt, cancel);
            if (await context.Cores.QueryAsync(FleetApi.Get, Empty.Value, cancel) is not { } state) continue;
            if (state.Roster.Invitations.Contains(invitation)) return state.Version;
            earliest = state.Version + 1;
        }

        return earliest;
    }

    private static HostPort AddressOf(OperationContext context, DomainNode edge, InviteRequest request)
    {
        var local = context.Domain!.Replicas[0].ApiAddress is { Address: { } ip } core && IPAddress.IsLoopback(ip) ? core.Host : null;
        var host = (context as DomainSession)?.Directory.HostOf(edge.Id) ?? local ?? edge.Host;
        var text = request.Address ?? (host is null ? "" : new HostPort(host, Port).ToString());
        return HostPort.TryParse(text, out var address) && !address.IsAny
            ? address
            : throw Failure.Invalid($"Give the address at which agents reach {edge.Id}, as in: --address {edge.Id}.example:{Port}");
    }
}
