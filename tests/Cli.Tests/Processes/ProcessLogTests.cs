using System.IO.Compression;
using System.Text;

namespace Massif.Cli.Tests;

public sealed class ProcessLogTests : IDisposable
{
    private const string Header = "case,activity,time,user\n";
    private const string Rule = """
        rules:
          - id: p
            version: 1
            title: P
            where: event.dataset == sshd
            process:
              case: [source.ip]
              net: {start: s, end: e, transitions: [{activity: ask, from: s, to: m}, {activity: Prüfen, from: m, to: e}]}
              goals: [{name: eyes, activity: ask, different_person: Prüfen}]
        """;

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task The_worked_example_prints_what_the_manual_shows()
    {
        var shop = Path.Combine(Checkout.Root, "samples", "shop");
        var result = await InProcess.RunAsync("rules", "backtest", "--rules", $"{shop}/payment.yaml", "--input", $"{shop}/payments.csv");
        var manual = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "detect", "process-files.md"));
        Assert.Contains($"```text\n{result.Output}```", manual, StringComparison.Ordinal);
        result = await InProcess.RunAsync("rules", "backtest", "account-lifecycle", "--input", $"{shop}/account.log");
        Assert.Matches(@"no unlocking with admin rights \(sudo\) +1 +2 +1 +1 +app-1 vendor", result.Output);
    }

    [Fact]
    public async Task A_choice_between_columns_is_reported()
    {
        var log = _directory.Write("log.csv", "case,task,action,time,user\n1,ask,x,2026-01-02,a");
        var (code, _, error) = await BacktestAsync(log, "--strict");
        Assert.Equal((1, "Warning: chose 'task' as the activity column, and not 'action'.\n"), (code, error));
        Assert.Equal(0, (await BacktestAsync(log, "--strict", "--activity-column", "task")).Code);
    }

    [Theory]
    [InlineData("utf-8", Header + "1,Prüfen,2026-03-13T10:00+01:00,ann\n\n1,ASK,2026-01-02,ann\n2,ask,2026-02-01,bob")]
    [InlineData("latin1", "sep=;\r\nExport\r\nCase ID;Activity;Date;Time;User\r\n1;ask;1.3.2026;8:00;a\r\n1;Prüfen;13.03.2026;9:00;a\r\n",
        "--encoding", "windows-1252")]
    [InlineData("utf-16", "case\ttask\ttime\tuser\n1\task\t3/12/26 9:00 PM\ta\n1\tPrüfen\t3/13/26 9:00 AM\ta")]
    [InlineData("utf-8", Header + "1,ask,12/03/2026,a\n1,Prüfen,13/03/2026 10:00,a", "--timezone", "+01:00")]
    [InlineData("utf-8", "nr,activity,time,user\n1,ask,46000,a\n1,Prüfen,1773392400,a", "--case-column", "nr")]
    [InlineData("utf-8", Header + "1,ask,20260313 08,a\n1,Prüfen,20260313 09,a", "--time-format", "yyyyMMdd HH")]
    public async Task CSV_dialects_give_the_same_finding(string encoding, string csv, params string[] options)
    {
        await File.WriteAllTextAsync(_directory["log.csv"], csv, Encoding.GetEncoding(encoding));
        var (_, output, _) = await BacktestAsync(_directory["log.csv"], ["--json", .. options]);
        Assert.Matches("^.*\"kind\":\"violated\".*\"raised\":\"2026-03-13T09:00:00.*\n$", output);
    }

    [Theory]
    [InlineData("log.csv", "nr;activity;time\n", "has no case column; use --case-column with one of: nr, activity, time")]
    [InlineData("log.csv", Header + "1,ask,01/02/2026,a", "line 2: '01/02/2026' can have the day or the month first")]
    [InlineData("log.csv", Header + "\n1,ask,10:00,a", "line 3: '10:00' is not")]
    [InlineData("log.csv", Header + "1,ask,2026-01-02,\"a\n1,ask,2026-01-02,b", "line 2: a quote is not closed")]
    [InlineData("log.csv", Header + ",ask,2026-01-02,a", "the column 'case' is empty")]
    [InlineData("log.csv", Header + "1,other,2026-01-02,a", "no process has an activity of the log ('other')")]
    [InlineData("log.xes", "<log><trace><event/></trace></log>", "the event has no concept:name")]
    [InlineData("log.xes", "<log><trace>", "invalid XML")]
    public async Task An_invalid_log_is_rejected(string name, string text, string expected)
    {
        var (code, output, error) = await BacktestAsync(_directory.Write(name, text));
        Assert.Equal((1, ""), (code, output));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_log_that_is_not_UTF8_is_rejected_with_the_remedy()
    {
        await File.WriteAllTextAsync(_directory["log.csv"], Header + "1,Prüfen,2026-01-02,a", Encoding.Latin1);
        var (code, _, error) = await BacktestAsync(_directory["log.csv"]);
        Assert.Equal(1, code);
        Assert.Contains("is not UTF-8; save it as UTF-8, or pass --encoding", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Compressed_XES_is_counted_by_trace()
    {
        var xes = $"<log><trace>{Event("ask", "start")}{Event("ask")}{Event("wait")}{Event("Prüfen")}</trace>"
            + $"<trace>{Event("Prüfen")}<string key='concept:name' value='bad'/></trace><trace>{Event("ask")}</trace></log>";
        await using (var gzip = new GZipStream(File.Create(_directory["log.xes.gz"]), CompressionMode.Compress))
            await gzip.WriteAsync(Encoding.UTF8.GetBytes(xes));
        var (_, output, error) = await BacktestAsync(_directory["log.xes.gz"]);
        Assert.Contains("p: 3 cases, 1 fitting, 1 deviating, 1 unfinished.\nDeviating: bad\n", output, StringComparison.Ordinal);
        Assert.Matches("(?s)not complete: 1.*without timestamps.*'wait'.*no event has a person", error);

        static string Event(string name, string lifecycle = "COMPLETE") => $"<event><string key='concept:name' value='{name}'>"
            + $"<string key='concept:name' value='nested'/></string><string key='lifecycle:transition' value='{lifecycle}'/></event>";
    }

    private Task<(int Code, string Output, string Error)> BacktestAsync(string log, params string[] options) =>
        InProcess.RunAsync(["rules", "backtest", "--rules", _directory.Write("rules.yaml", Rule), "--input", log, .. options]);
}
