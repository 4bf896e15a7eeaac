namespace Massif.Reb.Protocol.Tests.Paths;

/// <summary>The choice among a direct path (0) and two relays, for four replicas, in virtual time.</summary>
public sealed class PathChooserTests
{
    [Fact]
    public void All_replicas_share_one_relay_while_all_is_well()
    {
        var net = new Net();
        net.Run(2_000);
        Assert.Equal(1, net.Run(1_000, sends: true));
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
    }

    [Fact]
    public void A_slow_relay_that_is_not_in_use_changes_no_mode()
    {
        var net = new Net { SlowPath = 2 };
        net.Run(20_000);
        Assert.Equal(1, net.Run(1_000, sends: true));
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
        net.Loses = (_, _, seq) => seq % 20 == 1;
        net.Run(30_000, sends: true);
        Assert.DoesNotContain(net.News, news => news.News == PathNews.Calm);
    }

    private sealed class Net : IPathNetwork
    {
        private readonly PriorityQueue<(int Path, ReplicaId From, ulong Number), (long, ulong)> _receipts = new();
        private readonly Dictionary<(ulong Seq, byte Replica), long> _lacking = [];
        private readonly bool[] _isCut = new bool[3];
        private ulong _number, _seq;
        private long _ms, _slowest;

        public Net()
        {
            Chooser = new(this, Quorums.For(4, 1, 0), new(IsAdaptive: true, DeadlineMs: 500, Rotation: 0));
            Chooser.OnLinkChange(Now);
        }

        public PathChooser Chooser { get; }

        public Func<int, int, ulong, bool> Loses { get; set; } = (_, _, _) => false;

        public int[] Costs { get; init; } = [1, 1, 1];

        public int DelayMs { get; init; } = 5;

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
                    var (path, from, number) = _receipts.Dequeue();
                    Chooser.OnReceipt(path, from, number, Now);
                }

                if (Now >= Chooser.NextDeadline) Chooser.OnDeadline(Now);
                if (sends && _ms % 20 == 0) Publish(++_seq);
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

        public void SendProbe(int path, ReplicaSet to) => Resend(0, path, to);

        public void Resend(ulong seq, int path, ReplicaSet to)
        {
            if (seq > 0) Frames[path] += path == 0 ? to.Count : Math.Min(1, to.Count);
            foreach (var replica in to)
            {
                Chooser.OnSent(path, replica, ++_number, seq, Now);
                if (Loses(path, replica.Index, seq)) continue;
                _receipts.Enqueue((path, replica, _number), (_ms + (path == SlowPath ? 445 : 2 * DelayMs), _number));
                if (_lacking.Remove((seq, replica.Index), out var sent)) _slowest = Math.Max(_slowest, _ms + DelayMs - sent);
            }
        }

        public void Report(ReplicaId replica, int path, PathNews news) => News.Add((path, news));

        private void Publish(ulong seq)
        {
            for (byte replica = 0; replica < 4; replica++) _lacking.Add((seq, replica), _ms);
            for (var path = 0; path < Count; path++) Resend(seq, path, Chooser.Over(path, ReplicaSet.FirstOf(4), attempt: 0));
        }
    }
}
