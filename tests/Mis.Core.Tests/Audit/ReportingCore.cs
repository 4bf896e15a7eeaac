using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Audit.Reports;
using Massif.Mis.Core.Ledgers;
using Massif.Reb.Protocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>The ledger and archive of one core of four, without a network. Times are hours since the start of a period of six.</summary>
internal sealed class ReportingCore : ISearchTurn, IDisposable
{
    public static readonly DateTimeOffset Since = new(2024, 11, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly MadeDomain _made = new();
    private readonly TestArchive _archive = new(FeatureLevels.Newest);
    private readonly LedgerStaging _staging = new(new MemoryDisk());
    private readonly TreeEdge _edge = new();
    private readonly NodeConfig _config;
    private ulong _position;

    public ReportingCore()
    {
        _config = NodeConfig.Load(_made.Node("core1"), MadeDomain.ReadEdge).Config!;
        _staging.Begin("massif/acme/1", 0, _edge);
    }

    /// <summary>Gets or sets what each core states that it keeps.</summary>
    public IReadOnlyList<ChannelStorage> Channels { get; set; } = [new("", 30, 1, IsEvicted: false)];

    public bool IsAlone => false;

    public void BeginEpoch(double hour, string epoch = "1") => Add(hour, LeafKind.Epoch, "{}"u8, epoch);

    /// <summary>Orders and seals one event at each time.</summary>
    public void Receive(params double[] hours)
    {
        foreach (var hour in hours)
        {
            _archive.Add(Samples.Batch(DatedLedger.NanosecondsOf(Since.AddHours(hour)), ["a line"u8.ToArray()]));
            _archive.Open.Commit(++_position + 1);
            Add(hour, LeafKind.Seal, []);
        }
    }

    /// <summary>Returns the report of an hour after the period, from the statements of some cores.</summary>
    public async Task<AuditReportResponse> ReportAsync(int statements = 4, long? size = null)
    {
        var now = Since.AddHours(7);
        var storage = _config.Domain.Replicas.Take(statements).Select(core => new CoreStorage(core.Id, "default", now, Channels));
        var scope = new ReportScope(_config.Domain, DomainTenant.Default, Since, Since.AddHours(6), [.. storage]);
        using var ledger = new CoreLedger(_config, _staging, NullLogger.Instance);
        await PublishAsync(ledger);
        var facts = new AgreedFacts([], new Dictionary<string, string>(), [], []);
        return new AuditReportRun(scope, ledger, this, default).Create(size ?? _edge.Size, now, facts, _archive.Open);
    }

    public void Yield()
    {
    }

    public void Release()
    {
    }

    public void ReserveMemory()
    {
    }

    public void Dispose()
    {
        _config.Dispose();
        _archive.Dispose();
        _made.Dispose();
    }

    private async Task PublishAsync(CoreLedger ledger)
    {
        _staging.EndTurn();
        using var stop = new CancellationTokenSource();
        var keeping = ledger.Services.Single(service => service.Name == "ledger").RunAsync(stop.Token);
        await Task.WhenAny(keeping, ledger.WaitForSealAsync(_edge.Size, stop.Token));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => keeping);
    }

    private void Add(double hour, string kind, ReadOnlySpan<byte> data, params string[] fields)
    {
        byte[] salted = [.. new byte[Body.SaltLength], .. data];
        var leaf = new Leaf(kind, DatedLedger.NanosecondsOf(Since.AddHours(hour)), _position, fields, Digest.Of(salted)).ToBytes();
        _staging.Add(_edge.Size, leaf, salted);
        _edge.Add(leaf);
    }
}
