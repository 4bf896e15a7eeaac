using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Erasures;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>A core waits for each edge that may have a copy, and names it (R21).</summary>
public sealed class EdgeErasureTests : IDisposable
{
    private const long Entry = 7, Redaction = 9;

    private static readonly NodeIndex Edge = TestDomain.Index("edge1");
    private static readonly ErasureRecord Record = new(Entry, DateTimeOffset.UnixEpoch, "admin", "Request 1", 1) { Redacted = Redaction };
    private static readonly PurgeResponse Purged = new(Entry, Core: 0, Machine: 0, IsPurged: true, AgentCount: 0, []);

    private readonly TestDomain _test = new();
    private readonly List<PurgeRequest> _requests = [];
    private readonly EdgeErasures _edges;

    public EdgeErasureTests() => _edges = new(
        _test.Describe(featureLevel: FeatureLevels.Level5), new(0), edge => edge == Edge,
        (_, body, _) => _requests.Add(ApiJson.TryRead<PurgeRequest>(body)!));

    public void Dispose() => _test.Dispose();

    [Fact]
    public void Only_the_response_to_this_core_about_this_erasure_counts()
    {
        Assert.Null(WaitingFor(Redaction - 1));
        Assert.Null(WaitingFor(Redaction, onlyTenant: 1));
        Assert.StartsWith("edge1 does not respond", WaitingFor(Redaction), StringComparison.Ordinal);
        _edges.OnResponse(Edge, Purged with { Core = 1 });
        _edges.OnResponse(Edge, Purged with { Entry = Entry - 1 });
        Assert.NotNull(WaitingFor(Redaction));
        Assert.Equal([new(Entry, DomainTenant.DefaultName, 58_000)], _requests);

        _edges.OnResponse(Edge, Purged);

        Assert.Null(WaitingFor(Redaction));
    }

    [Fact]
    public void A_pair_needs_both_machines_and_an_edge_its_agents()
    {
        WaitingFor(Redaction);
        _edges.OnResponse(Edge, Purged with { Machine = 1 });
        Assert.StartsWith("edge1 (machine 2) does not respond", WaitingFor(Redaction), StringComparison.Ordinal);
        _edges.OnResponse(Edge, Purged with { Machine = 2, AgentCount = 3, Agents = ["web-1"] });
        Assert.Contains("web-1 and 2 more", WaitingFor(Redaction), StringComparison.Ordinal);

        _edges.OnResponse(Edge, Purged with { Machine = 2 });

        Assert.Null(WaitingFor(Redaction));
    }

    [Fact]
    public void The_files_of_damaged_spools_are_named_and_no_others()
    {
        WaitingFor(Redaction);
        _edges.OnResponse(Edge, Purged with { IsPurged = false, DamagedSpools = ["/etc/", "pair_spool_bulk_00000000000000a1"] });
        Assert.Equal(
            "edge1 has damaged spools that may have copies (delete its files pair_spool_bulk_00000000000000a1*, and restart it)",
            WaitingFor(Redaction));
    }

    [Fact]
    public void A_tenant_is_shown_only_its_own_nodes()
    {
        var core = new CoreErasure("core1", Hidden: Redaction) { Waiting = "edge1 does not respond; acme1 does not respond" };
        var all = new ErasuresResponse([Record], [core], Done: 0, Version: 1);

        Assert.Equal("acme1 does not respond", all.WithoutOtherTenants(["acme1"]).Cores[0].Waiting);
        Assert.DoesNotContain("respond", all.WithoutOtherTenants(["beta1"]).Cores[0].Waiting, StringComparison.Ordinal);
    }

    private string? WaitingFor(long entry, ushort? onlyTenant = null) => _edges.WaitingFor(
        entry, new(1, 1, Done: 0, [new(Record, Tenant: 0, After: 0, [], [])], []), default(Instant), Record.Time.AddMinutes(1),
        onlyTenant);
}
