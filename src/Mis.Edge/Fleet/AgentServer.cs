using System.Collections.Concurrent;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge.Fleet;

/// <summary>Decides which keys an edge admits, and responds to the polls of their owners. Thread-safe.</summary>
/// <param name="link">The fleet's state.</param>
/// <param name="inventory">Receives the agents' status.</param>
/// <param name="edge">The edge's ID.</param>
/// <param name="descriptionOf">Returns the file of an epoch's description; null if the edge does not have it.</param>
internal sealed class AgentServer(FleetLink link, AgentInventory inventory, string edge, Func<uint, ReadOnlyMemory<byte>?> descriptionOf)
    : IAgentServer
{
    private const string Stale = "the edge has not received the current list of agents and tokens; the cores may be unreachable";

    private static readonly byte[] Unchanged = new AgentResponse().ToBytes();

    private readonly ConcurrentDictionary<string, bool> _forwarded = []; // Each request takes space in the spool.
    private volatile Served? _served;

    private Served? Current => link.View is not { } view ? null
        : _served is { } served && ReferenceEquals(served.View, view) ? served
        : _served = new(view, view.Roster.Agents.Where(one => one.Edge == edge).ToLookup(one => one.Key), []);

    /// <summary>Gets the description with which the edge started. After a restore, no chain has it.</summary>
    public DomainDescription? Installed { get; init; }

    /// <summary>Gets the function that returns why the edge may not serve a tenant, or null if it may.</summary>
    public Func<string, string?> WhyNotServed { get; init; } = _ => null;

    /// <summary>Gets the function that returns the tenant that owns the edge, with its current quotas.</summary>
    public Func<DomainTenant?> FindOwner { get; init; } = () => null;

    public EnrolledAgent? Find(string key) => TenantRefusalOf(key) is null ? Current?.Agents[key].FirstOrDefault() : null;

    // The commands of a shared edge are the provider's, and can name the machines of other tenants.
    public ReadOnlyMemory<byte>? WithholdCommands(string key) =>
        Find(key) is { Tenant: null } ? default(ReadOnlyMemory<byte>?) : CommandPoll.Unchanged.ToArray();

    /// <summary>Lets the requests that are still open be sent to the cores again.</summary>
    public void AllowRepeats() => _forwarded.Clear();

    public AgentResponse Reject(string key) => link.View is not { } view ? new(Stale, IsPending: true)
        : TenantRefusalOf(key) is { } refusal ? new($"{edge} does not accept this agent's events: {refusal}", IsPending: true)
        : view.Roster.Retired.Any(one => one.Key == key)
            ? new("this agent was retired. Its queue is kept; to send it, join with a new token", IsRetired: true)
            : new($"this agent is not enrolled at {edge}; see: massif agent invite");

    public byte[] Respond(string key, ReadOnlySpan<byte> request, DateTimeOffset now)
    {
        if (ApiJson.TryRead<AgentPoll>(request) is not { } poll) return new AgentResponse("malformed request").ToBytes();
        if (Current is not { View: var view } served) return Reject(key).ToBytes();
        var (agent, manifest) = (served.Agents[key].FirstOrDefault(), view.Certificate.Manifest);
        if (poll.Join is { } join) return Join(view, key, agent, poll, join, now).ToBytes();
        if (agent is null || TenantRefusalOf(key) is not null) return Reject(key).ToBytes();
        if (poll.Status is { } status) inventory.Record(status with { Name = agent.Name }, isEnrolled: true, now.ToUnixTimeSeconds());
        if (Describe(poll, manifest) is { } description) return description.ToBytes();
        var entry = AgentPoll.EntryOf(manifest, agent.Group);
        if (poll.Status?.Configuration is null || poll.Epoch != manifest.Epoch || poll.Has == entry) return Unchanged;
        return served.Responses.GetOrAdd(agent.Group, group => ConfigurationOf(view, group).ToBytes());
    }

    private static AgentResponse ConfigurationOf(FleetView view, string group) => new(
        Certificate: view.Certificate, Text: view.Texts.GetValueOrDefault(AgentPoll.EntryOf(view.Certificate.Manifest, group).Sha256));

    private string? TenantRefusalOf(string key) =>
        Current?.Agents[key].FirstOrDefault()?.Tenant is { } tenant ? WhyNotServed(tenant) : null;

    private AgentResponse Join(FleetView view, string key, EnrolledAgent? agent, AgentPoll poll, Enrollment join, DateTimeOffset now)
    {
        var manifest = view.Certificate.Manifest;
        var isBehind = (manifest.Epoch, manifest.Version).CompareTo((poll.Epoch, poll.Since)) < 0;
        if (isBehind && !view.Roster.Invitations.Any(one => one.Key == join.Invitation)) return new(Stale, IsPending: true);
        if (agent is not null && !view.Carried.Contains(key))
            return Describe(poll, manifest) ?? ConfigurationOf(view, agent.Group) with { Agent = agent };
        if (join.Key != key) return new("the request is for another key");
        // A retired key is named only if the token is good, because the agent then replaces it.
        var others = view.Roster with { Agents = view.Roster.Agents.RemoveAll(one => one.Key == key), Retired = [] };
        if (others.Check(join, edge, now, FindOwner()) is { } error) return new(error);
        if (Describe(poll, manifest) is { } description) return description;
        if (Reject(key) is { IsRetired: true } retired) return retired;
        if (!_forwarded.ContainsKey(key) && link.Enroll(join)) _forwarded[key] = true;
        return new("the cores have not confirmed the enrollment; they may be unreachable from the edge", IsPending: true);
    }

    private AgentResponse? Describe(AgentPoll poll, FleetManifest manifest)
    {
        if (!poll.WantsPinned && poll.Epoch >= manifest.Epoch) return null;
        if (poll.WantsPinned && poll.Epoch == Installed?.Epoch) return new(Description: DomainText.Of(Installed));
        var epoch = poll.WantsPinned ? poll.Epoch : poll.Epoch + 1;
        if (descriptionOf(epoch) is not { } file)
            return new($"the edge lacks the domain description of epoch {epoch}; if this persists, join with a new token", IsPending: true);
        var text = Encoding.UTF8.GetString(file.Span);
        var needsConfirmations = !poll.WantsPinned && SignedText.TryParse(text, out var signed) && signed.Ends.Count == 0;
        return new(Description: text, Confirmations: needsConfirmations ? link.ConfirmationsAfter(poll.Epoch) : null);
    }

    private sealed record Served(FleetView View, ILookup<string, EnrolledAgent> Agents, ConcurrentDictionary<string, byte[]> Responses);
}
