using static Massif.Reb.Protocol.Tests.Registers.RegisterHost;

namespace Massif.Reb.Protocol.Tests.Registers;

public sealed class RegisterTests
{
    private static readonly Quorums Four = Quorums.ForGroupOf(4);
    private static readonly ReplicaSet All = ReplicaSet.FirstOf(4);

    private readonly RegisterHost _host = new();
    private readonly List<(RegisterOutcome Outcome, string? Data)> _results = [];
    private readonly List<RegisterRequest> _sent = [];
    private readonly RegisterOperations _client;

    public RegisterTests()
    {
        _client = new(Four, 0, _host);
        _host.OnRequest = (_, request) => _sent.Add(request);
    }

    [Theory]
    [InlineData(4, 200)]
    [InlineData(5, 60)]
    [InlineData(7, 60)]
    public void Histories_are_linearizable(int replicas, int seeds)
    {
        var (done, superseded, replacements) = (0, 0, 0);
        for (var seed = 0; seed < seeds; seed++)
        {
            var world = new RegisterWorld(replicas, seed);
            Assert.True(world.Run(), $"Seed {seed} is not linearizable.");
            done += world.Outcomes.Count(outcome => outcome == RegisterOutcome.Done);
            superseded += world.Outcomes.Count(outcome => outcome == RegisterOutcome.Superseded);
            replacements += world.Replacements;
        }

        Assert.True(done > 50 * seeds && superseded > seeds && replacements > seeds, $"Too little: {done}, {superseded}, {replacements}.");
    }

    [Theory]
    [Trait(Tier.Name, Tier.Deep)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(7)]
    public void Many_histories_are_linearizable(int replicas) =>
        SeedSweep.OfProtocol(replicas, 3_000, seed => Assert.True(new RegisterWorld(replicas, seed).Run(), "It is not linearizable."));

    [Fact]
    public void The_checker_tells_legal_from_illegal_histories()
    {
        var write = new Call(true, new(2, 0, 0), "a", 1, null);
        var (readsNew, readsOld) = (new Call(false, write.Stamp, "a", 3, 5), new Call(false, default, null, 6, 7));
        Assert.True(Linearizability.Holds([write, readsOld]));
        Assert.True(Linearizability.Holds([write, readsNew, readsOld with { Start = 4 }]));
        Assert.False(Linearizability.Holds([write, readsNew, readsOld]));
        Assert.False(Linearizability.Holds([write with { End = 2 }, readsOld]));
        Assert.False(Linearizability.Holds([readsNew]));
        Assert.False(Linearizability.Holds([write with { End = 2 }, new(true, new(1, 0, 0), "fenced", 3, 4)]));
    }

    [Fact]
    public void A_quorum_that_agrees_needs_no_write_back_and_no_signature_check()
    {
        ReadWith(Signed(1), Signed(1), Signed(1));
        Assert.Equal([(RegisterOutcome.Done, "g1")], _results);
        Assert.Equal((4, 0), (_sent.Count, _host.Verifications));
    }

    [Fact]
    public void A_value_of_a_former_gateway_is_read_although_a_liar_hides_it()
    {
        var former = Signed(2) with { Signer = 9 };
        ReadWith(Signed(1), Signed(1), former, former);
        Assert.Equal(1, _host.Verifications);
        Assert.True(_host.Verify(_sent[^1].Value!));
        foreach (var replica in All) _client.OnResponse(replica, new(2, RegisterStatus.Stored));
        Assert.Equal([(RegisterOutcome.Done, "g2")], _results);
    }

    [Fact]
    public void Unfinished_writes_of_a_former_gateway_do_not_block_reads()
    {
        SignedRegister[] held = [Signed(3) with { Signer = 9 }, Signed(2) with { Signer = 9 }, Signed(1), Signed(1)];
        ReadWith(held);
        for (byte i = 0; i < 4; i++)
            _client.OnResponse(new(i), i < 2 ? new(2, RegisterStatus.Higher, held[i]) : new(2, RegisterStatus.Stored));
        Assert.Equal([(RegisterOutcome.Done, "g1")], _results);
    }

    [Fact]
    public void Values_with_one_timestamp_are_ordered()
    {
        var (one, other) = (Signed(1), Signed(1, expires: 5));
        Assert.NotEqual(one.IsAfter(other), other.IsAfter(one));
    }

    [Fact]
    public void Operations_are_bounded_retransmitted_and_time_out()
    {
        for (var i = 0; i <= RegisterOperations.PendingMax; i++) Read();
        Assert.Empty(_results);
        _client.EndTurn(At(0), All);
        Assert.Equal([RegisterError.QueueFull], _host.Errors);
        Assert.Equal(At(250), _client.NextDeadline);
        _client.EndTurn(At(2_999), All);
        Assert.Equal((1, 2 * 4 * RegisterOperations.InFlightMax), (_results.Count, _sent.Count));
        _client.EndTurn(At(3_000), All);
        Assert.Equal(RegisterOperations.PendingMax + 1, _results.Count(result => result.Outcome == RegisterOutcome.Unavailable));
        Assert.Null(_client.NextDeadline);
    }

    [Fact]
    public void Without_a_quorum_of_links_an_operation_fails_in_the_next_turn()
    {
        _client.Read(Key(0), (_, _) => Read());
        _client.EndTurn(At(7), ReplicaSet.FirstOf(2));
        Assert.Equal([RegisterError.NoQuorum], _host.Errors);
        Assert.Equal(At(7), _client.NextDeadline);
    }

    [Fact]
    public void A_replica_stores_only_what_the_sender_signed()
    {
        var replica = Ready(new());
        Assert.Null(Write(replica, Signed(1) with { Signer = 1 }));
        Assert.Null(replica.OnRequest(1, new(1, Key(0), Signed(1)), default, 0));
        Assert.Empty(_host.Disk);
    }

    [Fact]
    public void A_gateway_fills_only_its_share()
    {
        var replica = Ready(new(capacity: 2));
        Assert.Equal(RegisterStatus.Stored, Write(replica, Signed(1)));
        Assert.Equal(RegisterStatus.Full, Write(replica, Signed(1, key: 1)));
        Assert.Equal(RegisterStatus.Stored, Write(replica, Signed(1, key: 1, gateway: 1)));
        Assert.Equal(RegisterStatus.Stored, Write(replica, Signed(2, key: 1)));
        Assert.Equal(RegisterStatus.Full, Write(replica, Signed(1, key: 2, gateway: 1)));
    }

    [Fact]
    public void A_flooding_gateway_causes_a_bounded_number_of_signature_checks()
    {
        var (replica, forged) = (Ready(new()), Signed(1) with { Signer = 1 });
        for (var i = 0; i < 5_000; i++) Write(replica, forged);
        Assert.Equal(RegisterReplica.SignaturesPerSecond, _host.Verifications);
        Assert.Equal(RegisterStatus.Stored, Write(replica, Signed(1)));
    }

    [Fact]
    public void A_value_is_kept_as_long_as_those_it_replaced_and_at_most_32_days()
    {
        var store = new RegisterStore();
        foreach (var value in new[] { Signed(1, expires: 100), Signed(2, expires: 10), Signed(1, key: 1) }) Write(Ready(store), value);
        Assert.Empty(store.Expire(99));
        Assert.Equal([Key(0)], store.Expire(100));
        Assert.Equal([Key(1)], store.Expire(RegisterStore.LifetimeNanosecondsMax));
        Assert.Equal(0, store.Count);
    }

    [Fact]
    public void A_copy_needs_a_quorum_of_ready_replicas_or_all()
    {
        var copy = new RegisterCopy(Quorums.ForGroupOf(7), new(6), new(), 1, _host, default);
        copy.OnDeadline(default);
        foreach (var from in ReplicaSet.FirstOf(6))
        {
            Assert.False(copy.IsDone);
            copy.OnPage(from, new(1, IsReady: from.Index > 1, []), default, 0);
        }

        Assert.True(copy.IsDone);
    }

    private static Instant At(int milliseconds) => default(Instant).PlusMilliseconds(milliseconds);

    private static SignedRegister Signed(ulong generation, int key = 0, ushort gateway = 0, long expires = long.MaxValue) =>
        new RegisterHost(gateway).Sign(new(Key(key), Value(new(generation, gateway, 0), $"g{generation}", expires)));

    private static RegisterStatus? Write(RegisterReplica replica, SignedRegister value) =>
        replica.OnRequest(value.Signer, new(1, value.Key, value), default, 0)?.Status;

    private RegisterReplica Ready(RegisterStore store) => new(store, 2, _host) { IsReady = true };

    private void Read() => _client.Read(Key(0), (outcome, value) => _results.Add((outcome, DataOf(value))));

    private void ReadWith(params SignedRegister[] responses)
    {
        Read();
        _client.EndTurn(default, All);
        for (byte i = 0; i < responses.Length; i++) _client.OnResponse(new(i), new(1, RegisterStatus.Read, responses[i]));
        _client.EndTurn(default, All);
    }
}
