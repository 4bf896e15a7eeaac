using System.Text;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using NSec.Cryptography;

namespace Massif.Mis.Edge.Tests.Inputs.Containers;

/// <summary>The signed records of the containers input, across restarts of the edge and of the engine.</summary>
public sealed class ContainerRecorderTests : IAsyncDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly Key _key = Key.Create(SignatureAlgorithm.Ed25519);
    private readonly MessageSink _sink = new();
    private readonly ForwardTime _time = new();
    private readonly FakeEngine _engine;

    public ContainerRecorderTests() => _engine = new(_directory["engine.sock"]);

    private List<ContainerRecord> Records =>
    [
        .. _sink.Messages.Where(message => !message.Known!.RecordChannel.IsEmpty).Select(message => new SignedRecord(
            Encoding.UTF8.GetString(message.Bytes), Encoding.UTF8.GetString(message.Known!.Labels[0].Value.Span)).Verify()),
    ];

    private IEnumerable<string> Told => Records.Where(record => record.Name is not null).Select(one => $"{one.Name}: {one.Describe()}");

    public async ValueTask DisposeAsync()
    {
        await _engine.DisposeAsync();
        _key.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_restarted_edge_records_what_the_engine_replays_once_and_continues_the_series()
    {
        await _engine.StartAsync();
        await using (Start())
        {
            await HeartbeatsAsync(1);
            _engine.Run("shop-web");
            _engine.Scale("shop-db", age: 0);
            _engine.Scale("shop-api", age: 6_000_000_000); // Late, and earlier than the event before it.
            await Wait.UntilAsync(() => _sink.Texts.Contains("service shop-api: update, replicas 1 to 3"));
        }

        var first = Records;
        _engine.End("shop-web", 3);
        _time.ExtendsFrom = TimeSpan.FromSeconds(1); // On a busy machine, the engine's replay can take longer to begin.
        await using var again = Start();
        await Wait.UntilAsync(() => Told.Contains("shop-web: die, exit code 3"));

        Assert.Equal(
            ["shop-web: create", "shop-web: start", "shop-db: update, replicas 1 to 3", "shop-web: die, exit code 3"],
            Told.Where(text => !text.StartsWith("shop-api", StringComparison.Ordinal)));
        var connect = Records[first.Count];
        Assert.Equal(
            (ContainerRecord.Connect, first[0].Series, first[0].Run, first.Count, null),
            (connect.Action, connect.Series, connect.PreviousRun, (int?)connect.PreviousNumber, connect.MissedUntil));
        Assert.All(
            Records.GroupBy(one => one.Run), run => Assert.Equal(Enumerable.Range(1, run.Count()), run.Select(one => (int)one.Number)));
        var late = Assert.Single(_sink.Messages, message => message.Bytes.AsSpan().StartsWith("service shop-api"u8)).Known!;
        Assert.Contains(late.Labels, label => label.Name.Span.SequenceEqual("late_ms"u8));
    }

    [Fact]
    public async Task What_the_engine_has_forgotten_is_found_and_the_period_is_marked_as_missed()
    {
        foreach (var name in new[] { "shop-web", "shop-job", "shop-gone", "other" }) _engine.Run(name);
        await _engine.StartAsync();
        await using var input = Start();
        await HeartbeatsAsync(1);
        await _engine.StopAsync();
        var before = Told.Count();
        _engine.End("shop-job", 1);
        _engine.Remove("shop-gone");
        _engine.Run("shop-new");
        await _engine.StartAsync();
        await Wait.UntilAsync(() => Told.Count() >= before + 4);

        Assert.Equal(
            ["shop-gone: found removed", "shop-job: found stopped", "shop-new: found running", "shop-web: confirm running"],
            Told.Skip(before).Order(StringComparer.Ordinal));
        var connect = Records.Last(record => record.Action == ContainerRecord.Connect);
        Assert.True(connect.MissedUntil > connect.Time);
        Assert.DoesNotContain(Records, record => record.Name == "other");
    }

    [Fact]
    public async Task Heartbeats_and_confirmations_repeat_and_neither_a_new_name_nor_a_log_line_changes_the_records()
    {
        await _engine.StartAsync();
        await using var input = Start();
        await HeartbeatsAsync(1);
        _engine.Run("shop-web");
        await Wait.UntilAsync(() => Told.Contains("shop-web: start"));
        _engine.Write("shop-web", "container shop-web: die");
        await Wait.UntilAsync(() => _sink.Texts.Contains("container shop-web: die"));
        _engine.Rename("shop-web", "free");
        await Wait.UntilAsync(() => Told.Contains("free: rename"));
        _time.Forward(TimeSpan.FromMinutes(1));
        await HeartbeatsAsync(2);
        _time.Forward(ContainerRecord.ConfirmInterval);
        await HeartbeatsAsync(3);

        Assert.Equal(["shop-web: create", "shop-web: start", "free: rename", "free: confirm running"], Told);
    }

    [Fact]
    public void An_agent_cannot_write_records()
    {
        var file = _directory.Write("agent.yaml", "send_to: edge.invalid:2514\ninputs: {containers: [{name: c, ledger: {channel: b}}]}\n");
        var error = Assert.Single(Edge.Agent.AgentOptions.Load(file).Errors);
        Assert.Contains("only supported on an edge", error.ToString(), StringComparison.Ordinal);
    }

    private Task HeartbeatsAsync(int count) =>
        Wait.UntilAsync(() => Records.Count(one => one.Action == ContainerRecord.Heartbeat) >= count);

    private RunningInput Start() => new(
        new ContainersOptions("containers") { Socket = _directory["engine.sock"], Included = ["shop-*"], Ledger = new("billing", null!) },
        _sink, _directory["state"], _time, restarts: true, record => SignedRecord.Sign(record, "test", "edge1", _key));
}
