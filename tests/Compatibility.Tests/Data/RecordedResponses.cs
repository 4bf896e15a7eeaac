using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using Massif.Domain;

namespace Massif.Compatibility.Tests.Data;

/// <summary>Compares what the API and the commands return with what a release has recorded.</summary>
/// <param name="release">The release, whose domain is running.</param>
/// <param name="floorError">The message with which its domain is refused until the upgrade; null if it is not.</param>
internal sealed class RecordedResponses(string release, string? floorError)
{
    // The recorded commands that an upgrade may need, and those that ask no core.
    private static readonly string[] BelowFloor =
        ["status ", "domain show ", "domain restore ", "rules test ", "backup ", "restore ", "evidence verify ", "verify ", "get "];

    private IEnumerable<string[]> Requests => Corpus.Lines(release, "api.tsv").Select(line => line.Split('\t'));

    private IEnumerable<string[]> Commands => Corpus.Lines(release, "cli.tsv").Select(line => line.Split('\t'))
        .Select(row => new[] { row[0], row[1], Removals.Replace(row[2]) });

    /// <summary>Compares everything while the state is as it was recorded. Below the floor, searches and most commands must fail.</summary>
    public async Task CompareAsync()
    {
        List<string> differences = [];
        foreach (var row in Requests) differences.AddRange(await RequestAsync(row, isRefused: floorError is not null && IsSearch(row)));
        foreach (var row in Commands)
        {
            var (code, output, error) = await RecordedDomain.RunAsync(ArgumentsOf(row[2]));
            if (IsRefused(row))
            {
                if (code != 1 || output.Length > 0 || !error.EndsWith($"{floorError}\n", StringComparison.Ordinal))
                    differences.Add($"massif {row[2]}: not refused, but exit code {code}: {error}");
            }
            else if ($"{code}" != row[1]) differences.Add($"massif {row[2]}: exit code {code}, not {row[1]}: {error}");
            else differences.AddRange(JsonFields.Missing(Read(row), output).Select(field => $"massif {row[2]}: missing {field}"));
        }

        AssertNone(differences);
    }

    /// <summary>Repeats what was refused. Commands and exceptions have expired since, so only searches are compared in detail.</summary>
    public async Task CompareAfterUpgradeAsync()
    {
        List<string> differences = [];
        var clock = Version.Parse(release) < new Version(0, 5) ? "&clock=arrival" : ""; // An intended change: that was the default.
        foreach (var row in Requests.Where(IsSearch))
            differences.AddRange(await RequestAsync([.. row[..3], row[3] + clock], isRefused: false));
        foreach (var row in Commands.Where(row => IsRefused(row) && row[1] == "0"))
        {
            var unlimited = row[2].Replace(" --limit 2", "", StringComparison.Ordinal); // Other events are the newest now.
            var (code, output, error) = await RecordedDomain.RunAsync(ArgumentsOf(unlimited));
            var found = code != 0 ? [$"exit code {code}: {error}"] : row[2].Split(' ') switch
            {
                ["search", ..] => JsonFields.Missing(Read(row), output).Select(field => $"missing {field}"),
                ["alarm", "ls", "--all", "--json", ..] => CompareItems(Read(row), output, "rule", "id"),
                ["alarm", "ls", "--all", "--cases", ..] => CompareItems(Read(row), output, "alarm", "state"),
                ["rules", "ls", ..] => CompareItems(Read(row), output, "rule", "title"),
                ["user", "ls", ..] => CompareItems(Read(row), output, "name", "role"),
                _ => [],
            };
            differences.AddRange(found.Select(text => $"massif {row[2]}: {text}"));
        }

        AssertNone(differences);
    }

    /// <summary>For each recorded value of a key, the same items must be listed. Others are new, such as alarms about outages.</summary>
    private static IEnumerable<string> CompareItems(string released, string current, string key, string value)
    {
        var (expected, actual) = (ItemsOf(released), ItemsOf(current));
        Assert.NotEmpty(expected);
        return from items in expected
               let now = actual[items.Key].Where(item => items.Key != "massif-node-down" || items.Contains(item)) // After a slow start.
               where !items.Order(StringComparer.Ordinal).SequenceEqual(now.Order(StringComparer.Ordinal))
               select $"{items.Key} had [{string.Join(", ", items)}], and has [{string.Join(", ", actual[items.Key])}]";

        ILookup<string, string> ItemsOf(string lines) => lines.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonElement.Parse(line)).ToLookup(item => $"{item.GetProperty(key)}", item => $"{item.GetProperty(value)}");
    }

    private static bool IsSearch(string[] request) => request[3].StartsWith("/v1/search", StringComparison.Ordinal);

    private static void AssertNone(List<string> differences) =>
        Assert.True(differences.Count == 0, string.Join(Environment.NewLine, differences));

    // An intended change: 0.3.0 verified a backup without reading the cold objects that it refers to, and put no cold key into it.
    private static string[] ArgumentsOf(string command) => command.StartsWith("domain restore ", StringComparison.Ordinal)
        ? [.. command.Split(' '), "--store", "store", "--key", "cold.key"]
        : command.Split(' ');

    private static string FirstDifference(string released, string current)
    {
        var from = Math.Max(0, released.AsSpan().CommonPrefixLength(current) - 60);
        string Excerpt(string text) => text[from..Math.Min(text.Length, from + 200)];
        return $"the release sent ...{Excerpt(released)}, and this version sends ...{Excerpt(current)}";
    }

    private static async Task<(int Status, byte[] Body)> GetAsync(string path)
    {
        using var certificate = X509Certificate2.CreateFromPemFile("dom/clients/operator/cert.pem", "dom/clients/operator/key.pem");
        using var core = X509Certificate2.CreateFromPem(await File.ReadAllTextAsync("dom/nodes/core1/cert.pem"));
        using var client = new HttpClient(new HttpClientHandler
        {
            UseProxy = false,
            ClientCertificates = { certificate },
            ServerCertificateCustomValidationCallback = (_, shown, _, _) => shown!.GetPublicKeyString() == core.GetPublicKeyString(),
        });
        using var response = await client.GetAsync(new Uri($"https://{RecordedDomain.Host}:27500{path}"));
        return ((int)response.StatusCode, await response.Content.ReadAsByteArrayAsync());
    }

    private bool IsRefused(string[] command) =>
        floorError is not null && !BelowFloor.Any(start => command[2].StartsWith(start, StringComparison.Ordinal));

    private string Read(string[] row) => File.ReadAllText(Corpus.PathOf(release, "responses", row[0]));

    private async Task<IEnumerable<string>> RequestAsync(string[] row, bool isRefused)
    {
        var (file, isExact, path) = (Corpus.PathOf(release, "responses", row[0]), row[1] == "bytes", row[3]);
        var (status, body) = await GetAsync(path);

        // Latin-1 maps bytes to characters one to one, which also suits the responses that are binary.
        var (released, current) = (Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file)), Encoding.Latin1.GetString(body));
        var needsUpgrade = status == 400 && current.Contains($"\"{FeatureLevels.UpgradeRequired}\"", StringComparison.Ordinal);
        if (isRefused) return needsUpgrade ? [] : [$"{path}: not refused, but status {status}: {current}"];
        if (path.StartsWith("/v1/domain/", StringComparison.Ordinal)) released = RecordedDomain.WithOwnAddresses(released);
        if ($"{status}" != row[2]) return [$"{path}: status {status}, not {row[2]}: {current}"];
        if (!isExact) return JsonFields.Missing(released, current).Select(field => $"{path}: missing {field}");
        return released == current ? [] : [$"{path}: {FirstDifference(released, current)}"];
    }
}
