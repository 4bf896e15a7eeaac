using System.Text.Json;

namespace Massif.Mis.Core.Tests;

/// <summary>The feed over real TLS: pages and streams with cursors.</summary>
public sealed class FeedApiTests : IAsyncLifetime, IDisposable
{
    private readonly ApiDomain _domain = new();
    private readonly FakeReplica _replica = new("core1");
    private readonly CancellationTokenSource _timeout = new(Wait.Hang);
    private CoreApi _api = null!;
    private HttpClient _client = null!;

    public async Task InitializeAsync()
    {
        _api = await CoreApi.StartAsync(
            OwnAddress.AnyPort, _domain.Identity("core1"), _domain.Trust, _replica, PatientLimits.Value, cancel: _timeout.Token);
        _client = TestHttp.Client(_api.Endpoint, _domain.Operator());
    }

    public async Task DisposeAsync() => await _api.DisposeAsync();

    public void Dispose()
    {
        _client.Dispose();
        _timeout.Dispose();
        _domain.Dispose();
    }

    [Fact]
    public async Task Pages_of_any_size_have_every_event_once_and_in_order()
    {
        for (ulong seq = 1; seq <= 5; seq++) _replica.Deliver(seq, FakeReplica.Logins(1_000 * (long)seq, 3, $"192.0.2.{seq}"));
        foreach (var limit in new[] { 1, 2, 7, 100 })
        {
            var (seen, from, more) = (new List<string>(), "beginning", true);
            while (more)
            {
                var page = await GetAsync($"/v1/feed?from={from}&limit={limit}");
                seen.AddRange(page.GetProperty("items").EnumerateArray()
                    .Select(item => item.GetProperty("event").GetProperty("event.id").GetString()!));
                (from, more) = (page.GetProperty("next").GetString()!, page.GetProperty("more").GetBoolean());
            }

            Assert.Equal(Enumerable.Range(0, 15).Select(i => $"edge1/7/{(i / 3) + 1}/{i % 3}"), seen);
        }
    }

    [Fact]
    public async Task A_condition_chooses_events_and_changes_no_cursor()
    {
        _replica.Deliver(1, FakeReplica.Logins(0, 1)).Deliver(2, FakeReplica.Logins(100, 2, "192.0.2.9"));
        var all = await GetAsync("/v1/feed?from=beginning");
        var some = await GetAsync("/v1/feed?from=beginning&where=source.ip%20==%20192.0.2.9");
        Assert.Equal(["2.1", "2.2"], some.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("next").GetString()));
        Assert.Equal(all.GetProperty("items")[1].GetRawText(), some.GetProperty("items")[0].GetRawText());
    }

    [Fact]
    public async Task A_time_begins_with_the_first_entry_that_is_not_older()
    {
        for (ulong seq = 1; seq <= 9; seq++) _replica.Deliver(seq, FakeReplica.Logins(1_000 * (long)seq, 1)); // One a second.
        Assert.Equal("7.0", (await GetAsync("/v1/feed?limit=0&from=1970-01-01T00:00:06.5Z")).GetProperty("next").GetString());
        Assert.Equal("7.0", (await GetAsync("/v1/feed?limit=0&from=1970-01-01T00:00:07Z")).GetProperty("next").GetString());
        Assert.Equal("1.0", (await GetAsync("/v1/feed?limit=0&from=1969-01-01T00:00:00Z")).GetProperty("next").GetString());
        var now = await GetAsync("/v1/feed?limit=0");
        Assert.Equal(("10.0", 9), (now.GetProperty("next").GetString(), now.GetProperty("events_before").GetInt32()));
        Assert.Equal("10.0", (await GetAsync("/v1/feed?limit=0&from=2200-01-01T00:00:00Z")).GetProperty("next").GetString());
    }

    [Fact]
    public async Task What_is_deleted_is_a_gap_with_its_size_and_the_rest_comes()
    {
        for (ulong seq = 1; seq <= 5; seq++) _replica.Deliver(seq, FakeReplica.Logins(1_000 * (long)seq, 3, $"192.0.2.{seq}"));
        foreach (var seq in new ulong[] { 1, 2, 4 }) _replica.Forget(seq); // Between the batches there are alarms, which are not missing.
        var page = await GetAsync("/v1/feed?from=1.2&limit=2");
        Assert.Equal("""{"from":"1.2","to":"5.0","events":4}""", GapOf(page));
        Assert.Equal("edge1/7/3/0", page.GetProperty("items")[0].GetProperty("event").GetProperty("event.id").GetString());

        await using var stream = await SseLines.OpenAsync(_client, "/v1/stream/feed?from=1.2", _timeout.Token);
        Assert.Equal(("", "gap"), await KindAsync(stream));
        for (var i = 0; i < 3; i++) Assert.Equal(("edge1/7/3/" + i, "event"), await KindAsync(stream));
        Assert.Equal(("", "gap"), await KindAsync(stream));
        Assert.Equal(("edge1/7/5/0", "event"), await KindAsync(stream));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_client_that_reads_slowly_gets_everything_and_nothing_waits_in_memory()
    {
        await using var stream = await SseLines.OpenAsync(_client, "/v1/stream/feed", _timeout.Token);
        await Wait.UntilAsync(() => _replica.IsFollowed);
        var batch = FakeReplica.Logins(0, 500, message: new string('x', 200));
        for (ulong seq = 1; seq <= 60; seq++) _replica.Deliver(seq, batch); // About 20 MB of JSON, more than the system's buffers.
        for (var i = 0; i < 60 * 500; i++) Assert.Equal(($"edge1/7/{(i / 500) + 1}/{i % 500}", "event"), await KindAsync(stream));
    }

    [Fact]
    public async Task A_stream_of_alarms_goes_on_behind_the_last_id()
    {
        _replica.Deliver(1, FakeReplica.Logins(0, 2)).Deliver(2, FakeReplica.Logins(100, 2));
        string id;
        await using (var first = await SseLines.OpenAsync(_client, "/v1/stream/feed?what=alarms&from=beginning", _timeout.Token))
            id = (await first.NextAsync()).Id;
        await using var stream = await SseLines.OpenAsync(_client, $"/v1/stream/feed?what=alarms&from={id}", _timeout.Token);
        Assert.Equal(("4.1", "alarm"), await IdAsync());
        _replica.Deliver(3, FakeReplica.Logins(200, 2));
        Assert.Equal(("6.1", "alarm"), await IdAsync());

        async Task<(string, string)> IdAsync() => await stream.NextAsync() is var (next, kind, _) ? (next, kind) : default;
    }

    private static string GapOf(JsonElement page) => page.GetProperty("gap").GetRawText();

    private static async Task<(string Event, string Kind)> KindAsync(SseLines stream)
    {
        var (_, kind, data) = await stream.NextAsync();
        using var json = JsonDocument.Parse(data);
        return (json.RootElement.TryGetProperty("event.id", out var id) ? id.GetString()! : "", kind);
    }

    private async Task<JsonElement> GetAsync(string path) =>
        JsonElement.Parse(await _client.GetStringAsync(new Uri(path, UriKind.Relative), _timeout.Token));
}
