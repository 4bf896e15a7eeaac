using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Mis.Core.Tests.Cold;

[Trait(Tier.Name, Tier.System)]
public sealed class S3StoreTests(SeaweedFs server) : IClassFixture<SeaweedFs>, IAsyncLifetime
{
    private readonly string _prefix = $"{Guid.NewGuid():N}";
    private readonly DateTimeOffset _tomorrow = DateTimeOffset.UtcNow.AddDays(1);
    private Dictionary<string, string> _variables = [];
    private S3FaultProxy _proxy = null!;

    public async Task InitializeAsync()
    {
        await server.CreateBucketAsync("plain");
        await server.CreateBucketAsync("locked", objectLock: true);
        _proxy = await S3FaultProxy.StartAsync(server.Endpoint);
        _variables = SeaweedFs.Variables(_proxy.Endpoint);
    }

    public async Task DisposeAsync() => await _proxy.DisposeAsync();

    [ToolFact(SeaweedFs.Tool)]
    public Task A_bucket_meets_the_contract() => ColdStoreContract.CheckAsync(() => Open("plain"));

    [ToolFact(SeaweedFs.Tool)]
    public Task A_bucket_with_versions_meets_the_contract() => ColdStoreContract.CheckAsync(() => Open("locked"));

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_store_that_ignores_ranges_meets_the_contract()
    {
        await server.CreateBucketAsync("whole");
        _proxy.Fault = _ => S3Fault.IgnoreRange;
        await ColdStoreContract.CheckAsync(() => Open(new ColdSettings("s3://whole", "")));
        Assert.True(_proxy.BytesRead > 10_000_000);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_store_without_conditional_writes_is_asked_for_one_only_once()
    {
        var rejected = 0;
        _proxy.Fault = request =>
        {
            if (!request.Headers.ContainsKey("If-None-Match")) return S3Fault.None;
            rejected++;
            return S3Fault.NotImplemented;
        };
        using var store = Open("locked");
        Assert.Null(await store.TestLockAsync(default));
        var stored = await store.PutAsync("a", [1, 2]);
        Assert.Equal(stored, await store.PutAsync("a", [3]));
        Assert.Equal([1, 2], await store.GetAsync("a", 0, 2));
        Assert.Equal(1, rejected);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task Uploads_request_the_configured_encryption()
    {
        const string Header = "x-amz-server-side-encryption";
        var sent = "";
        _proxy.Fault = request =>
        {
            if (request.Method != "PUT") return S3Fault.None;
            sent = $"{request.Headers[Header]} {request.Headers[$"{Header}-aws-kms-key-id"]}";
            return S3Fault.AccessDenied; // The server has no KMS.
        };
        using var store = Open(new ColdSettings($"s3://plain/{_prefix}", "") { Encryption = new("aws:kms", "alias/cold") });
        await store.PutAsync("a", [1]).FailsAsync("403");
        Assert.Equal("aws:kms alias/cold", sent);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_locked_version_survives_deletion_and_replacement()
    {
        using var store = Open("locked");
        Assert.Null(await store.TestLockAsync(default));
        var stored = await store.PutAsync("a", [1, 2], _tomorrow);
        Assert.InRange(stored.LockedUntil!.Value, _tomorrow, _tomorrow.AddSeconds(1));
        await store.DeleteAsync("a", stored.Version, default).FailsAsync("403");
        await server.Client.PutObjectAsync(new() { BucketName = "locked", Key = $"{_prefix}/a", ContentBody = "garbage" });
        await server.Client.DeleteObjectAsync("locked", $"{_prefix}/a");
        Assert.Null(await store.FindAsync("a", null, default));
        Assert.Equal([1, 2], await store.GetAsync("a", 0, 2, stored.Version));
        var versions = await store.ListVersionsAsync("a", default).ToListAsync();
        Assert.Equal(2, versions.Count);
        Assert.Contains(("a", stored.Version), versions);

        var extended = stored with { LockedUntil = stored.LockedUntil.Value.AddDays(1) };
        Assert.Equal(extended, await store.LockAsync("a", stored.Version, _tomorrow.AddDays(1), default));
        Assert.Equal(extended, await store.LockAsync("a", stored.Version, _tomorrow, default));
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_missing_or_ignored_lock_is_reported()
    {
        using var plain = Open("plain");
        Assert.Contains("enable Object Lock", await plain.TestLockAsync(default), StringComparison.Ordinal);
        using var store = Open("locked");
        _proxy.Fault = _ => S3Fault.DropLock;
        Assert.Null((await store.PutAsync("lock-test/expired", [1], _tomorrow)).LockedUntil);
        Assert.Contains("ignores Object Lock", await store.TestLockAsync(default), StringComparison.Ordinal);
        Assert.Empty(await store.ListAsync("", default).ToListAsync());
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task Versions_are_listed_by_part_of_a_name_and_also_where_the_store_has_none()
    {
        using S3Store plain = Open("plain"), locked = Open("locked");
        foreach (var store in new[] { plain, locked })
        {
            var stored = await store.PutAsync("day/a-7", [1]);
            await store.PutAsync("day/b-0", [1]);
            Assert.Equal([("day/a-7", stored.Version)], await store.ListVersionsAsync("day/a-", default).ToListAsync());
            Assert.Empty(await store.ListVersionsAsync("other/a-", default).ToListAsync());
        }

        _proxy.Fault = request => request.Query.ContainsKey("versions") ? S3Fault.NotImplemented : S3Fault.None;
        Assert.Equal(2, await plain.ListVersionsAsync("day/", default).CountAsync());
        _proxy.Fault = _ => S3Fault.AccessDenied;
        await plain.ListVersionsAsync("", default).ToListAsync().AsTask().FailsAsync("s3:ListBucketVersions");
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task Versions_are_listed_across_pages()
    {
        using var store = new S3Store(new(new($"s3://locked/{_prefix}", ""), _variables.GetValueOrDefault)) { VersionsPerPage = 2 };
        foreach (var name in "aaabbbc")
            await server.Client.PutObjectAsync(new() { BucketName = "locked", Key = $"{_prefix}/day/{name}", ContentBody = "garbage" });
        Assert.Equal(7, await store.ListVersionsAsync("", default).Distinct().CountAsync());
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_foreign_version_and_an_archived_object_are_not_outages()
    {
        using var store = Open("plain");
        await store.PutAsync("a", [1]);
        _proxy.Fault = request => request.Query.ContainsKey("versionId") ? S3Fault.InvalidArgument : S3Fault.None;
        Assert.Null(await store.FindAsync("a", "foreign", default));
        Assert.True((await Assert.ThrowsAsync<ColdStoreException>(() => store.GetAsync("a", 0, 1, "foreign"))).IsLost);
        _proxy.Fault = _ => S3Fault.InvalidObjectState;
        Assert.True((await Assert.ThrowsAsync<ColdStoreException>(() => store.GetAsync("a", 0, 1))).IsLost);
        _proxy.Fault = _ => S3Fault.InvalidArgument;
        await store.GetAsync("a", 0, 1, "foreign").FailsAsync("400");
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task An_overwrite_an_archival_class_and_a_disabled_KMS_key_are_visible()
    {
        using var store = Open("plain");
        var stored = await store.PutAsync("a", [1]);
        await server.Client.PutObjectAsync(new() { BucketName = "plain", Key = $"{_prefix}/a", ContentBody = "x" });
        Assert.NotEqual(stored.Stamp, (await store.ListLengthsAsync("a", default).SingleAsync()).Stamp);

        _proxy.Fault = _ => S3Fault.Glacier;
        Assert.True((await store.ListLengthsAsync("a", default).SingleAsync()).IsArchived);
        Assert.True((await store.FindAsync("a", null, default))!.IsArchived);
        _proxy.Fault = request => request.Headers.ContainsKey("Range") ? S3Fault.DisabledKmsKey : S3Fault.None;
        await store.GetAsync("a", 0, 1).FailsAsync("KMS.DisabledException", isLost: true);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task Outages_are_not_losses()
    {
        using var absent = Open("absent");
        await absent.IsOutageAsync("NoSuchBucket");
        using var store = Open("plain");
        _variables["AWS_SECRET_ACCESS_KEY"] = "wrong";
        await store.IsOutageAsync("SignatureDoesNotMatch");
        _variables.Remove("AWS_SECRET_ACCESS_KEY");
        await store.IsOutageAsync("set AWS_SECRET_ACCESS_KEY");
        _variables["AWS_SECRET_ACCESS_KEY"] = SeaweedFs.SecretKey;
        _proxy.Fault = _ => S3Fault.Down;
        await store.IsOutageAsync("cannot be reached");
        _proxy.Fault = _ => S3Fault.None;
        Assert.Null(await store.FindAsync("a", null, default));
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task Retries_are_bounded_and_store_one_version()
    {
        using var store = Open("locked");
        var faults = new Queue<S3Fault>([S3Fault.SlowDown, S3Fault.LoseResponse]);
        _proxy.Fault = request => request.Method == "PUT" && faults.TryDequeue(out var fault) ? fault : S3Fault.None;
        var stored = await store.PutAsync("a", [1, 2]);
        Assert.Equal(stored.Version, Assert.Single((await server.Client.ListVersionsAsync("locked", _prefix)).Versions).VersionId);

        var requests = 0;
        _proxy.Fault = _ => ++requests < 2 * S3Connection.MaxAttempts ? S3Fault.SlowDown : S3Fault.None;
        await store.GetAsync("a", 0, 2).FailsAsync("503 SlowDown");
        Assert.Equal([1, 2], await store.GetAsync("a", 0, 2));
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_broken_body_is_an_outage()
    {
        using var store = Open("plain");
        await store.PutAsync("a", new byte[100]);
        _proxy.Fault = _ => S3Fault.WrongRange;
        await store.GetAsync("a", 10, 10).FailsAsync("wrong range");
        _proxy.Fault = _ => S3Fault.CutBody;
        await store.GetAsync("a", 10, 10).FailsAsync("cannot be reached");
        _proxy.Fault = _ => S3Fault.StallBody;
        using var hasty = Open(new(store.Url, ""), TimeSpan.FromMilliseconds(500));
        await Task.WhenAll(
            hasty.GetAsync("a", 10, 10).FailsAsync("did not respond"),
            hasty.GetAsync("missing", 0, 1).FailsAsync("did not respond"),
            hasty.ListAsync("", default).ToListAsync().AsTask().FailsAsync("did not respond")).WaitAsync(Wait.Hang);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task The_most_specific_endpoint_is_used()
    {
        _proxy.Fault = _ => S3Fault.AlterBytes;
        _variables["AWS_ENDPOINT_URL_S3"] = server.Endpoint.Authority;
        using var direct = Open("plain");
        await direct.IsOutageAsync("AWS_ENDPOINT_URL_S3 must be");
        _variables["AWS_ENDPOINT_URL_S3"] = server.Endpoint.AbsoluteUri;
        await direct.PutAsync("a", [0]);
        Assert.Equal([0], await direct.GetAsync("a", 0, 1));
        using var proxied = Open(new ColdSettings(direct.Url, "") { Endpoint = _proxy.Endpoint });
        Assert.Equal([1], await proxied.GetAsync("a", 0, 1));
    }

    private S3Store Open(string bucket) => Open(new ColdSettings($"s3://{bucket}/{_prefix}", ""));

    private S3Store Open(ColdSettings settings, TimeSpan? timeout = null) =>
        new(new(settings, _variables.GetValueOrDefault) { Backoff = TimeSpan.Zero, Timeout = timeout ?? Wait.Hang });
}
