using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.Telemetry;

namespace Massif.Integration.Tests.BadDays;

/// <summary>An edge with two machines, as separate processes, that read a shared file in turns.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed partial class PairTests
{
    private const string Marker = "of the pair";
    private int _written;

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Two_processes_are_one_edge_and_read_a_shared_file_in_turns()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        var file = domain.At("shared.log");
        domain.Edit("edge1", "  syslog:\n", $"  files:\n    - {{name: shared, paths: [{file}], once: true}}\n  syslog:\n");
        await File.WriteAllTextAsync(file, "");
        var second = await AddPartnerAsync(domain);
        await domain.StartHereAsync(domain.Cores);
        var first = domain.StartProcess("edge1");
        await domain.MetricAsync("edge1", metrics => (int)metrics.Sum("massif_pair_turn") == 1, "it does not read the file alone");
        using var other = new TestProcess(domain.At("second.log"), ["edge", "-c", second]);
        await domain.MetricAsync("edge1", metrics => (int)metrics.Sum("massif_pair_together") == 1, "the machines are not together");

        var once = await WriteAsync(domain, file, 3);
        await KnowsAsync(second, file);
        first.Freeze(); // The other one takes the turn.
        once.AddRange(await WriteAsync(domain, file, 3));
        first.Resume(); // For itself it was not away. So it keeps the turn, and reads these three too.
        await HasNoTurnAsync(second);
        once.AddRange(await WriteAsync(domain, file, 3));
        await KnowsAsync(second, file);
        first.Kill();
        once.AddRange(await WriteAsync(domain, file, 3));

        var lines = (await domain.LinesAsync("core1", Marker)).GroupBy(line => line).ToDictionary(line => line.Key, line => line.Count());
        Assert.Equal(once.Order(StringComparer.Ordinal), lines.Keys.Order(StringComparer.Ordinal));
        Assert.All(lines, line => Assert.InRange(line.Value, 1, once.IndexOf(line.Key) is >= 3 and < 6 ? 2 : 1));
    }

    /// <summary>Makes the second machine, which has other ports because it is this machine too. Returns its <c>node.yaml</c>.</summary>
    private static async Task<string> AddPartnerAsync(LiveDomain domain)
    {
        using var ports = new FreePorts();
        var host = domain.Address;
        var (code, output, error) = await InProcess.RunAsync(
            "domain", "add", "partner", "edge1", "--address", $"1={host}:{ports.Next()}", "--address", $"2={host}:{ports.Next()}",
            "--domain", domain.Home);
        Assert.True(code == 0, output + error);
        var file = Path.Combine(domain.Home, "partners", "edge1", "node.yaml");
        var others = new Dictionary<string, int>();
        var text = Port().Replace(await File.ReadAllTextAsync(file), match =>
        {
            if (!others.TryGetValue(match.Value, out var port)) others.Add(match.Value, port = ports.Next());
            return string.Create(CultureInfo.InvariantCulture, $":{port}\"");
        });
        await File.WriteAllTextAsync(file, text);
        return file;
    }

    /// <summary>Appends lines and waits until they are delivered.</summary>
    private async Task<List<string>> WriteAsync(LiveDomain domain, string file, int count)
    {
        var lines = Enumerable.Range(0, count).Select(_ => $"line {++_written} {Marker}").ToList();
        await File.AppendAllLinesAsync(file, lines);
        await Wait.UntilAsync(
            async () => !lines.Except(await domain.LinesAsync("core1", Marker)).Any(), () => $"not delivered: {lines[0]}");
        return lines;
    }

    /// <summary>Waits until a machine has got the position at the end of the file.</summary>
    private static Task KnowsAsync(string node, string file)
    {
        var position = Path.Combine(Path.GetDirectoryName(node)!, "data", "inputs", "shared", "position");
        var end = string.Create(CultureInfo.InvariantCulture, $"\"Offset\":{new FileInfo(file).Length},");
        return Wait.UntilAsync(
            async () => File.Exists(position) && (await File.ReadAllTextAsync(position)).Contains(end, StringComparison.Ordinal),
            () => $"{position} does not have {end}");
    }

    private static async Task HasNoTurnAsync(string node)
    {
        using var http = new HttpClient();
        var metrics = new Uri($"http://{NodeOptions.Load(node, EdgeOptions.Read).Options!.HttpListen}/metrics");
        await Wait.UntilAsync(
            async () => (int)MetricsText.Parse(await http.GetStringAsync(metrics)).Sum("massif_pair_turn") == 0,
            () => "the second machine keeps the turn");
    }

    [GeneratedRegex(":[0-9]{4,5}\"")]
    private static partial Regex Port();
}
