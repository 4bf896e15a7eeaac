namespace Massif.Integration.Tests.Aws;

/// <summary>An edge that collects from a real store is killed.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class S3CollectorCrashTests
{
    private const int Objects = 3, RecordsEach = 2_000;

    [ToolFact(SeaweedFs.Tool)]
    public async Task Each_record_arrives_once_although_the_edge_is_killed_before_it_saves_its_position()
    {
        using var store = new SeaweedFs();
        await store.CreateBucketAsync("logs");
        for (var number = 0; number < Objects; number++) await PutAsync(store, number);
        await using var proxy = await S3FaultProxy.StartAsync(store.Endpoint);
        await using var domain = new LiveDomain(edit: made => Configure(made, proxy.Endpoint));
        await domain.StartHereAsync(domain.Cores);
        for (var stalled = 1; stalled < Objects; stalled++)
        {
            var path = $"/logs/{stalled}.json.gz";
            proxy.Fault = request => request.Path == path ? S3Fault.StallBody : S3Fault.None;
            var edge = domain.StartProcess("edge1");
            await domain.DeliveredAsync("collected", stalled * RecordsEach, "core1");
            edge.Kill();
        }

        proxy.Fault = _ => S3Fault.None;
        domain.StartProcess("edge1");
        await domain.DeliveredAsync($"collected-{Objects - 1}-", RecordsEach, "core1");
        var lines = await domain.LinesAsync("core1", "collected");
        Assert.Equal((Objects * RecordsEach, Objects * RecordsEach), (lines.Count, lines.Distinct().Count()));
    }

    private static async Task PutAsync(SeaweedFs store, int number)
    {
        var records = Enumerable.Range(0, RecordsEach)
            .Select(i => $$"""{"eventSource":"s3.amazonaws.com","eventName":"GetObject","eventID":"collected-{{number}}-{{i}}"}""");
        using var content = new MemoryStream(FakeBucket.Gzip($$"""{"Records":[{{string.Join(',', records)}}]}"""));
        await store.Client.PutObjectAsync(
            new() { BucketName = "logs", Key = $"{number}.json.gz", InputStream = content, UseChunkEncoding = false });
    }

    private static void Configure(LiveDomain domain, Uri endpoint)
    {
        File.WriteAllText(domain.At("id"), SeaweedFs.AccessKey);
        File.WriteAllText(domain.At("secret"), SeaweedFs.SecretKey);
        var keys = $"access_key_file: {domain.At("id")}, secret_key_file: {domain.At("secret")}";
        var collector = $"name: trail, type: s3, bucket: logs, endpoint: '{endpoint}', {keys}";
        domain.Edit("edge1", "\nedge:\n", $"\nedge:\n  collectors: [{{{collector}}}]\n");
    }
}
