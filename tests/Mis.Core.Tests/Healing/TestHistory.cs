using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Archive;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Archive.Members;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Healing;
using Massif.Reb.Protocol;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests.Healing;

/// <summary>An ordered history with its ledger. Odd positions have a batch, and position n is ordered in hour n.</summary>
internal sealed class TestHistory : ILedgerSource, IDisposable
{
    public const long Hour = 3_600_000_000_000;
    public const ulong Last = 60;

    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly string _root = Scratch.CreateDirectory("massif-healing-").FullName;
    private readonly List<TestCore> _cores = [];
    private readonly List<Body> _seals = [];
    private readonly LedgerReader _reader;

    /// <param name="sealedFrom">The first position of feature level 2.</param>
    /// <param name="sealedUntil">The position that the ledger has reached.</param>
    public TestHistory(ulong sealedFrom = 1, ulong sealedUntil = Last)
    {
        var (edge, lines, first) = (new TreeEdge(), new StringBuilder(), sealedFrom);
        for (var position = 1UL; position <= Last; position++)
        {
            if (position % 2 == 1) Batches.Add(Place(position, BatchOf(position, "line"), isColumnar: position >= sealedFrom));
            if (position < sealedFrom || position > sealedUntil) continue;
            if (position % 2 == 1) lines.Append(ItemOf(Batches[^1]).Line);
            if (position % 6 != 0) continue;
            var body = Encoding.ASCII.GetBytes(lines.ToString());
            _seals.Add(new(edge.Size, (byte[])[.. new byte[Body.SaltLength], .. body]));
            edge.Add(new Leaf(
                LeafKind.Seal, TimeOf(position), position, Seal.FieldsOf(first, body), Digest.Of(_seals[^1].Salted.Span)).ToBytes());
            (first, lines) = (position + 1, new());
        }

        _reader = new(new("massif/test/0", edge, (_, _, _) => Task.FromResult<byte[]?>(null)), new([this]));
    }

    public List<PlacedBatch> Batches { get; } = [];

    public FakeTimeProvider Clock { get; } = new(Start.AddHours(Last));

    public List<string> Rejected { get; } = [];

    public Redactions Redactions { get; set; } = Redactions.Empty;

    public ErasedSet Erased => ErasedSet.Of(Redactions.EventsOf(DomainTenant.Default));

    public string Name => "ledger";

    public TileTree Tree => _reader.Tree;

    public static long TimeOf(ulong position) => ((Start - DateTimeOffset.UnixEpoch).Ticks * 100) + ((long)position * Hour) + 123;

    /// <summary>Returns a batch that is large, mixed or of one channel, depending on its position.</summary>
    public static byte[] BatchOf(ulong position, string text)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        for (var i = 0; i < (position % 10 == 1 ? 300 : 6); i++)
        {
            draft.Reset(Encoding.UTF8.GetBytes($"{text} {position} of user{i}"));
            draft.TimeObserved = TimeOf(position) - (i * 1_000_000_000L);
            draft.SetText(EventField.Message, draft.Raw);
            if (position % 14 == 3 || (position % 6 == 5 && i % 3 == 1)) draft.Channel = EventChannel.Encode("payments");
            else if (position % 6 == 5 && i % 3 == 2) draft.Channel = EventChannel.Encode("debug");
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    public static PlacedBatch Place(ulong position, byte[] batch, bool isColumnar = true)
    {
        var packed = PerThread.Of<BatchPacker>().Pack(batch, isColumnar).ToArray();
        return new(position, TimeOf(position), "edge1", 7, position, new(packed, batch.Length)) { DeadlineMilliseconds = 2_000 };
    }

    /// <summary>Returns a core that has stored all positions except some, with a block for every four.</summary>
    public TestCore Core(
        Func<ulong, bool>? lacks = null, Func<ArchiveOptions, ArchiveOptions>? change = null, Func<PlacedBatch, PlacedBatch>? alter = null)
    {
        var options = new ArchiveOptions(Path.Combine(_root, $"core{_cores.Count + 1}"), 30) { IsColumnar = true, FileBytes = 3_000 };
        var time = new RunningTime(Clock);
        options = options with { Time = time };
        var core = new TestCore(this, change?.Invoke(options) ?? options);
        _cores.Add(core);
        for (var position = 1UL; position <= Last; position++)
        {
            time.Before = TimeSpan.FromHours(Last - position);
            if (lacks?.Invoke(position) is true)
            {
                core.Archive.Commit(position);
                core.Archive.SkipTo(position + 1);
                continue;
            }

            foreach (var batch in Batches.Where(batch => batch.Position == position)) core.Archive.Add(alter?.Invoke(batch) ?? batch);
            if (position % 4 == 0) core.Archive.Commit(position + 1);
        }

        core.Tidy();
        return core;
    }

    public SealCheck Seals() => new(() => _reader, DomainTenant.Default) { ReadRedactions = () => Redactions };

    /// <summary>Adds the redaction of some events of one channel, as the cores would agree on it.</summary>
    public void Redact(ulong position, string channel, params ushort[] indexes)
    {
        var batch = Batches.Single(one => one.Position == position);
        var redaction = new Redaction(position, channel, [.. indexes]) { Leaf = (Redactions.Last ?? 0) + 1 };
        var erased = Erased.Union(ErasedSet.Of(indexes.Select(index => (position, (int)index))));
        var parts = erased.RemoveFrom([batch]).ConvertAll(part => new BatchPart(part.Batch.Unpack().Bytes, part.Numbers));
        var remaining = new ContentSplitter().Split(parts).SingleOrDefault(content => content.Channel == channel);
        Redactions = Redactions.With([redaction.CommitTo(Redactions.Current(ItemOf(batch))!, remaining)]);
    }

    public void ForgetSeals() => _seals.Clear();

    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => _reader.Tree.ReadAsync(tile, cancel);

    public Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        Task.FromResult<IReadOnlyList<Body>>(_seals.FindAll(body => ofSeals && body.Index >= first));

    public void Dispose()
    {
        foreach (var core in _cores) core.Archive.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    private static SealedBatch ItemOf(PlacedBatch batch)
    {
        var item = new SealedBatch(
            batch.Position, batch.Time, new(batch.Edge, batch.Incarnation, batch.Seq, 0), batch.DeadlineMilliseconds, [])
        {
            Salt = Enumerable.Repeat((byte)batch.Position, Body.SaltLength).ToArray(),
            IsStriped = batch.Position % 2 == 0,
        };
        var contents = PerThread.Of<ContentSplitter>().Split(new BatchPart(batch.Batch.Unpack().Bytes, default));
        return item with { Channels = [.. contents.Select(item.Commit)] };
    }

    /// <summary>The monotonic time of a core that has run through the whole history.</summary>
    private sealed class RunningTime(TimeProvider clock) : TimeProvider
    {
        public TimeSpan Before { get; set; }

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => (clock.GetUtcNow() - Before).UtcTicks;
    }
}

/// <summary>The archive of one core.</summary>
internal sealed class TestCore(TestHistory history, ArchiveOptions options)
{
    public EventArchive Archive { get; private set; } = new(options);

    public long LimitBytes { get; set; } = long.MaxValue;

    public string Home => options.Directory;

    /// <summary>Gets the spans that others have requested.</summary>
    public List<ArchiveSpan> Requests { get; } = [];

    public CopySource Source => new(Path.GetFileName(Home), (span, cancel) =>
    {
        Requests.Add(span);
        return CopySource.Of("", Archive.View).Get(span, cancel);
    });

    /// <summary>Returns a source that changes its copies.</summary>
    public CopySource Lying(Func<ArchiveCopy, ArchiveCopy> change) => new("liar", (span, _) => new(change(Archive.View.Copy(span)!)));

    public void Tidy() => Archive.Tidy(history.Clock.GetUtcNow(), LimitBytes);

    public void Reopen(Func<ArchiveOptions, ArchiveOptions>? change = null, Action? whileClosed = null)
    {
        Archive.Dispose();
        whileClosed?.Invoke();
        Archive = new(options = change?.Invoke(options) ?? options);
        if (Archive.Next <= TestHistory.Last) Archive.SkipTo(TestHistory.Last + 1);
    }

    public void Heal(params CopySource[] sources) => Adopt(null, sources);

    public void Adopt(PreviousInstance? previous, params CopySource[] sources)
    {
        var fetcher = new CopyFetcher(sources, 1, history.Seals(), (name, _) => history.Rejected.Add(name))
        {
            Previous = previous is null ? null : new(previous, history.Seals()),
        };
        new ArchiveHealer(Archive, fetcher, Tidy, history.Clock).Heal(default);
    }

    /// <summary>Verifies everything, and returns what failed.</summary>
    public List<string> Scrub()
    {
        var failed = new List<string>();
        var scrubber = new ArchiveScrubber(Archive, history.Seals(), (block, reason) => failed.Add($"{block}: {reason}"));
        for (scrubber.Begin(); scrubber.IsBusy;) scrubber.Step(default);
        return failed;
    }

    /// <summary>Returns the responses to several searches over the whole history.</summary>
    public string Search(ulong first = 1)
    {
        var all = new Massif.Archive.Search.SearchQuestion(first, TestHistory.Last) { Limit = 10_000 };
        var bytes = new ArrayBufferWriter<byte>();
        foreach (var question in new[]
        {
            all, all with { NewestFirst = true, Limit = 9 }, all with { Result = Massif.Archive.Search.SearchResult.Count },
            all with { From = new(Math.Max(first, 5), 0), Limit = 2 },
        })
        {
            using var json = new Utf8JsonWriter(bytes);
            Archive.Search(json, question, () => false, default);
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }
}

/// <summary>One member that responds at once.</summary>
internal sealed class TestMember(string directory) : IArchiveMembers
{
    private readonly BlockStore _store = new(directory, () => long.MaxValue);

    public IReadOnlyList<ArchiveMember> Listed { get; set; } = [new("m1", true, false, 0)];

    public bool CanPlace => Listed is [{ IsAvailable: true }];

    public Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request) =>
        Task.FromResult<(string, ReadOnlyMemory<byte>)>(("m1", _store.Handle(request, default)));

    public Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request) => CanPlace
        ? Task.FromResult<ReadOnlyMemory<byte>>(_store.Handle(request, default))
        : Task.FromException<ReadOnlyMemory<byte>>(new MemberException(member, "unreachable"));

    public void Warn(string problem)
    {
    }
}
