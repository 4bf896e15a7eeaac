namespace Massif.Reb.Protocol.Tests.Paths;

/// <summary>The choice among a direct path (0) and two relays, for four replicas, in virtual time.</summary>
public sealed class PathChooserTests
{
    [Theory]
    [InlineData(6, 1)]
    [InlineData(7, 2)]
    public void All_replicas_share_the_preferred_relay_while_all_is_well(int rotation, int relay)
    {
        var net = new Net(rotation: rotation);
        net.Run(2_000);
        Assert.Equal(1, net.Run(1_000, sends: true));
        Assert.Equal(net.Frames.Sum(), net.Frames[relay]);
        Assert.Empty(net.News);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_relay_that_drops_batches_delays_none_by_500_ms_and_is_replaced(bool passesProbes)
    {
        var net = new Net();
        net.Run(2_000);
        net.Loses = (path, _, seq) => path == 1 && (seq > 0 || !passesProbes);
        net.Run(1_000, sends: true);
        Assert.Equal([(1, PathNews.Overtaken), (1, PathNews.Blamed)], net.News.Distinct());
        Assert.Equal(6, net.Run(8_000, sends: true));
        net.Run(3_000, sends: true);
        Assert.Contains((2, PathNews.Calm), net.News);
        Assert.Equal(1, net.Run(1_000, sends: true));
        Assert.InRange(net.SlowestMs, 250, 500);
    }

    [Fact]
    public void A_pause_of_all_paths_changes_no_mode()
    {
        var net = new Net();
        net.Run(2_000);
        net.PausedUntil = 3_000;
        net.Run(2_000, sends: true);
        Assert.Empty(net.News);
        Assert.Equal(1, net.Run(1_000, sends: true));
    }

    [Fact]
    public void A_link_that_goes_down_is_replaced_at_once()
    {
        var net = new Net();
        net.Run(2_000);
        net.Loses = (path, _, _) => path == 1;
        net.Run(40, sends: true);
        net.Cut(1);
        net.Run(100, sends: true);
        Assert.Equal([(1, PathNews.LinkDown)], net.News.Distinct());
        Assert.InRange(net.SlowestMs, 1, 60);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void Only_more_than_f_silent_replicas_cause_batches_on_a_metered_path(int silent, bool isUsed)
    {
        var net = new Net { Costs = [1, 1, 10] };
        net.Run(2_000);
        net.Loses = (_, replica, _) => replica < silent;
        net.Run(4_000, sends: true);
        Assert.Contains((1, PathNews.Silent), net.News);
        Assert.DoesNotContain(net.News, news => news.News == PathNews.Blamed);
        Assert.Equal(isUsed, net.Frames[2] > 0);
    }

    [Fact]
    public void A_deadline_without_time_for_a_retry_keeps_all_paths_in_use()
    {
        var net = new Net { DelayMs = 120 };
        net.Run(20_000);
        Assert.Equal(6, net.Run(1_000, sends: true));
        Assert.Contains(net.News, news => news.News == PathNews.TooSlow);
    }

    [Fact]
    public void A_slow_relay_that_is_not_in_use_changes_no_mode()
    {
        var net = new Net { SlowPath = 2 };
        net.Run(20_000);
        Assert.Equal(1, net.Run(1_000, sends: true));
    }

    /// <summary>At 2 Mbit/s, the window of 6 MB waits for 24 s, and one batch takes longer than an empty probe may.</summary>
    [Fact]
    public void A_backlog_on_a_slow_uplink_drains_without_copies_or_blame()
    {
        var net = new Net(deadlineMs: 2_000) { UplinkBytesPerMs = 250, Bytes = 2_000, Window = 75 };
        net.Run(2_000);
        net.Run(1_000, sends: true);
        net.Bytes = 80_000;
        Assert.InRange(net.Run(600_000, sends: true), 1, 1.25);
        Assert.All(net.News, news => Assert.Equal(PathNews.Left, news.News));
        Assert.Equal(0, net.Chooser.StatisticsOf(1, new(0)).LossPerMillion + net.Chooser.StatisticsOf(2, new(0)).LossPerMillion);
    }

    [Fact]
    public void A_relay_that_throttles_a_busy_edge_is_left_within_the_deadline()
    {
        var net = new Net { Bytes = 80_000 };
        net.Run(2_000);
        net.Run(1_000, sends: true);
        net.Throttle = (Path: 1, MsPerBatch: 100);
        net.Run(5_000, sends: true);
        Assert.InRange(net.SlowestMs, 250, 500);
        Assert.Equal([(1, PathNews.Left)], net.News.Distinct());
    }

    [Theory]
    [InlineData(100, 1)]
    [InlineData(80_000, 2)]
    public void Urgent_batches_take_another_relay_while_bulk_batches_queue(int bulkBytes, int relay)
    {
        var bulk = new Net(deadlineMs: 2_000) { Bytes = bulkBytes, DelayMs = 50 };
        bulk.Run(2_000);
        bulk.Run(1_000, sends: true);
        var urgent = new Net { Beside = bulk };
        urgent.Run(3_000);
        urgent.Run(100, sends: true);
        Assert.Equal((5, 5), (urgent.Frames.Sum(), urgent.Frames[relay]));
    }

    [Fact]
    public void A_relay_that_is_always_just_in_time_is_left()
    {
        var net = new Net { EveryMs = 500 };
        net.Run(2_000);
        net.Throttle = (Path: 1, MsPerBatch: 200); // This passes for a slow uplink, so that only the deadline limits the wait.
        net.Run(2_000, sends: true);
        net.Throttle = (Path: 1, MsPerBatch: 460);
        net.Run(10_000, sends: true);
        Assert.Equal(1, net.Run(2_000, sends: true));
        Assert.Equal([(1, PathNews.Left)], net.News.Distinct());
    }

    [Theory]
    [InlineData(1, 360)]
    [InlineData(10, 36)]
    public void An_idle_edge_probes_a_metered_uplink_less_often_even_if_it_has_no_other(int cost, int probes)
    {
        var net = new Net { Costs = [cost, cost, cost] };
        net.Run(500);
        var before = net.Probes;
        net.Run(120_000);
        Assert.Equal(probes, net.Probes - before);
    }

    [Fact]
    public void A_replica_that_withholds_some_receipts_causes_frequent_probes_only_for_a_while()
    {
        var net = new Net();
        net.Run(2_000);
        net.Loses = (_, replica, _) => replica == 0;
        net.Run(4_000);
        var count = 0;
        net.Loses = (_, replica, _) => replica == 0 && ++count % 10 == 0;
        net.Run(60_000);
        var before = net.Probes;
        net.Run(10_000);
        Assert.Equal((false, 30), (net.Chooser.IsCalm(new(0)), net.Probes - before));
    }

    [Fact]
    public void A_relapse_doubles_the_time_until_calm()
    {
        var net = new Net();
        net.Run(2_000);
        net.Cut(1);
        net.Run(12_000);
        Assert.Equal(1, net.Run(100, sends: true));
        net.Cut(2);
        net.Run(19_000);
        Assert.False(net.Chooser.IsCalm(new(0)));
        net.Run(3_000);
        Assert.True(net.Chooser.IsCalm(new(0)));
    }

    [Fact]
    public void An_edge_stays_paranoid_while_every_path_loses_envelopes()
    {
        var net = new Net();
        net.Run(2_000);
        net.Cut(1);
        net.Loses = (_, _, _) => net.Probes % 7 == 0;
        net.Run(30_000);
        Assert.DoesNotContain(net.News, news => news.News == PathNews.Calm);
    }

    private sealed class Net : IPathNetwork
    {
        private readonly PriorityQueue<(int Path, ReplicaId From, ulong Number, ulong Seq), (long, ulong)> _receipts = new();
        private readonly Dictionary<(ulong Seq, byte Replica), long> _lacking = [];
        private readonly bool[] _isCut = new bool[3];
        private readonly long[] _busyUntil = new long[3];
        private ulong _number, _seq;
        private long _ms, _slowest;

        public Net(int deadlineMs = 500, int rotation = 0)
        {
            Chooser = new(this, Quorums.For(4, 1, 0), new(IsAdaptive: true, deadlineMs, rotation));
            Chooser.OnLinkChange(Now);
        }

        public PathChooser Chooser { get; }

        public Func<int, int, ulong, bool> Loses { get; set; } = (_, _, _) => false;

        public int[] Costs { get; init; } = [1, 1, 1];

        public int DelayMs { get; init; } = 5;

        public int Bytes { get; set; } = 100;

        public int EveryMs { get; init; } = 20;

        public int Window { get; init; } = int.MaxValue;

        /// <summary>Gets the rate that the busy paths share.</summary>
        public int UplinkBytesPerMs { get; init; } = int.MaxValue;

        public (int Path, int MsPerBatch) Throttle { get; set; }

        public int Probes { get; private set; }

        public Net? Beside { get; init; }

        public int SlowPath { get; init; } = -1;

        public long PausedUntil { get; set; }

        public int[] Frames { get; } = new int[3];

        public List<(int Path, PathNews News)> News { get; } = [];

        public long SlowestMs => _lacking.Values.Select(sent => _ms - sent).Append(_slowest).Max();

        public int Count => 3;

        private Instant Now => new(_ms * 1_000_000);

        /// <summary>Returns the frames on the uplink for each batch.</summary>
        public double Run(int ms, bool sends = false)
        {
            var (frames, first) = (Frames.Sum(), _seq);
            for (var end = _ms + ms; _ms < end; _ms++)
            {
                while (_ms >= PausedUntil && _receipts.TryPeek(out _, out var due) && due.Item1 <= _ms)
                {
                    var (path, from, number, seq) = _receipts.Dequeue();
                    if (_lacking.Remove((seq, from.Index), out var sent)) _slowest = Math.Max(_slowest, due.Item1 - DelayMs - sent);
                    Chooser.OnReceipt(path, from, number, Now);
                }

                if (Now >= Chooser.NextDeadline) Chooser.OnDeadline(Now);
                if (sends && _ms % EveryMs == 0 && _lacking.Count / 4 < Window) Publish(++_seq);
            }

            return (Frames.Sum() - frames) / (double)Math.Max(1, _seq - first);
        }

        public void Cut(int path)
        {
            _isCut[path] = true;
            Chooser.OnLinkChange(Now);
        }

        public bool IsUp(int path, ReplicaId replica) => !_isCut[path];

        public int CostOf(int path, ReplicaId replica) => Costs[path];

        public bool IsRelayed(int path) => path > 0;

        public bool IsBusy(int path) => Beside?.Chooser.HadQueue(path, Now) == true;

        public void SendProbe(int path, ReplicaSet to) => Resend(0, path, to);

        public void Resend(ulong seq, int path, ReplicaSet to)
        {
            if (to.IsEmpty) return;
            var (frames, bytes) = (path == 0 ? to.Count : 1, seq == 0 ? 0 : Bytes);
            if (seq > 0) Frames[path] += frames;
            else Probes++;
            var sharing = 1 + _busyUntil.Where((until, other) => other != path && until > _ms).Count();
            var transfer = seq > 0 && path == Throttle.Path ? Throttle.MsPerBatch : 0;
            _busyUntil[path] = Math.Max(_busyUntil[path], _ms) + transfer + ((long)bytes * frames * sharing / UplinkBytesPerMs);
            foreach (var replica in to)
            {
                Chooser.OnSent(path, replica, new(++_number, seq, bytes, Now, IsExpected: true));
                if (Loses(path, replica.Index, seq)) continue;
                _receipts.Enqueue((path, replica, _number, seq), (_busyUntil[path] + (path == SlowPath ? 445 : 2 * DelayMs), _number));
            }
        }

        public void Report(ReplicaId replica, int path, PathNews news)
        {
            if (_ms > 1_000) News.Add((path, news)); // At the start, it leaves whichever path has answered first.
        }

        private void Publish(ulong seq)
        {
            for (byte replica = 0; replica < 4; replica++) _lacking.Add((seq, replica), _ms);
            for (var path = 0; path < Count; path++) Resend(seq, path, Chooser.Over(path, ReplicaSet.FirstOf(4), attempt: 0));
        }
    }
}
