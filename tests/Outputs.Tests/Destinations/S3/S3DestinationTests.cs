using System.Collections.Concurrent;
using Massif.Domain;
using Massif.Events;
using Massif.Outputs.Destinations.S3;
using Massif.Outputs.Formats;
using Massif.Outputs.Tests.Destinations.Http;
using Massif.Outputs.Tests.Erasures;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Destinations.S3;

/// <summary>Batching and recovery, against a server that stores what is put and can lose its response.</summary>
public sealed class S3DestinationTests : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan Age = TimeSpan.FromMinutes(5);

    private readonly S3Folder _folder = new();
    private readonly ConcurrentDictionary<string, string> _objects = new();
    private HttpReceiver _store = null!;
    private volatile Reply? _reply = new(200);

    private S3DestinationOptions Options => _folder.Options(_store.Url);

    private IEnumerable<string> Stored => _objects.Values.SelectMany(body => body.TrimEnd('\n').Split('\n')).Order(StringComparer.Ordinal);

    public async Task InitializeAsync() => _store = await HttpReceiver.StartAsync(request =>
    {
        if (_reply is null or { Status: 200 }) _objects[request.Path.Split('?')[0]] = request.Body;
        return _reply;
    });

    public async Task DisposeAsync() => await _store.DisposeAsync();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_quiet_feed_makes_one_object_when_its_first_record_is_old_enough()
    {
        await using var destination = await _folder.OpenAsync(Options);
        for (var seq = 1UL; seq <= 5; seq++)
        {
            Assert.Empty(_objects);
            await destination.WriteAsync(Blocks.Of("edge1", seq, 1), default);
            Assert.Equal(TimeSpan.FromMinutes(6 - (long)seq), destination.Pause);
            _folder.Time.Advance(TimeSpan.FromMinutes(1));
            Assert.Null(await destination.ContinueAsync(default));
        }

        Assert.Matches("^/logs/lake/2026/11/20/20261120T123000Z-[0-9a-f]{32}\\.jsonl$", Assert.Single(_objects.Keys));
        Assert.Equal(Blocks.Ids("edge1", 5, 1), Stored);
        Assert.Null(destination.Pause);
    }

    [Fact]
    public async Task An_erasure_reaches_a_spool_whose_records_have_no_ids_and_only_uploaded_records_count_as_written()
    {
        var context = new DestinationContext("lake", DomainTenant.Default, _folder.At("data"), _folder.Time, NullLogger.Instance)
        {
            MaySend = () => false,
        };
        await using (var closed = new S3Destination(Options, context))
        {
            await closed.WriteAsync(Samples.Records(new RawFormat(), "<13>first", "<13>jdoe", "<13>third", "<13>mary"), default);
            Assert.Equal((0, 4), closed.TakeCounts(0));
        }

        Assert.Empty(_objects);
        Assert.Equal(1, Erased.From(context.Directory, Erased.Page(1)).Spooled);
        Assert.Equal(1, Erased.From(context.Directory, Erased.Page(1, 3)).Spooled);
        Assert.False(Erased.IsIn(context.Directory, "jdoe"));
        await using var destination = await _folder.OpenAsync(Options);
        _folder.Time.Advance(TimeSpan.FromHours(1));
        Assert.Null(await destination.ContinueAsync(default));
        Assert.Equal(["<13>first", "<13>third"], Stored);
        Assert.Equal((2, 0), destination.TakeCounts(2));
    }

    [Fact]
    public async Task A_large_block_is_split_at_the_size_limit_and_the_rest_is_uploaded_on_close()
    {
        await using (var destination = await _folder.OpenAsync(Options with { ObjectMebibytes = 1 }))
        {
            var records = Enumerable.Range(1, 5).Select(seq => Blocks.Record(new(new EventId("edge1", 7, (ulong)seq, 0)), 599_999));
            await destination.WriteAsync([.. records], default);
            Assert.Equal(2, _objects.Count);
        }

        Assert.Equal([600_000, 1_200_000, 1_200_000], _objects.Values.Select(body => body.Length).Order());
    }

    [Theory]
    [InlineData("spooled")]
    [InlineData("unconfirmed")]
    [InlineData("uploaded")]
    [InlineData("torn")]
    public async Task After_a_crash_every_record_is_stored_once(string stage)
    {
        string data;
        await using (var first = await _folder.OpenAsync(Options))
        {
            await first.WriteAsync(Blocks.Of("edge1", 1, 3), default);
            await first.WriteAsync(Blocks.Of("edge1", 2, 3), default); // The gateway does not save this position.
            if (stage == "unconfirmed") _reply = null;
            if (stage is "unconfirmed" or "uploaded") _folder.Time.Advance(Age);
            Assert.Equal(stage == "unconfirmed", await first.ContinueAsync(default) is not null);
            data = _folder.Crash();
            _reply = new(503);
        }

        if (stage == "torn")
        {
            await using var spool = File.OpenWrite(_folder.At($"{data}/lake.s3.open"));
            spool.SetLength(spool.Length - 5);
        }

        _reply = new(200);
        await using (var second = await _folder.OpenAsync(Options, data))
            await second.WriteAsync([.. Blocks.Of("edge1", 2, 3), .. Blocks.Of("edge1", 3, 3)], default);
        Assert.Equal(Blocks.Ids("edge1", 3, 3), Stored);
        Assert.Equal(stage == "torn", File.Exists(_folder.At($"{data}/lake.s3.incomplete")));
    }

    [Theory]
    [InlineData("open", 0)]
    [InlineData("sealed", 0)]
    [InlineData("sealed", 5)]
    public async Task A_corrupt_spool_is_copied_and_reported_and_its_intact_start_is_uploaded(string state, int missing)
    {
        string data;
        await using (var first = await _folder.OpenAsync(Options))
        {
            await first.WriteAsync([.. Blocks.Of("edge1", 1, 2), .. Blocks.Of("edge1", 2, 2)], default);
            data = _folder.At(_folder.Crash());
            _reply = new(403);
        }

        var bytes = (await File.ReadAllBytesAsync($"{data}/lake.s3.open"))[..^missing];
        bytes[^2] ^= 1;
        File.Delete($"{data}/lake.s3.open");
        await File.WriteAllBytesAsync($"{data}/lake.s3.{state}", bytes);
        _reply = new(200);
        _folder.Time.Advance(Age);
        await using var second = await _folder.OpenAsync(Options, data);
        var copy = $"{data}/lake.s3.damaged.1";
        Assert.EndsWith(copy, await second.ContinueAsync(default), StringComparison.Ordinal);
        Assert.Equal(bytes, await File.ReadAllBytesAsync(copy));
        Assert.Equal(Blocks.Ids("edge1", 1, 2), Stored);
        File.Delete(copy);
        Assert.Null(await second.ContinueAsync(default));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Replayed_and_live_records_are_stored_once_under_their_own_dates(bool isTorn)
    {
        const long March2019 = 1_551_675_967_000_000_000;
        OutputRecord[] records = [.. Blocks.Of("edge1", 1, 2), .. Blocks.Of("edge1", 2, 3)];
        for (var i = 0; i < records.Length; i += 2) records[i] = records[i] with { Time = March2019 };
        string data;
        await using (var first = await _folder.OpenAsync(Options))
        {
            await first.WriteAsync(records, default);
            if (!isTorn) _folder.Time.Advance(Age);
            Assert.Null(await first.ContinueAsync(default));
            data = _folder.Crash();
            _reply = new(503);
        }

        if (isTorn)
        {
            await using var spool = File.OpenWrite(_folder.At($"{data}/lake.s3.open"));
            spool.SetLength(spool.Length - 5);
        }

        _reply = new(200);
        await using (var second = await _folder.OpenAsync(Options, data)) await second.WriteAsync(records[2..], default);
        Assert.Equal(
            ["/logs/lake/2019/03/04 edge1/7/1/0\nedge1/7/2/0\nedge1/7/2/2\n", "/logs/lake/2026/11/20 edge1/7/1/1\nedge1/7/2/1\n"],
            _objects.Select(one => $"{one.Key[..21]} {one.Value}").Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("", "")]
    [InlineData(", encryption: AES256", "AES256")]
    [InlineData(", encryption: 'aws:kms', kms_key: alias/a, acl: bucket-owner-full-control", "aws:kms alias/a bucket-owner-full-control")]
    public async Task Encryption_and_ACL_headers_are_sent_if_they_are_set(string settings, string values)
    {
        var keys = $"access_key_file: '{Options.AccessKeyFile}', secret_key_file: '{Options.SecretKeyFile}'";
        var (output, errors) = Definitions.Check($"kind: s3, bucket: logs, endpoint: '{_store.Url}', {keys}{settings}");
        Assert.Empty(errors);
        await OutputTest.RunAsync(output, _folder.Time, default);
        var headers = Assert.Single(_store.Requests).Headers;
        string[] names = ["x-amz-server-side-encryption", "x-amz-server-side-encryption-aws-kms-key-id", "x-amz-acl"];
        Assert.Equal(values, string.Join(' ', names.Where(headers.ContainsKey).Select(name => headers[name])));
    }

    [Fact]
    public async Task Spooled_records_are_uploaded_after_a_restart_without_new_ones()
    {
        await using var first = await _folder.OpenAsync(Options);
        await first.WriteAsync(Blocks.Of("edge1", 1, 2), default);
        await using var second = await _folder.OpenAsync(Options, _folder.Crash());
        _folder.Time.Advance(Age);
        Assert.Equal(TimeSpan.Zero, second.Pause);
        Assert.Null(await second.ContinueAsync(default));
        Assert.Equal(Blocks.Ids("edge1", 1, 2), Stored);
    }

    [Fact]
    public async Task A_store_that_rejects_uploads_stalls_the_output_and_nothing_is_lost()
    {
        _reply = new(403, "<Error><Code>AccessDenied</Code><Message>no</Message></Error>");
        await using (var destination = await _folder.OpenAsync(Options))
        {
            await destination.WriteAsync(Blocks.Of("edge1", 1, 2), default);
            _folder.Time.Advance(Age);
            Assert.Contains("403 AccessDenied", await destination.ContinueAsync(default), StringComparison.Ordinal);
            Assert.True(destination.Pause > TimeSpan.Zero);
            await Assert.ThrowsAsync<DestinationException>(() => destination.WriteAsync(Blocks.Of("edge1", 2, 2), default));
            _reply = new(200);
            await destination.WriteAsync(Blocks.Of("edge1", 2, 2), default);
            Assert.Null(await destination.ContinueAsync(default));
        }

        Assert.Equal(Blocks.Ids("edge1", 2, 2), Stored);
    }

    [Fact]
    public async Task What_was_uploaded_to_another_prefix_is_not_a_repetition()
    {
        foreach (var prefix in (string[])["a", "b"])
        {
            await using var destination = await _folder.OpenAsync(Options with { Prefix = prefix });
            await destination.WriteAsync(Blocks.Of("edge1", 1, 1), default);
        }

        Assert.Equal(2, _objects.Count);
    }

    [Fact]
    public async Task A_test_message_is_uploaded_at_once_with_credentials_from_the_environment()
    {
        var (output, errors) = Definitions.Check($"kind: s3, bucket: logs, endpoint: '{_store.Url}', credentials: environment", "cef");
        Assert.Empty(errors);
        Environment.SetEnvironmentVariable("AWS_SESSION_TOKEN", null);
        Environment.SetEnvironmentVariable("AWS_SECRET_ACCESS_KEY", S3Folder.SecretKey);
        Environment.SetEnvironmentVariable("AWS_ACCESS_KEY_ID", null);
        var missing = await Assert.ThrowsAsync<DestinationException>(() => OutputTest.RunAsync(output, _folder.Time, default));
        Assert.Contains("AWS_ACCESS_KEY_ID", missing.Message, StringComparison.Ordinal);

        Environment.SetEnvironmentVariable("AWS_ACCESS_KEY_ID", "from-environment");
        await OutputTest.RunAsync(output, _folder.Time, default);
        var request = Assert.Single(_store.Requests);
        Assert.EndsWith(".log.gz", request.Path.Split('?')[0], StringComparison.Ordinal);
        Assert.Contains("Credential=from-environment/", request.Headers["Authorization"], StringComparison.Ordinal);
        _reply = new(404);
        await Assert.ThrowsAsync<DestinationException>(() => OutputTest.RunAsync(output, _folder.Time, default));
    }

    [Fact]
    public async Task The_certificate_is_checked_against_the_ca_file()
    {
        using var certificate = HttpReceiver.Certificate(_folder.At("ca.pem"), OwnAddress.Value);
        await using var store = await HttpReceiver.StartAsync(_ => new(200), certificate);
        var options = _folder.Options(store.Url);
        using var content = new MemoryStream([1]);
        await Assert.ThrowsAsync<DestinationException>(() => new S3Bucket(options).PutAsync("a", content, "text/plain", default));
        await new S3Bucket(options with { CaFile = _folder.At("ca.pem") }).PutAsync("b", content, "text/plain", default);
        Assert.Equal("/logs/b", Assert.Single(store.Requests).Path.Split('?')[0]);
    }

    [Theory]
    [InlineData("bucket: logs, credentials: environment", "region")]
    [InlineData("bucket: Logs/a, region: eu-central-1, credentials: environment", "bucket")]
    [InlineData("bucket: logs, region: eu-central-1, access_key_file: /a", "secret_key_file")]
    [InlineData("bucket: logs, region: eu-central-1, credentials: environment, access_key_file: /a", "access_key_file")]
    [InlineData("bucket: logs, endpoint: 'https://s3.example/logs', credentials: environment", "endpoint")]
    [InlineData("bucket: logs, region: eu-central-1, credentials: environment, prefix: a/../b", "prefix")]
    [InlineData("bucket: logs, region: eu-central-1, credentials: environment, acl: public-read", "acl")]
    [InlineData("bucket: logs, region: eu-central-1, credentials: environment, kms_key: alias/a", "kms_key")]
    public void An_invalid_setting_is_named(string settings, string key) =>
        Assert.EndsWith($"to.{key}", Assert.Single(Definitions.Check($"kind: s3, {settings}").Errors).Key, StringComparison.Ordinal);
}
