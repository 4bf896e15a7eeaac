using System.Text;
using Massif.Contracts;
using Massif.Mis.Core.Evidence;
using Massif.Replicated.Evidence;
using Massif.Vault;

namespace Massif.Mis.Core.Tests.Evidence.Pieces;

public sealed class PieceKeeperTests
{
    private const string Id = "a1";
    private static readonly (RecordHeader Header, byte[] Ciphertext) Sealed = Seal(salt: 1);

    private readonly Machine _machine = new();

    [Fact]
    public void Any_three_of_seven_pieces_open_a_record_and_false_ones_are_named()
    {
        foreach (var set in Enumerable.Range(0, 1 << 7).Where(set => int.PopCount(set) == 3))
        {
            var joiner = new PieceJoiner(Sealed.Header);
            joiner.Add("liar", False(3, 0));
            joiner.Add("cut", True(3, 1).AsMemory(..^1));
            var rows = Enumerable.Range(0, 7).Where(row => ((set >> row) & 1) == 1);
            Assert.Equal([false, false, true], rows.Select(row => joiner.Add("honest", True(3, row))).ToList());
            Assert.Equal(["cut", "liar"], joiner.FalseSources);
            var events = RecordCodec.Open(Sealed.Header, joiner.Ciphertext, Sealed.Header.WrapBytes()).Files[1].Content;
            Assert.StartsWith("{\"n\":1,\"evidence.salt\"", Encoding.UTF8.GetString(events.Span), StringComparison.Ordinal);
        }

        Assert.Throws<InvalidDataException>(() => RecordCodec.Open(Sealed.Header, Sealed.Ciphertext, new byte[32]));
    }

    [Fact]
    public void A_correct_guess_without_the_salt_matches_nothing_public()
    {
        var guess = Seal(salt: 2).Header;
        Assert.Equal(Sealed.Header, Seal(salt: 1).Header);
        Assert.Empty(guess.ReadManifest()!.Files.Intersect(Sealed.Header.ReadManifest()!.Files));
        Assert.NotEqual(Sealed.Header.Wrap, guess.Wrap);
    }

    [Fact]
    public void Earlier_codings_stay_until_the_new_one_is_safe()
    {
        var draft = new StoredRecord(Table(2).Records[Id].Info with { State = RecordState.Building }, 1, new([], [], [], []));
        _machine.IsFull = true;
        Assert.Null(_machine.Run(Table(2).With(draft)));
        _machine.IsFull = false;
        Assert.Equal([Sealed.Header], _machine.Run(Table(2).With(draft))!.Built);
        Assert.Equal([Id], _machine.Run(Table(2))!.Held);
        Assert.Equal(2, _machine.Files.Count);
        Assert.Null(_machine.Run(Table(2, holders: 3)));
        Assert.Equal([True(2, 0)], _machine.Files.Values);
        _machine.Peers.Add(True(2, 3));
        Assert.Equal([Id], _machine.Run(Table(3))!.Held);
        _machine.Run(Table(3, holders: 4));
        Assert.Equal(2, _machine.Files.Count);
        _machine.Run(Table(3, holders: 5));
        Assert.Equal([True(3, 0)], _machine.Files.Values);
    }

    [Fact]
    public void A_renewed_core_trusts_no_old_file_and_deletes_only_what_is_released()
    {
        _machine.Files[PieceStore.NameOf(Id, Sealed.Header, 2, 0)] = False(2, 0);
        _machine.Files["b2-unknown.piece"] = [1];
        Assert.Null(_machine.Run(Table(2)));
        _machine.Peers.AddRange([True(2, 1), True(2, 2)]);
        Assert.Equal([Id], _machine.Run(Table(2))!.Held);
        Assert.Contains(True(2, 0), _machine.Files.Values);
        _machine.Run(Table(2).Release(Id));
        Assert.Equal(["b2-unknown.piece"], _machine.Files.Keys);
    }

    [Fact]
    public void The_pass_finds_damage_which_is_reported_until_it_is_repaired()
    {
        (_machine.Files[PieceStore.NameOf(Id, Sealed.Header, 2, 0)] = True(2, 0))[^40] ^= 1;
        var table = Table(2, holders: 4);
        new PieceScrubber(_machine.Store, TimeProvider.System).Step(table);
        Assert.Equal([Id], _machine.Run(table)!.Lost);
        _machine.Peers.AddRange([False(2, 1), True(2, 2), True(2, 3)]);
        Assert.Null(_machine.Run(table));
        Assert.Equal([True(2, 0)], _machine.Files.Values);
    }

    [Fact]
    public void The_loss_of_a_whole_copy_is_reported() =>
        Assert.Equal([Id], _machine.Run(Table(2).With(Table(2).Records[Id] with { Sources = new(2, ["core0", "core1"]) }))!.Lost);

    [Fact]
    public void Each_draft_has_its_own_wait_for_the_archive()
    {
        var (waits, later) = (new ArchiveWaits(), TimeSpan.FromMinutes(10));
        Assert.True(waits.MustWait("a", ArchiveDelay.Error, default) && waits.MustWait("b", ArchiveDelay.CatchingUp, default));
        Assert.False(waits.MustWait("a", ArchiveDelay.Error, later) || waits.MustWait("b", ArchiveDelay.None, later));
        Assert.True(waits.MustWait("b", ArchiveDelay.CatchingUp, later) && waits.MustWait("b", ArchiveDelay.Error, later));
    }

    private static (RecordHeader Header, byte[] Ciphertext) Seal(byte salt)
    {
        var builder = new RecordBuilder(new("test", Id, DateTimeOffset.UnixEpoch, [salt], ["{\"id\":1}"u8.ToArray()], 1));
        Assert.True(builder.TryAdd(2, "{\"n\":2}"u8) && builder.TryAdd(1, "{\"n\":1}"u8));
        builder.AddMissing("edge1/1/1/1", 1);
        return RecordCodec.Seal(builder.Build(), [salt], seed => ([.. seed], seed));
    }

    private static byte[] True(int needed, int row) => Piece.Of(Sealed.Header, Sealed.Ciphertext, needed, row).ToBytes();

    private static byte[] False(int needed, int row) => Piece.Of(Sealed.Header, new byte[Sealed.Header.Bytes], needed, row).ToBytes();

    private static EvidenceTable Table(int needed, int holders = 0)
    {
        var empty = new EvidenceTable();
        var cores = Enumerable.Range(0, (3 * needed) - 2).Select(row => new CoreRow($"core{row}", 1, row)).ToList();
        var info = new EvidenceRecord(Id, 1, "", "", "ann", default, default, default, [.. cores.Take(holders).Select(one => one.Id)], 1);
        return empty.With(empty.Head with { Needed = needed, Cores = [.. cores] })
            .With(new StoredRecord(info with { Header = Sealed.Header }, 1));
    }

    private sealed class Machine : IPieceFiles, IRecordSource
    {
        public Dictionary<string, byte[]> Files { get; } = [];

        public List<byte[]> Peers { get; } = [];

        public bool IsFull { get; set; }

        public PieceStore Store => field ??= new(this);

        private PieceKeeper Keeper => field ??= new("core0", Store, this);

        public EvidencePost? Run(EvidenceTable table) => Keeper.RunRoundAsync(table, default).GetAwaiter().GetResult();

        public IEnumerable<string> List() => Files.Keys;

        public byte[] Read(string name) => Files[name];

        public void Write(string name, byte[] bytes) => Files[name] = IsFull ? throw new IOException("full") : bytes;

        public void Delete(string name) => Files.Remove(name);

        public Task<(RecordHeader Header, byte[] Ciphertext)?> BuildAsync(StoredRecord record, CancellationToken cancel) =>
            Task.FromResult<(RecordHeader, byte[])?>(Sealed);

        public Task FetchAsync(string id, PieceJoiner joiner, CancellationToken cancel)
        {
            foreach (var piece in Peers) joiner.Add("peer", piece);
            return Task.CompletedTask;
        }

        public void OnWriteError(Exception error) => Assert.True(IsFull);
    }
}
