using System.IO.Compression;
using Amazon.S3;
using Massif.Outputs.Destinations.S3;

namespace Massif.Outputs.Tests.Destinations.S3;

/// <summary>The S3 output against a real SeaweedFS on loopback.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SeaweedFsTests(SeaweedFs server) : IClassFixture<SeaweedFs>, IDisposable
{
    private readonly S3Folder _folder = new();

    public void Dispose() => _folder.Dispose();

    [ToolFact(SeaweedFs.Tool)]
    public async Task Objects_are_signed_compressed_and_stored_once()
    {
        await server.CreateBucketAsync("logs");
        var (endpoint, client) = (server.Endpoint, server.Client);
        foreach (var compression in Enum.GetValues<S3Compression>())
        {
            var options = _folder.Options(endpoint) with { Compression = compression, Prefix = $"kind={compression}" };
            string crashed;
            await using (var first = await _folder.OpenAsync(options, $"{compression}"))
            {
                await first.WriteAsync(Blocks.Of("edge1", 1, 1_000), default);
                _folder.Time.Advance(options.AgeMax);
                await File.WriteAllTextAsync(_folder.At("secret"), "wrong");
                Assert.Contains("403 SignatureDoesNotMatch", await first.ContinueAsync(default), StringComparison.Ordinal);
                crashed = _folder.Crash($"{compression}");
                await File.WriteAllTextAsync(_folder.At("secret"), S3Folder.SecretKey);
                Assert.Null(await first.ContinueAsync(default));
            }

            // This gateway does not know that the upload succeeded.
            await using (var second = await _folder.OpenAsync(options, crashed))
                await second.WriteAsync([.. Blocks.Of("edge1", 1, 1_000), .. Blocks.Of("edge1", 2, 1_000)], default);

            var objects = (await client.ListObjectsV2Async(new() { BucketName = "logs", Prefix = options.Prefix })).S3Objects;
            Assert.Equal(2, objects.Count);
            var lines = new List<string>();
            foreach (var one in objects) lines.AddRange(await ReadAsync(client, one.Key));
            Assert.Equal(Blocks.Ids("edge1", 2, 1_000).Order(), lines.Order());
        }
    }

    private static async Task<string[]> ReadAsync(AmazonS3Client client, string key)
    {
        using var response = await client.GetObjectAsync("logs", key);
        using var reader = new StreamReader(Path.GetExtension(key) switch
        {
            ".gz" => new GZipStream(response.ResponseStream, CompressionMode.Decompress),
            ".zst" => new ZstdSharp.DecompressionStream(response.ResponseStream),
            _ => response.ResponseStream,
        });
        return (await reader.ReadToEndAsync()).TrimEnd('\n').Split('\n');
    }
}
