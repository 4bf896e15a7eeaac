using System.Text.Json;
using Massif.Benchmarks;
using Massif.Cli;
using Massif.Cli.Bench;

namespace Massif.Integration.Tests.Cli;

[Trait(Tier.Name, Tier.Deep)]
[Collection(Collections.Heavy)]
public sealed class BenchCommandTests
{
    [Fact]
    public async Task Json_is_one_array_of_rows_with_the_machine_first()
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        Assert.Equal(ExitCodes.Ok, await BenchProgram.RunAsync(["--only", "parse", "--seconds", "1", "--json"], output, error));
        using var document = JsonDocument.Parse(output.ToString());
        var rows = document.RootElement.EnumerateArray().ToList();
        Assert.Equal(
            ["machine: memory copy", "machine: SHA-256", "machine: loopback TCP", "machine: TLS 1.3", "parse"],
            rows.Select(row => row.GetProperty("name").GetString()));
        Assert.Equal(JsonValueKind.Null, rows[0].GetProperty("limit").ValueKind);
        Assert.Equal("events/s", rows[4].GetProperty("unit").GetString());
        foreach (var number in (string[])["value", "cpu_us_per_event", "limit", "ratio"])
            Assert.True(rows[4].GetProperty(number).GetDouble() > 0, number);
        Assert.Contains("parse", error.ToString(), StringComparison.Ordinal); // Progress is not mixed with the result.
    }

    [Fact]
    public async Task Markdown_is_one_table_for_all_benchmarks()
    {
        var output = new StringWriter();
        Assert.Equal(ExitCodes.Ok, await BenchProgram.RunAsync(["parse", "--seconds", "1", "--markdown"], output, new StringWriter()));
        var lines = output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(["| Row | Result | CPU µs per event |", "|---|--:|--:|"], lines[..2]);
        Assert.Equal(7, lines.Length);
        Assert.Matches(@"^\| parse \| [0-9,]+ events/s \| [0-9.]+ \|$", lines[^1]);
    }

    [Fact]
    public void A_row_of_nodes_names_their_memory_and_its_ratio_to_the_limit()
    {
        var memory = new Dictionary<string, double> { ["core1"] = 200.5 };
        var row = BenchRow.OfEvents("broadcast-4", 250_000, 4.5, 1_000_000, "TLS to 4 replicas", memory);
        using var document = JsonDocument.Parse(BenchRow.ToJson([row]));
        var only = Assert.Single(document.RootElement.EnumerateArray());
        Assert.Equal(0.25, only.GetProperty("ratio").GetDouble());
        Assert.Equal(200.5, only.GetProperty("memory_mib").GetProperty("core1").GetDouble());
        Assert.Empty(only.GetProperty("cpu_us_per_event_by_node").EnumerateObject());
        foreach (var unknown in (string[])["wire_bytes_per_event", "disk_bytes_per_event"])
            Assert.Equal(JsonValueKind.Null, only.GetProperty(unknown).ValueKind);
    }

    [Fact]
    public async Task Paths_measures_the_uplink_of_each_setting_and_the_cost_of_encryption()
    {
        var values = await MeasureAsync("paths");

        // Repetitions on a busy machine add bytes, so only the lower bounds are certain. A slow core may also miss some batches.
        (string Setting, double Payloads)[] expected =
            [("copies", 6), ("adaptive", 1), ("one", 4), ("coded, 2 relays", 3), ("coded, 3 relays", 1.5)];
        Assert.All(expected, one => Assert.InRange(values[$"paths: uplink, {one.Setting}"], 0.75 * one.Payloads, 30));
        Assert.Contains("paths: sustained, adaptive compared with copies", values);
        Assert.InRange(values.Single(row => row.Key.StartsWith("paths: encryption", StringComparison.Ordinal)).Value, 0.01, 50);
    }

    [Theory]
    [InlineData("coder", 6, "coder: decode, t = 3")]
    [InlineData("patterns", 16, "patterns: usual expressions")]
    [InlineData("relay-faults", 4, "relay-faults: the relay in use lying, longest gap")]
    [InlineData("urgent", 6, "urgent: full bulk load compared with idle, p99")]
    [InlineData("forwarding", 5, "forwarding: 7 cores, sent by the busiest core")]
    [InlineData("backfill", 1, "backfill")]
    [InlineData("restore", 3, "restore")]
    [InlineData("ledger", 3, "ledger: request to verified proof, slowest")]
    [InlineData("slices", 7, "slices: 7 cores compared with 4")]
    [InlineData("processors", 10, "processors: core, prediction for 32 processors")]
    public async Task A_benchmark_reports_all_its_rows(string name, int rows, string row)
    {
        var values = await MeasureAsync(name);
        Assert.Equal(rows, values.Count);
        Assert.Contains(row, values);
        Assert.All(values, one => Assert.True(one.Value > 0, one.Key));
    }

    [Fact]
    public async Task Race_measures_both_loads_with_one_copy_and_with_four()
    {
        var values = await MeasureAsync("race");
        string[] heats = ["mixed, 1 copy", "mixed, 4 copies", "JSON, 1 copy", "JSON, 4 copies"];
        Assert.All(heats, heat => Assert.Contains($"race: {heat}: all searches", values));
        Assert.All(values, one => Assert.True(one.Value > 0, one.Key));
    }

    [Fact]
    public async Task Everyday_reports_the_costs_of_each_role_and_the_time_to_the_tail()
    {
        const string Spread = "everyday: 300 lines/s over 20 agents and 5 edges";
        var values = await MeasureAsync("everyday");
        Assert.Equal((4 * 9) + 11, values.Count);
        Assert.True(values["everyday: 3000 lines/s: core, disk writes"] > values["everyday: 0 lines/s: core, disk writes"]);
        Assert.True(values[$"{Spread}: agent, CPU"] > 0 && values[$"{Spread}: line to tail, median"] > 0);
    }

    [Fact]
    public async Task Aged_builds_a_domain_that_the_cores_accept_and_compares_it_with_an_empty_one()
    {
        var values = await MeasureAsync("aged");
        Assert.Equal(25, values.Count);
        Assert.InRange(values["aged: journal"], 20, 25);
        Assert.InRange(values["aged: ledger"], 19_531, 25_000);
        Assert.Contains("aged: pause at a renewal, aged compared with empty", values);
    }

    [Fact]
    public async Task History_searches_cold_events_and_extrapolates_a_year()
    {
        var values = await MeasureAsync("history");
        Assert.InRange(values["history: 1 million, a rare address as a field, fetched"], 0.001, 50);
        Assert.InRange(values["history: 1 million, a rare ID of 8 digits, requests"], 1, 50);
        Assert.Contains("history: 1 million, a rare word, CPU time against a tenth", values);
        var bytesPerEvent = values["history: 1 million, bucket"];
        Assert.Equal(bytesPerEvent * 0.15768, values["history: a year at 5,000 events/s (extrapolated), bucket"], tolerance: 0.02);
    }

    [ToolFact("mosquitto")]
    public async Task Broker_measures_both_classes_and_the_installed_peers()
    {
        var values = await MeasureAsync("broker");
        Assert.Equal(8, values.Keys.Count(name => name.StartsWith("broker: ", StringComparison.Ordinal)));
        Assert.Contains("broker: crash latency, p99", values);
        Assert.Contains("peer mosquitto: 50 topics", values);
        Assert.All(values, one => Assert.True(one.Value > 0, one.Key));
    }

    [ToolFact("rsyslogd")]
    public async Task Sustained_measures_the_default_domain_and_compares_it_with_rsyslog()
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        string[] command = ["--only", "sustained", "--peer", "rsyslog", "--seconds", "1", "--json"];
        Assert.True(await BenchProgram.RunAsync(command, output, error) == ExitCodes.Ok, error.ToString());
        var rows = JsonElement.Parse(output.ToString()).EnumerateArray().ToDictionary(row => row.GetProperty("name").GetString()!);
        Assert.All(rows.Keys, name => Assert.True(Value(name) > 0, name));
        Assert.Equal(
            ["core1", "core2", "core3", "core4", "edge1", "relay1", "relay2"],
            rows["sustained"].GetProperty("cpu_us_per_event_by_node").EnumerateObject().Select(node => node.Name).Order());
        Assert.Equal(
            Value("sustained") / Value("peer rsyslog: varied lines to file"),
            rows["sustained: compared with rsyslog"].GetProperty("ratio").GetDouble(),
            tolerance: 0.001);
        Assert.InRange(Value("sustained: archive size"), 10, 300);
        Assert.Contains("sustained at half load: line to voted alarm, p99", rows);
        Assert.Contains("sustained without load: line to voted alarm, 3 edges", rows);

        double Value(string name) => rows[name].GetProperty("value").GetDouble();
    }

    [ToolFact("rsyslogd")]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_peer_is_measured_with_the_same_lines_and_says_what_it_spent()
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        string[] command = ["--only", "parse", "--peer", "rsyslog", "--seconds", "1", "--json"];
        Assert.Equal(ExitCodes.Ok, await BenchProgram.RunAsync(command, output, error));
        using var document = JsonDocument.Parse(output.ToString());
        var row = document.RootElement.EnumerateArray().Last();
        Assert.Equal("peer rsyslog: TCP to file", row.GetProperty("name").GetString());
        Assert.True(row.GetProperty("value").GetDouble() > 0);
        var byNode = row.GetProperty("cpu_us_per_event_by_node");
        Assert.Equal(row.GetProperty("cpu_us_per_event").GetDouble(), byNode.GetProperty("rsyslog").GetDouble());
        Assert.True(row.GetProperty("memory_mib").GetProperty("rsyslog").GetDouble() > 0);
    }

    [ToolFact("rsyslogd")]
    [Trait(Tier.Name, Tier.System)]
    public async Task An_input_is_measured_with_the_peer_right_after_it()
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        string[] command = ["--only", "ingest", "--peer", "rsyslog", "--seconds", "1", "--json"];
        Assert.True(await BenchProgram.RunAsync(command, output, error) == ExitCodes.Ok, error.ToString());
        using var document = JsonDocument.Parse(output.ToString());
        var rows = document.RootElement.EnumerateArray().TakeLast(2).ToList();
        Assert.Equal(["ingest", "peer rsyslog: TCP to file"], rows.Select(row => row.GetProperty("name").GetString()));
        Assert.All(rows, row => Assert.True(row.GetProperty("value").GetDouble() > 0));
    }

    private static async Task<Dictionary<string, double>> MeasureAsync(string name)
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        string[] command = ["--only", name, "--seconds", "1", "--json"];
        Assert.True(await BenchProgram.RunAsync(command, output, error) == ExitCodes.Ok, error.ToString());
        return JsonElement.Parse(output.ToString()).EnumerateArray()
            .Select(row => (Name: row.GetProperty("name").GetString()!, Value: row.GetProperty("value").GetDouble()))
            .Where(row => new[] { name, "peer ", "backup" }.Any(start => row.Name.StartsWith(start, StringComparison.Ordinal)))
            .ToDictionary();
    }
}
