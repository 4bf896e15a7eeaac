using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests.Healing;

public sealed class LedgerScrubberTests : IDisposable
{
    private readonly string _home = Scratch.CreateDirectory("massif-scrubber-").FullName;
    private TimeSpan _now;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task A_round_that_waited_for_unreachable_peers_is_repeated_within_a_minute()
    {
        var files = new LedgerFiles(Path.Combine(_home, "peer"));
        var edge = new TreeEdge();
        var salted = new byte[Body.SaltLength + 1];
        files.AppendBodies(0, ofSeals: false, [new(0, salted)]);
        edge.Add(new Leaf(LeafKind.Alarm, 1, 0, [], Reb.Protocol.Digest.Of(salted)).ToBytes(), (_, _) => { });
        var peer = new Peer(files, onTimeout: () => _now += TimeSpan.FromMinutes(1));
        var scrubber = new LedgerScrubber(new(Path.Combine(_home, "own")), [peer], Path.Combine(_home, "key"), NullLogger.Instance);
        scrubber.Reset(hasSkipped: false, rewritten: 0);
        scrubber.Follow(new TileTree("massif/test/1", edge, scrubber.ReadOwnAsync));
        await scrubber.RunRoundAsync(() => _now, default);
        await scrubber.RunRoundAsync(() => _now, default); // A step of the rolling pass, which waits too.
        Assert.Equal(1, scrubber.Incomplete);

        peer.IsReachable = true;
        _now += TimeSpan.FromMinutes(1);
        await scrubber.RunRoundAsync(() => _now, default);
        Assert.Equal(0, scrubber.Incomplete);
    }

    private sealed class Peer(ILedgerSource files, Action onTimeout) : ILedgerSource
    {
        public string Name => "core2";

        public bool IsReachable { get; set; }

        public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => files.GetTileAsync(tile, cancel);

        public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel)
        {
            if (IsReachable) return files.GetBodiesAsync(first, ofSeals, cancel);
            onTimeout();
            return Task.FromResult<IReadOnlyList<Body>>([]);
        }
    }
}
