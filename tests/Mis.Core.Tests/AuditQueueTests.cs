using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Tests;

public sealed class AuditQueueTests
{
    private static readonly AuditActor Ann = new("operator/ann", null), Bob = new("operator/bob", null);

    private readonly ManualClock _clock = new();
    private readonly AuditQueue _queue;

    public AuditQueueTests() => _queue = new(_clock);

    [Fact]
    public void Polls_become_one_record_per_client_and_window()
    {
        for (var i = 0; i < 300; i++) _queue.Poll(Ann, i % 3 == 0 ? "/v1/status" : "/v1/alarms");
        _clock.Now += AuditQueue.PollWindow - TimeSpan.FromSeconds(1);
        Assert.Null(_queue.Peek());
        _clock.Now += TimeSpan.FromSeconds(1);
        Assert.Equal(": operator/ann poll /v1/alarms=200 /v1/status=100", Assert.Single(Drain(_queue)).Describe());
    }

    [Fact]
    public void A_flood_is_counted_for_its_client_and_does_not_delay_the_read_of_another()
    {
        for (var i = 0; i < 10_000; i++) Read(Ann, "flood");
        Read(Bob, "secret");
        Assert.InRange(_queue.WaitingBytes, 1, AuditQueue.ActorBytesMax + 1_000);
        Assert.Contains("secret", _queue.Peek()!.Lines, StringComparison.Ordinal);
        _clock.Now += AuditQueue.OmittedWindow;
        var records = Drain(_queue).FindAll(record => record.Client == Ann.Client);
        var omitted = Assert.Single(records, record => record.Action == AuditAction.Omitted).Counts!["/v1/search"];
        Assert.Equal((10_000, omitted), (records.Count - 1 + omitted, _queue.Omitted));
    }

    [Fact]
    public void The_longest_search_fits_into_a_claim_and_any_text_can_be_read_back()
    {
        var text = "\ud800\u001b\n" + new string('\u00e4', 100_000);
        var details = ApiParameter.Of(typeof(SearchParameters)).ToDictionary(parameter => parameter.Name, _ => text);
        for (var i = 0; i < 250; i++) Read(Ann, "before");
        _queue.Add(Ann, "/v1/search", new(_clock.Now, AuditAction.Read) { User = text, Details = details });
        Assert.InRange(_queue.Peek()!.Lines.Length, 1, Claim.BytesMax - 1_000);
        Assert.StartsWith("\ufffd\u001b\n\u00e4", Drain(_queue)[^1].Details!["where"], StringComparison.Ordinal);
    }

    [Fact]
    public void A_stop_keeps_the_claim_under_way_the_records_and_the_counts()
    {
        var (file, next) = (Path.Combine(Path.GetTempPath(), $"massif-audit-{Guid.NewGuid():N}.json"), new AuditQueue(_clock));
        Read(Ann, "first");
        var claim = _queue.Peek();
        Read(Bob, "second");
        _queue.Poll(Bob, "/v1/status");
        Assert.Equal((null, null, false), (_queue.Save(file), next.Load(file), File.Exists(file)));
        Assert.Equal(claim, next.Peek());
        Assert.Equal(
            [": operator/ann read where=first", ": operator/bob poll /v1/status=1", ": operator/bob read where=second"],
            Drain(next).Select(record => record.Describe()));
        File.WriteAllText(file, "{\"records\": [");
        Assert.Contains("was corrupt", next.Load(file), StringComparison.Ordinal);
    }

    private static List<AuditRecord> Drain(AuditQueue queue)
    {
        var records = new List<AuditRecord>();
        for (; queue.Peek() is { } claim; queue.Confirm())
            records.AddRange(claim.Lines[..^1].Split('\n').Select(line => AuditRecord.Read(Encoding.UTF8.GetBytes(line))!));
        return records;
    }

    private void Read(AuditActor actor, string where) => _queue.Add(actor, "/v1/search", new(_clock.Now, AuditAction.Read)
    {
        Client = actor.Client,
        Details = new Dictionary<string, string> { ["where"] = where },
    });

    private sealed class ManualClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = DateTimeOffset.FromUnixTimeSeconds(1_800_000_000);

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
