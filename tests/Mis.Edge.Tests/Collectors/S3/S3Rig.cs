using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.S3;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>An S3 collector with a mock of AWS, and an edge that loses what is not durable when it restarts.</summary>
public abstract class S3Rig : IAsyncLifetime, ICollectorSink
{
    private readonly List<(string Text, SourceMark Mark, MessageFacts Facts)> _records = [];
    private S3Collector? _collector;
    private int _durable;

    public bool IsTrial { get; protected set; }

    protected TemporaryDirectory Files { get; } = new();

    protected FakeTimeProvider Time { get; } = new(new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero));

    protected FakeAws Aws { get; private set; } = null!;

    protected FakeBucket Bucket => Aws.Bucket;

    protected S3CollectorOptions Options { get; set; } = null!;

    protected byte[]? Position { get; set; }

    protected List<string> Gaps { get; } = [];

    private protected List<SkipReason> Skipped { get; } = [];

    /// <summary>Gets or sets the wait until records are durable.</summary>
    protected Func<Task> Sync { get; set; } = () => Task.CompletedTask;

    /// <summary>Gets or sets whether the edge drops a record whose mark it has. Without that, every repeat shows.</summary>
    protected bool UsesMarks { get; set; }

    protected IEnumerable<string> Stored => _records.Take(_durable).Select(record => record.Text);

    protected IEnumerable<MessageFacts> Facts => _records.Select(record => record.Facts);

    public virtual async Task InitializeAsync()
    {
        Aws = await FakeAws.StartAsync(Time);
        Options = new("trail", FakeBucket.Name)
        {
            Endpoint = Aws.Endpoint,
            PathStyle = true,
            CredentialFiles = (Files.Write("access", SeaweedFs.AccessKey), Files.Write("secret", SeaweedFs.SecretKey), null),
        };
    }

    public async Task DisposeAsync()
    {
        Restart();
        await Aws.DisposeAsync();
        Files.Dispose();
    }

    public byte[]? ReadPosition() => Position;

    public ValueTask AddAsync(ReadOnlyMemory<byte> record, SourceMark mark, MessageFacts facts, CancellationToken cancel)
    {
        var isStored = UsesMarks && _records.Exists(one => one.Mark.Origin == mark.Origin && one.Mark.Number >= mark.Number);
        if (!isStored) _records.Add((Encoding.UTF8.GetString(record.Span), mark, facts));
        return ValueTask.CompletedTask;
    }

    public async Task CommitAsync(byte[]? position, CancellationToken cancel)
    {
        if (_records.Count > _durable) await Sync();
        _durable = _records.Count;
        Position = position ?? Position;
    }

    public void ReportGap(string text) => Gaps.Add(text);

    public void Warn(string text) => Gaps.Add(text);

    void ICollectorSink.CountSkipped(SkipReason reason) => Skipped.Add(reason);

    protected void Restart()
    {
        _collector?.Dispose();
        _collector = null;
        _records.RemoveRange(_durable, _records.Count - _durable);
    }

    /// <summary>Runs rounds until the collector has caught up.</summary>
    protected async Task CollectAsync()
    {
        _collector ??= new(Options, Time);
        for (var round = 0; !await _collector.CollectAsync(this, default).WaitAsync(Wait.Hang); round++) Assert.InRange(round, 0, 100);
    }

    protected async Task CollectAfterAsync(TimeSpan time)
    {
        Time.Advance(time);
        await CollectAsync();
    }

    private protected async Task FailsAsync(CollectorFailure reason, string text)
    {
        var failure = await Assert.ThrowsAsync<CollectorException>(CollectAsync);
        Assert.Contains(text, failure.Message, StringComparison.Ordinal);
        Assert.Equal(reason, failure.Reason);
    }

    /// <summary>Kills the edge when the collector waits for its records to be durable.</summary>
    protected async Task CrashAtSyncAsync()
    {
        Sync = () => Task.FromCanceled(new(canceled: true));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(CollectAsync);
        Sync = () => Task.CompletedTask;
        Restart();
    }
}
