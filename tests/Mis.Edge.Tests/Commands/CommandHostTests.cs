using System.Net;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>The host of an edge gets signed states, and an enforcer gets lists of blocks.</summary>
public sealed class CommandHostTests : IDisposable, IEnforcement
{
    private const long Start = 1_700_000_000_000_000_000;

    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _keys;
    private readonly Counters _counters = new();
    private readonly HostDisk _disk = new();
    private readonly ClockReading _now = new(new(1_000_000_000), Start, ClockQuality.Sync, 100);
    private ulong _envelopes;
    private long _number;
    private string _blocked = "nothing yet";

    public CommandHostTests()
    {
        _domain = _test.Describe();
        _keys = new(_domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
    }

    private long Reports => _counters.Of("massif_internal_events_total").Value - 1; // Without the start.

    [Fact]
    public void A_block_waits_for_the_disk_and_is_reported_when_it_is_in_force()
    {
        var host = Open(CommandOptions.Default);
        Assert.Equal("", _blocked); // What an earlier run left behind goes.
        Offer(host, 1, "192.0.2.7");
        host.EndTurn(_now);
        Assert.Equal("", _blocked);
        AnswerDisk(host);
        host.Modules.Commands.Post(Done()); // Of the list before, in the same turn: the block is not in force yet (K6).
        host.EndTurn(_now);
        Assert.Equal(("192.0.2.7", 0), (_blocked, Reports));
        host.Modules.Commands.Post(Done());
        host.EndTurn(_now);
        Assert.Equal(1, Reports);
    }

    [Fact]
    public void A_signature_of_another_core_does_not_count()
    {
        var host = Open(CommandOptions.Default);
        Offer(host, 1, "192.0.2.7", signers: ["core1", "core1"]);
        Sync(host);
        Assert.Equal("", _blocked);
    }

    [Fact]
    public void The_limits_of_the_edge_hold_whatever_the_cores_sign()
    {
        var host = Open(new() { Most = 2, Never = [Range("192.0.2.8")], PrefixMinIPv4 = 28 });
        host.Modules.Commands.Post(
            new EdgeSurroundings(new Dictionary<AddressRange, string> { [Range("192.0.2.9")] = "its gateway" }, false));
        host.EndTurn(_now);
        Offer(host, 1, "127.0.0.1 192.0.2.0/24 192.0.2.0/28 192.0.2.16/28 192.0.2.32 192.0.2.33 192.0.2.34 192.0.2.8 192.0.2.9");
        Sync(host);
        Assert.Equal("192.0.2.16/28 192.0.2.32", _blocked);
        host.Modules.Commands.Post(
            new EdgeSurroundings(new Dictionary<AddressRange, string> { [Range("192.0.2.32")] = "its new gateway" }, false));
        host.EndTurn(_now);
        Assert.Equal("192.0.2.16/28", _blocked);
        host.Modules.Commands.Post(new EdgeSurroundings(new Dictionary<AddressRange, string>(), IsStopped: true));
        host.EndTurn(_now);
        Assert.Equal("", _blocked);
    }

    [Fact]
    public void A_network_that_is_larger_than_the_edge_allows_is_not_blocked()
    {
        var host = Open(new() { PrefixMinIPv4 = 28 });
        Offer(host, 1, "192.0.2.0/27 192.0.2.32/28");
        Sync(host);
        Assert.Equal("192.0.2.32/28", _blocked);
    }

    void IEnforcement.Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions) =>
        (_number, _blocked) = (number, string.Join(' ', blocks.Select(block => block.Range)));

    public void Dispose()
    {
        _keys.Dispose();
        _test.Dispose();
    }

    private static AddressRange Range(string text) => AddressRange.Parse(text, out _)!.Value;

    private EnforcementResult Done() => new(_number, new Dictionary<string, string>());

    private EdgeHost Open(CommandOptions options)
    {
        var parts = new SourceParts(
            _domain, TestDomain.Index("edge1"), 0, _keys, new FakeLinks(), _disk, 1 << 26, 5, Guid.Empty, () => 4711, _counters);
        return new(
            new([new SyslogTcpOptions("live", new IPEndPoint(IPAddress.Loopback, 0))], 1 << 26, 5, 5) { Commands = options },
            parts, null, _now, this);
    }

    /// <summary>Two cores send a state with these addresses denied, each with a signature of the named core.</summary>
    private void Offer(EdgeHost host, long index, string denied, params string[] signers)
    {
        var commands = denied.Split(' ').Select((target, i) =>
            new EdgeCommand((ulong)((index * 100) + i), CommandKind.Deny, target, "", Start + 3_600_000_000_000, true)).ToList();
        var state = CommandState.Empty.With(1, index, new(true, commands, []));
        for (ushort core = 0; core < 2; core++)
        {
            var id = signers.Length > 0 ? signers[core] : TestDomain.Members[core].Id;
            var signature = new StatementSigner(_domain, TestDomain.Index(id), _test.KeysOf(id).Signature)
                .Sign(CommandStatement.Of(TestDomain.Index("edge1").Value, 1, index, state.Digest));
            var offer = new CommandOffer(1, index, state.Digest, 0, CommandChange.WholeOf(state), 0);
            var body = new CommandMessage(0, Start, offer, signature).ToBytes();
            using var keys = new PairwiseKeys(_domain, new(core), _test.KeysOf(TestDomain.Members[core].Id).Agreement);
            var frame = Envelope.Build(
                new(new(core), 1, ++_envelopes, EnvelopeContent.Commands, 0, default),
                [TestDomain.Index("edge1")],
                Digest.Of(body),
                body,
                keys);
            host.Step(new(EdgeInputKind.Bus, HostInput.OfFrame(new(core), frame)), _now);
        }
    }

    private void Sync(EdgeHost host)
    {
        host.EndTurn(_now);
        AnswerDisk(host);
        host.EndTurn(_now);
    }

    private void AnswerDisk(EdgeHost host)
    {
        if (_disk.Answer() is { } ticket) host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
    }
}
