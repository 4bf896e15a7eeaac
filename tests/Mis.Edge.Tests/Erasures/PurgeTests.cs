using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tests.Tenants;
using Massif.Reb.Overlay;
using Massif.Reb.Source;

namespace Massif.Mis.Edge.Tests.Erasures;

/// <summary>Edges and agents delete what they have delivered, and an edge confirms an erasure only after that (R21).</summary>
public sealed class PurgeTests
{
    private const string Secret = "mallory";

    [Fact]
    public void An_edge_confirms_once_its_earlier_batches_are_released_and_deleted()
    {
        using var edge = new SharedEdge();
        edge.Send(0, Secret);
        edge.Pass(1_000);
        var first = Assert.Single(edge.Disk.Files, file => file.StartsWith("spool_bulk", StringComparison.Ordinal));
        Assert.NotEmpty(edge.Host.Sources.All.SelectMany(source => source.ReadSamples()));

        Assert.False(Request(edge, age: 0).IsPurged);
        edge.Pass(2_000);
        Assert.False(Request(edge, age: 2_000).IsPurged);
        Assert.Contains(first, edge.Disk.Files);
        edge.ReleaseAll();

        Assert.True(Request(edge, age: 2_000).IsPurged);
        Assert.DoesNotContain(first, edge.Disk.Files);
        Assert.Empty(edge.Host.Sources.All.SelectMany(source => source.ReadSamples()));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    public void After_the_requests_of_two_cores_a_late_audit_record_does_not_bring_its_event_back(int cores, int copies)
    {
        using var edge = new SharedEdge();
        var records = Audit.AuditLog.Command(Secret);
        foreach (var record in records[..2]) Take(record);
        edge.Pass(3_000);
        var request = Encoding.UTF8.GetBytes(ApiJson.Write(new PurgeRequest(7, DomainTenant.DefaultName, 0)));
        foreach (var core in Enumerable.Range(1, cores)) edge.Receive($"core{core}", EnvelopeContent.PurgeRequest, request);
        Take(records[2]);
        edge.Pass(3_000);
        Assert.Equal(copies, edge.MessagesOf(0).Count(message => message.Contains(Secret, StringComparison.Ordinal)));

        void Take(string record) => edge.Step(new(EdgeInputKind.Message, Bytes: Encoding.UTF8.GetBytes(record)));
    }

    [Fact]
    public void A_damaged_spool_stays_and_is_named_until_a_person_deletes_it()
    {
        const string Damaged = "spool_bulk_0000000000000001-0000000000000001.log";
        using var edge = new SharedEdge();
        edge.Disk.Append(Damaged, Encoding.ASCII.GetBytes(Secret));
        edge.Pass(1_000);
        Request(edge, age: 0);
        edge.Pass(2_000);
        edge.ReleaseAll();

        var response = Request(edge, age: 2_000);

        Assert.Contains(Damaged, edge.Disk.Files);
        Assert.Equal((false, "spool_bulk_0000000000000001"), (response.IsPurged, Assert.Single(response.DamagedSpools!)));
        edge.Disk.Delete(Damaged);
        Assert.True(Request(edge, age: 2_000).IsPurged);
    }

    [Fact]
    public void Two_cores_have_the_names_of_earlier_sources_removed_until_these_speak_again()
    {
        using var edge = new SharedEdge();
        var (names, saves) = (edge.Host.Modules.Erasures.Names, 0);
        names.RequestSave = () => saves++;
        for (var i = 0; i < 130; i++) Speak(Secret, "shop");
        edge.Send(0, "hello", "later");
        edge.Pass(3_000);
        Request(edge, age: 5_000, namesSource: true);
        edge.Pass(2_000);
        edge.ReleaseAll();
        Assert.True(Request(edge, age: 7_000, namesSource: true).IsPurged);
        Assert.Contains(Secret, Saved());

        var request = new PurgeRequest(7, DomainTenant.DefaultName, 7_500);
        edge.Receive("core2", EnvelopeContent.PurgeRequest, Encoding.UTF8.GetBytes(ApiJson.Write(request)));
        Assert.Contains(Secret, Listed());
        edge.Receive("core2", EnvelopeContent.PurgeRequest, Encoding.UTF8.GetBytes(ApiJson.Write(request with { NamesSource = true })));

        Assert.Equal(["", "", "later"], Listed());
        Assert.Equal((0, 1, false), (Saved().Count(), saves, Request(edge, age: 7_000, namesSource: true).IsPurged));
        names.Saved = names.Removals;
        edge.Pass(1_000);
        Assert.True(Request(edge, age: 8_000, namesSource: true).IsPurged);
        for (var i = 0; i < 30; i++) Speak("shop");
        Assert.Equal(["", "later", "shop"], Listed());
        Assert.Equal(["shop"], Saved());
        Assert.Single(edge.Host.Sources.All, source => source is { IsSilent: true, IsUnnamed: true });

        void Speak(params string[] applications)
        {
            foreach (var application in applications) edge.Send(0, "hello", application);
            edge.Pass(30_000);
            edge.ReleaseAll();
        }

        IEnumerable<string> Saved() => edge.Host.Sources.Save(edge.Now.Now).Sources.Select(one => Encoding.UTF8.GetString(one.Application));

        IEnumerable<string> Listed() => edge.Host.Sources.All.Select(one => Encoding.UTF8.GetString(one.Name.Key.Application)).Order();
    }

    [Fact]
    public void An_edge_ignores_a_flood_of_requests()
    {
        using var edge = new SharedEdge();
        var request = Encoding.UTF8.GetBytes(ApiJson.Write(new PurgeRequest(7, DomainTenant.DefaultName, 0)));
        for (var i = 0; i < 100; i++) edge.Receive("core1", EnvelopeContent.PurgeRequest, request);
        Assert.Equal(90, edge.Counters.Of("massif_frames_refused_total{reason=\"purge_rate\"}").Value);
    }

    [Fact]
    public void An_edge_names_an_agent_until_its_heartbeat_confirms()
    {
        using var edge = new SharedEdge(settings: "relp: [{name: plain, address: '127.0.0.1:2'}]");
        edge.Step(new(EdgeInputKind.Opened, Connection: 1, InputNumber: edge.NumberOf("plain"), Peer: SharedEdge.Peer));
        var frames = new ArrayBufferWriter<byte>();
        RelpCommand.WriteOpen(frames);
        Beat("30"u8);
        Assert.Equal(["web-1"], Request(edge, age: 20_000).Agents);

        Beat("10"u8);

        Assert.Empty(Request(edge, age: 20_000).Agents);

        void Beat(ReadOnlySpan<byte> seconds)
        {
            RelpCommand.WritePurged(frames, seconds);
            RelpCommand.WriteHeartbeat(frames, "web-1"u8);
            edge.Step(new(EdgeInputKind.Chunk, Connection: 1, Bytes: frames.WrittenSpan.ToArray()));
            frames.ResetWrittenCount();
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_queue_deletes_what_is_acknowledged_and_keeps_the_rest(bool isRestarted)
    {
        var disk = new HostDisk();
        var queue = new MessageQueue(disk, 1 << 24, 5);
        var purges = new PurgeSchedule(queue, 30_000);
        queue.Add(Encoding.ASCII.GetBytes(Secret));
        Turn();
        Assert.NotNull(queue.Read());
        purges.Request(default, default);
        Turn();
        queue.Add("later"u8);
        Turn();
        Assert.Null(purges.PurgedBefore);
        Assert.Contains(Secret, TextOf(disk), StringComparison.Ordinal);

        queue.Acknowledge(2);
        Turn();

        Assert.NotNull(purges.PurgedBefore);
        Assert.DoesNotContain(Secret, TextOf(disk), StringComparison.Ordinal);
        if (isRestarted) queue = new(disk.Reopened(), 1 << 24, 5);
        Assert.Equal("later"u8, Assert.Single(queue.Read()!.Messages).Span);
        Assert.Equal(0, queue.Lost);

        void Turn()
        {
            purges.EndTurn(default);
            queue.EndTurn();
            purges.EndTurn(default);
            while (disk.Answer() is { } ticket)
            {
                queue.OnSynced(ticket);
                purges.OnSynced(ticket);
            }
        }
    }

    private static string TextOf(HostDisk disk) => string.Concat(disk.Files.Select(file =>
    {
        var bytes = new byte[disk.LengthOf(file)];
        disk.Read(file, 0, bytes);
        return Encoding.ASCII.GetString(bytes);
    }));

    private static PurgeResponse Request(SharedEdge edge, long age, bool namesSource = false)
    {
        edge.Links.Sent.Clear();
        var request = new PurgeRequest(7, DomainTenant.DefaultName, age, namesSource);
        for (var path = 0; path < 3; path++) // Each response takes the next path, and only one is up.
            edge.Receive("core1", EnvelopeContent.PurgeRequest, Encoding.UTF8.GetBytes(ApiJson.Write(request)));
        foreach (var (_, frame) in edge.Links.Sent)
        {
            if (Envelope.TryOpen(frame.Span, out var envelope) && envelope.Content == EnvelopeContent.PurgeResponse)
                return ApiJson.TryRead<PurgeResponse>(envelope.Body)!;
        }

        throw new InvalidOperationException("The edge has not responded.");
    }
}
