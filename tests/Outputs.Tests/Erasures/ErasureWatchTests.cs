using Massif.Broker;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Outputs.Erasures;
using Massif.Outputs.Gateway;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Wire;

namespace Massif.Outputs.Tests.Erasures;

/// <summary>How a gateway of four cores learns of erasures, and confirms them (F14).</summary>
public sealed class ErasureWatchTests : ILinks, IOutputWriters, IOutputStores
{
    private const string Text = "outputs:\n  - name: siem\n    gateway: gateway1\n    to:\n      kind: file\n";
    private const long Second = 1_000_000_000;

    private readonly MemoryDisk _disk = new();
    private readonly DomainDescription _domain;
    private readonly List<OutputProgress> _starts = [];
    private readonly List<ErasedIds> _erased = [];
    private readonly List<ulong> _written = [];
    private GatewayHost _host;
    private GatewayErasureQuery _query = null!;
    private TimeSpan? _permit;
    private long _now = 100 * Second;

    public ErasureWatchTests()
    {
        new ProgressLog(_disk).Append(1, 1, new(90, 0, Refused: 5, 0, default) { Revision = 1, Counts = new(4, 3, 2) });
        var nodes = Enumerable.Range(0, 5).Select(i => new DomainNode(
            new((ushort)i), i < 4 ? $"core{i + 1}" : "gateway1", i < 4 ? NodeRole.Core : NodeRole.Gateway, [], null, default,
            NodePublicKeys.None));
        _domain = new DomainDescription("test", 1, 0, 0, 1, demo: false, [.. nodes], [], new());
        _host = new(_domain, new(4), this, _disk, this, new(), stores: this);
        Receive(OutputFrames.Build(new AgreedOutputs([(new OutputKey(1, 1), 0)], Text)), 0, 1);
    }

    private ClockReading Now => new(new(_now), _now, default, null);

    private GatewayErasurePage Nothing => new(_query.Asked, _query.After, 0, 0, [], []);

    [Fact]
    public void Nothing_may_be_sent_until_f_plus_1_cores_have_recently_said_that_nothing_is_erased()
    {
        Respond(Nothing with { Asked = long.MaxValue / 2 }, 0);
        Assert.True(_permit <= TimeSpan.Zero);
        _now += 3 * Second;
        Respond(Nothing, 1); // It has waited in a buffer.
        Assert.Equal(TimeSpan.FromSeconds(7), _permit);
    }

    [Fact]
    public void One_core_cannot_erase_anything()
    {
        Respond(Erased.Page(1), 0, 0);
        Respond(Erased.Page(2), 1);
        Respond(Nothing, 2, 3);
        Assert.Empty(_erased);
    }

    [Fact]
    public void An_erasure_comes_before_any_sending_and_is_confirmed_only_when_the_files_are_rewritten()
    {
        Respond(Erased.Page(1), 0, 1);
        Assert.True(_permit <= TimeSpan.Zero);
        Respond(Nothing, 0, 1);
        Assert.True(Assert.Single(_erased).Contains(new EventId("edge1", 7, 1, 1)));
        _now += 3 * Second;
        _host.EndTurn(Now);
        Assert.Equal((10, 0), (_query.After, _query.Erased));

        _host.OnErased(new Dictionary<string, ErasedRecords> { ["siem"] = new(Rejected: 2, Spooled: 1) });
        _host.EndTurn(Now);
        Assert.Equal(10, _query.Erased);
        Assert.Equal([(5UL, new(4, 3, 2)), (3UL, new OutputCounts(3, 3, 2))], _starts.Select(one => (one.Refused, one.Counts)));
    }

    [Fact]
    public void Cores_that_lag_behind_an_erasure_cannot_attest_items()
    {
        Respond(Erased.Page(1), 0, 1);
        Respond(Nothing, 0, 1);
        _host.OnErased(new Dictionary<string, ErasedRecords>());
        _host.EndTurn(Now);
        _host.Step(HostInput.OfSynced(long.MaxValue), Now);
        var digests = OutputFrames.Build(new OutputKey(1, 1), 91, [default]);
        Receive(digests, 2, 3);
        Assert.Empty(_written);
        Respond(Nothing, 2, 3);
        Receive(digests, 2, 3);
        Assert.Equal([91UL], _written);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_restart_or_an_epoch_confirms_an_unfinished_erasure_without_repeating_it(bool isRestarted)
    {
        Apply(Erased.Page(1) with { Entry = 9 }, Erased.Page(2) with { After = 9 });
        if (isRestarted) Restart();
        else _host.ChangeDomain(_domain);
        _host.EndTurn(Now);
        Assert.Equal((0, 0), (_query.After, _query.Erased));

        Respond(Erased.Page(1) with { Entry = 9 }, 0, 1);
        Respond(Erased.Page(2) with { After = 9 }, 0, 1);
        Respond(Nothing, 0, 1);

        Assert.Single(_erased);
        Assert.Equal(10, _query.Erased);
    }

    [Theory]
    [InlineData(9)]
    [InlineData(10)]
    [InlineData(11)]
    public void Nothing_is_skipped_in_a_ledger_that_lacks_the_applied_redaction(long entry)
    {
        Apply(Erased.Page(1));
        Restart();
        var other = Erased.Page(2) with { Entry = entry };
        Respond(other, 0, 1);
        if (_query.After > 0) Respond(Nothing, 0, 1);
        Assert.Equal((0, 0), (_query.After, _query.Erased));

        Apply(other);

        Assert.True(_erased[1].Contains(new EventId("edge1", 7, 1, 2)));
    }

    [Fact]
    public void A_recovery_repeats_the_unfinished_erasures()
    {
        Apply(Erased.Page(1));
        Restart();
        Receive(OutputFrames.Build(new AgreedOutputs([(new OutputKey(1, 1), 0)], Text) { RestartEpoch = 2, RestartPosition = 90 }), 0, 1);
        Apply(Erased.Page(1));
        Assert.Equal(2, _erased.Count);
    }

    bool ILinks.TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (Frames.TypeOf(frame.Span) == (byte)FrameType.GatewayErasureQuery) _query = GatewayErasureQuery.Read(Frames.BodyOf(frame.Span))!;
        return true;
    }

    bool ILinks.IsUp(NodeIndex to) => true;

    void ILinks.Close(NodeIndex to, string reason) => Assert.Fail(reason);

    void IOutputWriters.Open(uint output, int run, TenantOutput definition, OutputProgress progress) => _starts.Add(progress);

    void IOutputWriters.Write(uint output, in WriterItem item) => _written.Add(item.Position);

    void IOutputWriters.Close(uint output) => Assert.Fail("The output stays.");

    void IOutputStores.Permit(TimeSpan time) => _permit = time;

    void IOutputStores.Erase(IReadOnlyDictionary<ushort, ErasedIds> erased) => _erased.Add(erased[0]);

    private void Restart()
    {
        _host = new(_domain, new(4), this, _disk, this, new(), stores: this);
        _host.EndTurn(Now);
    }

    private void Apply(params GatewayErasurePage[] pages)
    {
        foreach (var page in pages) Respond(page, 0, 1);
        Respond(Nothing, 0, 1);
        _host.OnErased(new Dictionary<string, ErasedRecords>());
        _host.EndTurn(Now);
    }

    private void Respond(GatewayErasurePage page, params ushort[] cores) =>
        Receive(Frames.Make((byte)FrameType.GatewayErasurePage, page.ToBytes()), cores);

    private void Receive(ReadOnlyMemory<byte> frame, params ushort[] cores)
    {
        foreach (var core in cores) _host.Step(HostInput.OfFrame(new(core), frame), Now);
        _host.EndTurn(Now);
    }
}
