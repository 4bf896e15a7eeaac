namespace Massif.Reb.Protocol.Tests.Registers;

/// <summary>
/// A seeded run of three gateways and n replicas, of which the first f are Byzantine. Messages are lost, duplicated and reordered,
/// gateways and replicas crash, and replicas are replaced. In the end the network heals, and reads must succeed.
/// </summary>
internal sealed class RegisterWorld
{
    private const int Keys = 2;
    private const int Gateways = 3;
    private const int FaultsEndMs = 4_000;

    private readonly Random _random;
    private readonly Quorums _quorums;
    private readonly Node[] _nodes;
    private readonly RegisterOperations[] _gateways = new RegisterOperations[Gateways];
    private readonly ulong[,] _generations = new ulong[Gateways, Keys];
    private readonly List<Call>[] _histories = [[], []];
    private readonly List<SignedRegister> _overheard = [];
    private readonly PriorityQueue<Action, (long Ms, long Order)> _events = new();
    private readonly int _lossPercent;
    private readonly Lie _favoriteLie;
    private long _ms;
    private long _order;
    private int _epoch;

    public RegisterWorld(int replicas, int seed)
    {
        (_random, _quorums, _nodes) = (new(seed), Quorums.ForGroupOf(replicas), new Node[replicas]);
        (_lossPercent, _favoriteLie) = (_random.Next(35), AnyLie());
        for (byte i = 0; i < replicas; i++) StartReplica(new(i), new(), isReady: true);
        for (ushort i = 0; i < Gateways; i++) StartGateway(i);
    }

    private enum Lie
    {
        Silence,
        Forget,
        Replay,
        ForgeStamp,
        ForgeData,
        ClaimFull,
    }

    public List<RegisterOutcome> Outcomes { get; } = [];

    public int Replacements => _epoch;

    private Instant Now => default(Instant).PlusMilliseconds(_ms);

    /// <summary>Runs the seed, and returns whether the histories are linearizable.</summary>
    public bool Run()
    {
        for (var i = 0; i < 110; i++) After(_random.Next(FaultsEndMs), Operate);
        for (var i = 0; i < 6; i++) After(_random.Next(FaultsEndMs), Disturb);
        RunFor(FaultsEndMs + 4_000);
        var before = Outcomes.Count;
        for (var key = 0; key < Keys; key++) Read(0, key);
        RunFor(3_000);
        Assert.Equal([RegisterOutcome.Done, RegisterOutcome.Done], Outcomes.Skip(before));
        Assert.All(_gateways, gateway => Assert.Null(gateway.NextDeadline));
        return _histories.All(Linearizability.Holds);
    }

    private void RunFor(int milliseconds)
    {
        for (var end = _ms + milliseconds; _ms < end; _ms += 5)
        {
            while (_events.TryPeek(out _, out var at) && at.Ms <= _ms) _events.Dequeue()();
            foreach (var node in _nodes)
            {
                if (node.Copy?.NextDeadline <= Now) node.Copy.OnDeadline(Now);
            }

            foreach (var gateway in _gateways)
            {
                if (gateway.NextDeadline <= Now) gateway.EndTurn(Now, ReplicaSet.FirstOf(_nodes.Length));
            }
        }
    }

    private void Operate()
    {
        var (gateway, key) = ((ushort)_random.Next(Gateways), _random.Next(Keys));
        switch (_random.Next(8))
        {
            case 0: Write(gateway, key); break;
            case 1: Read(gateway, key, takesOver: true); break;
            default: Read(gateway, key); break;
        }
    }

    private void Read(ushort gateway, int key, bool takesOver = false)
    {
        var start = ++_order;
        _gateways[gateway].Read(RegisterHost.Key(key), (outcome, value) =>
        {
            Outcomes.Add(outcome);
            if (outcome != RegisterOutcome.Done) return;
            _histories[key].Add(new(false, value?.Stamp ?? default, RegisterHost.DataOf(value), start, ++_order));
            if (!takesOver) return;
            _generations[gateway, key] = (value?.Stamp.Generation ?? 0) + 1;
            Write(gateway, key);
        });
    }

    private void Write(ushort gateway, int key)
    {
        var (history, start) = (_histories[key], ++_order);
        var call = new Call(true, new(_generations[gateway, key], gateway, (ulong)start), $"v{start}", start, null);
        history.Add(call);
        _gateways[gateway].Write(RegisterHost.Key(key), RegisterHost.Value(call.Stamp, call.Data!), outcome =>
        {
            Outcomes.Add(outcome);
            if (outcome == RegisterOutcome.Done) history[history.IndexOf(call)] = call with { End = ++_order };
            if (outcome == RegisterOutcome.Superseded) Assert.Contains(history, other => other.IsWrite && other.Stamp.IsAfter(call.Stamp));
        });
    }

    private void Disturb()
    {
        var id = new ReplicaId((byte)_random.Next(_quorums.Faults, _nodes.Length));
        switch (_random.Next(3))
        {
            case 0:
                StartGateway((ushort)_random.Next(Gateways));
                break;
            case 1 when _nodes.All(node => node.Replica.IsReady):
                _epoch++; // As in a real epoch change, links break and gateways begin anew.
                StartReplica(id, new(), isReady: false);
                for (ushort i = 0; i < Gateways; i++) StartGateway(i);
                break;
            default:
                StartReplica(id, _nodes[id.Index].Host, _nodes[id.Index].Replica.IsReady, downMs: _random.Next(500));
                break;
        }
    }

    private void StartGateway(ushort gateway)
    {
        var host = new RegisterHost(gateway);
        host.OnRequest = (to, request) => Transmit(to, () =>
        {
            var response = IsLiar(to) ? LieAbout(request) : _nodes[to.Index].Replica.OnRequest(gateway, request, Now, 0);
            if (response is { } sent) Transmit(to, () => _gateways[gateway].OnResponse(to, sent));
        });
        _gateways[gateway] = new(_quorums, (ulong)_random.NextInt64(), host);
    }

    private void StartReplica(ReplicaId id, RegisterHost host, bool isReady, int downMs = 0)
    {
        var store = new RegisterStore();
        host.Disk.ForEach(store.Restore);
        var copy = isReady ? null : new RegisterCopy(_quorums, id, store, (ulong)_random.NextInt64(), host, Now);
        _nodes[id.Index] = new(host, new(store, Gateways, host) { IsReady = isReady }, copy, _ms + downMs);
        host.OnPageRequest = (to, request) => Transmit(to, () =>
        {
            // A liar that never sent a page could keep a new replica out; the two together would be more than f faults.
            var page = IsLiar(to)
                ? new(request.Id, true, FalseValue(NextLie()) is { } value ? [value] : [])
                : _nodes[to.Index].Replica.OnPageRequest(id, request, Now)!;
            Transmit(id, () =>
            {
                if (_nodes[id.Index] is not { Copy.IsDone: false } node) return;
                node.Copy.OnPage(to, page, Now, 0);
                node.Replica.IsReady = node.Copy.IsDone;
            });
        });
    }

    private RegisterResponse? LieAbout(RegisterRequest request)
    {
        if (request.Value is not null) _overheard.Add(request.Value);
        var lie = NextLie();
        if (lie == Lie.Silence) return null;
        if (lie == Lie.ClaimFull) return new(request.Id, RegisterStatus.Full);
        var value = FalseValue(lie);
        if (request.Value is null) return new(request.Id, RegisterStatus.Read, value);
        return new(request.Id, value is null ? RegisterStatus.Stored : RegisterStatus.Higher, value);
    }

    /// <summary>Returns a value of any register. Forgeries are based on the latest one, so that liars agree.</summary>
    private SignedRegister? FalseValue(Lie lie)
    {
        if (_overheard is not [.., var last]) return null;
        if (lie == Lie.Replay) return _overheard[_random.Next(_overheard.Count)];
        if (lie is not (Lie.ForgeStamp or Lie.ForgeData)) return null;
        var forged = lie == Lie.ForgeData
            ? RegisterHost.Value(last.Value.Stamp, "forged")
            : last.Value with { Stamp = last.Value.Stamp with { Generation = 1_000 } };
        return new(last.Key, forged) { Signer = last.Signer, Signature = last.Signature };
    }

    private bool IsLiar(ReplicaId id) => id.Index < _quorums.Faults;

    private Lie AnyLie() => _random.GetItems<Lie>(Enum.GetValues<Lie>(), 1)[0];

    private Lie NextLie() => _random.Next(5) == 0 ? AnyLie() : _favoriteLie;

    private void Transmit(ReplicaId replica, Action deliver)
    {
        var (epoch, isFaulty) = (_epoch, _ms < FaultsEndMs && !IsLiar(replica));
        if (isFaulty && _random.Next(100) < _lossPercent) return;
        for (var copies = _random.Next(10) == 0 ? 2 : 1; copies > 0; copies--)
        {
            After(_random.Next(isFaulty && _random.Next(4) == 0 ? 600 : 10), () =>
            {
                if (epoch == _epoch && _ms >= _nodes[replica.Index].UpFromMs) deliver();
            });
        }
    }

    private void After(int milliseconds, Action action) => _events.Enqueue(action, (_ms + milliseconds, ++_order));

    private sealed record Node(RegisterHost Host, RegisterReplica Replica, RegisterCopy? Copy, long UpFromMs);
}
