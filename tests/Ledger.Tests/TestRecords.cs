using System.Text.Json;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>A ledger with the container records of one edge. Times are seconds from the start of the series.</summary>
internal sealed class TestRecords : IDisposable
{
    public const long Second = 1_000_000_000;

    private const long Began = TestLedger.Time - (1_000_000 * Second);

    private long _run = Began, _number;

    public TestRecords()
    {
        AddEpoch(Key);
        Add(new(ContainerRecord.OfInput, ContainerRecord.Connect, Began));
    }

    public TestLedger Ledger { get; } = new();

    public Key Key { get; } = Key.Create(SignatureAlgorithm.Ed25519);

    public static long At(long seconds) => Began + (seconds * Second);

    public void Dispose() => Key.Dispose();

    public void AddEpoch(Key key)
    {
        var edge = new EpochMember("edge1", "edge", Convert.ToBase64String(key.PublicKey.Export(KeyBlobFormat.RawPublicKey)));
        Ledger.Add(LeafKind.Epoch, new EpochRecord("test", 1, 1, [edge]).ToBytes(), "1");
    }

    public long Event(long seconds, string action, string name = "web", string? id = null) =>
        Add(new(ContainerRecord.OfContainer, action, At(seconds)) { Id = id ?? $"id-{name}", Name = name });

    public long Found(long seconds, ContainerState state, long started, long? finished = null) =>
        Add(new(ContainerRecord.OfContainer, ContainerRecord.Found, At(seconds))
        {
            Id = "id-web",
            Name = "web",
            State = state,
            Started = At(started),
            Finished = finished is { } time ? At(time) : null,
        });

    public long Heartbeat(long seconds) => Add(new(ContainerRecord.OfInput, ContainerRecord.Heartbeat, At(seconds)));

    public long Reconnect(long complete, long seconds, bool hasMissed)
    {
        var record = new ContainerRecord(ContainerRecord.OfInput, ContainerRecord.Connect, At(complete))
        {
            PreviousRun = _run,
            PreviousNumber = _number,
            MissedUntil = hasMissed ? At(seconds) : null,
            Received = At(seconds),
        };
        (_run, _number) = (At(seconds), 0);
        return Add(record);
    }

    public SignedRecord Sign(ContainerRecord record, Key? key = null, string domain = "test") => SignedRecord.Sign(
        record with { Input = "in", Series = Began, Run = _run, Number = ++_number, Received = Math.Max(record.Received, record.Time) },
        domain, "edge1", key ?? Key);

    public long Add(ContainerRecord record) => Add(Sign(record));

    public long Add(SignedRecord signed, string module = "internal", string edge = "edge1") => Ledger.Add(
        LeafKind.Event,
        JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, string>
        {
            ["event.id"] = $"{edge}/1/{Ledger.Leaves.Count}/0",
            ["event.dataset"] = ContainerRecord.Dataset,
            ["event.module"] = module,
            ["event.original"] = signed.Text,
            ["labels.signature"] = signed.Signature,
        }),
        "billing", "0");

    public Task<RecordReader> OpenAsync(long? size = null, params string[] channels) =>
        RecordReader.OpenAsync(new(Ledger.Tree, new([Ledger])), size ?? Ledger.Leaves.Count, channels, default);

    public async Task<ContainerUsage> UsageAsync(long from = 0, long until = 100_000, long? size = null, params string[] channels) =>
        await ContainerUsage.ComputeAsync(await OpenAsync(size, channels), UsageGroup.Container, At(from), At(until), default);
}
