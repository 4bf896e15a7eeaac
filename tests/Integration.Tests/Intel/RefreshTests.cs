using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Mis.Edge.Processing.GeoIp;

namespace Massif.Integration.Tests.Intel;

[Trait(Tier.Name, Tier.System)]
public sealed class RefreshTests : IDisposable
{
    private const string Secret = "hunter2", Ok = "HTTP/1.1 200 OK\r\n";

    private readonly TemporaryDirectory _directory = new();
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private string _domain = "";

    public RefreshTests()
    {
        _server.Start();
        _directory.Write("curl.conf", $"url = \"http://{_server.LocalEndpoint}/?key={Secret}\"\nnoproxy = \"*\"\n");
        Scripts.Write(_directory["massif"], $"#!/bin/sh\nexec dotnet '{PublishedProgram.Assembly}' \"$@\"\n");
    }

    public void Dispose()
    {
        _server.Dispose();
        _directory.Dispose();
    }

    [ToolFact("curl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Only_a_good_download_changes_a_list()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        _domain = it.Home;
        var feed = "192.0.2.1\n192.0.2.2\n192.0.2.33\n"u8.ToArray();
        await ExpectAsync("bad", Ok, feed, 0, "added: 3");
        await ExpectAsync("bad", Ok, feed[..^2], 1, "within a line");
        await ExpectAsync("bad", Ok, feed[..10], 1, "shrink from 3 to 1");
        await ExpectAsync("bad", Ok, [.. "<html>\n"u8, .. feed], 1, "HTML");
        await ExpectAsync("bad", Ok, feed, 0, "unchanged");
    }

    [ToolFact("curl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Only_a_good_download_changes_the_Sigma_rules()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        _domain = it.Home;
        var release = Release(3);
        await ExpectAsync("hq.sigma", Ok, release, 0, "3 rules are added");
        await ExpectAsync("hq.sigma", Ok, release[..^30], 1, "cut off");
        await ExpectAsync("hq.sigma", Ok, Release(1), 1, "shrink from 3 to 1");
        await ExpectAsync("hq.sigma", Ok, [.. "<html>\n"u8], 1, "neither a ZIP nor a tar.gz");
        await ExpectAsync("hq.sigma", Ok, release, 0, "no decision was made");

        static byte[] Release(int rules)
        {
            using var bytes = new MemoryStream();
            using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true))
            {
                for (var number = 0; number < rules; number++)
                {
                    using var rule = new StreamWriter(zip.CreateEntry($"rules/{number}.yml").Open());
                    rule.Write($"title: Tool {number}\nlogsource: {{product: linux, category: process_creation}}\n");
                    rule.Write($"detection: {{selection: {{CommandLine|contains: tool-{number}}}, condition: selection}}\n");
                }
            }

            return bytes.ToArray();
        }
    }

    [ToolFact("curl")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Only_a_good_download_changes_the_ranking_of_fixes()
    {
        await using var it = new LiveDomain();
        await it.StartAllHereAsync();
        _domain = it.Home;
        await it.TryAsync("scan", "import", $"{Checkout.Root}/samples/shop/nmap-internet.xml", "--from", "internet");
        var catalog = """{"dateReleased":"2025-06-01T12:00:00.1234Z","vulnerabilities":[{"cveID":"CVE-2021-42013"}]}"""u8.ToArray();
        await ExpectAsync("cisa.kev", Ok, catalog, 0, "added");
        await ExpectAsync("cisa.kev", Ok, catalog[..^2], 1, "Nothing was changed");
        await ExpectAsync("cisa.kev", Ok, catalog, 0, "unchanged");
        await ExpectAsync("first.epss", Ok, Scores(1, 100, "0.5"), 0, "added");
        await ExpectAsync("first.epss", Ok, Scores(2, 100, "0.51"), 0, "replaced");
        await ExpectAsync("first.epss", Ok, Scores(3, 100, "0.9")[..^9], 1, "damaged");
        await ExpectAsync("first.epss", Ok, Scores(3, 50, "0.9"), 1, "looks truncated");
        await ExpectAsync("first.epss", Ok, [.. "<html>\n"u8], 1, "not an EPSS table");
        await ExpectAsync("first.epss", Ok, Scores(2, 100, "0.51"), 0, "unchanged");

        var (_, plan, notes) = await it.TryAsync("exposure", "fixes");
        Assert.Contains("exploited: CVE-2021-42013. Probability of exploitation within 30 days: 51%.", plan, StringComparison.Ordinal);
        Assert.Contains("KEV catalog: 2025-06-01. EPSS scores: 2025-06-02.", plan, StringComparison.Ordinal);
        Assert.Contains("The EPSS scores of 2025-06-02 are older", notes, StringComparison.Ordinal);

        static byte[] Scores(int day, int count, string score)
        {
            using var bytes = new MemoryStream();
            using (var text = new StreamWriter(new GZipStream(bytes, CompressionMode.Compress, leaveOpen: true)))
            {
                text.Write($"#model_version:invented,score_date:2025-06-0{day}T00:00:00Z\ncve,epss,percentile\n");
                for (var number = 0; number < count; number++) text.Write($"CVE-2021-{42_013 + number},{score},0.5\n");
            }

            return bytes.ToArray();
        }
    }

    [ToolFact("curl")]
    public async Task Only_a_good_download_replaces_a_database()
    {
        var (large, small) = (Database(60), Database(1));
        await File.WriteAllBytesAsync(_directory["a.mmdb"], small);
        await File.WriteAllBytesAsync(_directory["new.mmdb"], large);
        await Shell.RunAsync("tar", ["-czf", "packed", "massif", "new.mmdb"], _directory.Path);
        var packed = await File.ReadAllBytesAsync(_directory["packed"]);
        using var watched = new GeoIpFile(_directory["a.mmdb"]);
        watched.Refresh();
        await ExpectAsync("a.mmdb", Ok, packed, 0, "was replaced");
        await ExpectAsync("a.mmdb", "HTTP/1.1 403 Forbidden\r\n", large, 1, "403");
        await ExpectAsync("a.mmdb", $"{Ok}Content-Length: 999999\r\n", large, 1, "download failed");
        await ExpectAsync("a.mmdb", Ok, [], 1, "empty");
        await ExpectAsync("a.mmdb", Ok, packed[..^9], 1, "damaged");
        await ExpectAsync("a.mmdb", Ok, large[..^300], 1, "truncated");
        await ExpectAsync("a.mmdb", Ok, small, 1, "shrink");
        await ExpectAsync("a.mmdb", Ok, large, 0, "unchanged");
        watched.Refresh();
        watched.Refresh();
        Assert.Equal(large.Length, watched.Bytes);
        Assert.Empty(Directory.GetDirectories(_directory.Path));

        static byte[] Database(int size) =>
            TestMmdb.Of(4, [.. Enumerable.Range(0, size).Select(i => ($"198.18.{i}.0/24", "{'country':{'iso_code':'SE'}}"))]);
    }

    private async Task ExpectAsync(string name, string head, byte[] body, int code, string text)
    {
        var environment = new Dictionary<string, string>
        {
            ["PATH"] = $"{_directory.Path}:{Environment.GetEnvironmentVariable("PATH")}",
            ["MASSIF_DOMAIN"] = _domain,
        };
        var serving = ServeAsync([.. Encoding.ASCII.GetBytes($"{head}\r\n"), .. body]);
        var result = await Shell.RunAsync("sh", [$"{Checkout.Root}/packaging/refresh.sh", name, "curl.conf"], _directory.Path, environment);
        var log = result.Output + result.Error;
        Assert.True(result.Code == code && log.Contains(text, StringComparison.Ordinal), log);
        Assert.DoesNotContain(Secret, log, StringComparison.Ordinal);
        await serving;
    }

    private async Task ServeAsync(byte[] response)
    {
        using var client = await _server.AcceptTcpClientAsync();
        using var request = new StreamReader(client.GetStream());
        while (await request.ReadLineAsync() is [_, ..]) continue;
        await client.GetStream().WriteAsync(response);
    }
}
