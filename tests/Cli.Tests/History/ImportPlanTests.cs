using System.Globalization;
using System.IO.Compression;
using System.Text;
using Massif.Admin.Imports;
using Massif.Contracts;
using Massif.Get.Recognition;

namespace Massif.Cli.Tests.History;

/// <summary>What <c>massif import</c> finds in files before it sends them.</summary>
public sealed class ImportPlanTests : IDisposable
{
    private static readonly DateTime Start = new(2024, 12, 30, 0, 0, 0, DateTimeKind.Utc);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-import-").FullName;
    private readonly List<Import> _earlier = [];

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void A_file_is_known_when_it_is_compressed_or_has_grown_and_a_shorter_copy_is_refused()
    {
        Assert.Equal([(0, 20)], Import("auth.log.1", Lines(20)));
        Assert.Empty(Import("auth.log.2.gz", Lines(20).ReplaceLineEndings("\r\n")));
        Assert.Equal([(20, 31)], Import("grown", Lines(31)[..^9]));
        Assert.Equal([(30, 40)], Import("grown-again", Lines(40))); // The line that was written in part comes again, whole.
        Assert.Empty(Import("auth.log.1", Lines(20)));
        var plan = Plan(Write("short", Lines(10)));
        Assert.Empty(plan.Files);
        Assert.Contains("is shorter or differs", Assert.Single(plan.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_whose_first_lines_were_edited_is_refused()
    {
        Import("auth.log", Lines(100));
        var plan = Plan(Write("auth.log", Lines(100).Replace("sshd[1]", "sshd[x]", StringComparison.Ordinal)));
        Assert.Contains("is shorter or differs", Assert.Single(plan.Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, 300)]
    [InlineData(20, 300)]
    [InlineData(20, 900)]
    public void An_edited_copy_is_refused_under_any_name_and_with_any_length(int skipped, int end)
    {
        Import("auth.log", Lines(300));
        var plan = Plan(Write("copy.log", "# from web-1\n" + Lines(end)[Lines(skipped).Length..]));
        Assert.Contains("is shorter or differs", Assert.Single(plan.Errors), StringComparison.Ordinal);
        Assert.Equal([(0, 300)], Import("next.log", Lines(600)[Lines(300).Length..]));
    }

    [Fact]
    public void Logs_that_share_only_a_stack_trace_are_different()
    {
        var trace = string.Concat(Enumerable.Range(0, 100).Select(i => FormattableString.Invariant($"  at Shop.Step{i}(Shop.java:{i})\n")));
        Assert.Single(Import("monday.log", Lines(9) + trace));
        Assert.Single(Import("tuesday.log", Lines(18)[Lines(9).Length..] + trace));
    }

    [Theory]
    [InlineData("2024-02-27", 5, "UTC")]
    [InlineData("2023-12-30", 70, "UTC")]
    [InlineData("2022-06-01", 700, "UTC")]
    [InlineData("2024-02-29", 1, "Asia/Tokyo")]
    public void A_year_without_the_leap_day_of_a_log_is_not_assumed(string first, int days, string zone)
    {
        var start = DateTime.Parse(first, CultureInfo.InvariantCulture);
        var (text, end) = (Lines(days, hours: 24, start), start.AddDays(days));
        Assert.Equal(start.Year, Plan(Write("log", text, end), zone: zone).Files.Single().Pending.Single().Year);
        var error = Assert.Single(Plan(Write("log", text, end.AddYears(2)), zone: zone).Errors);
        Assert.EndsWith(FormattableString.Invariant($"--year {start.Year}"), error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Feb 28 23:00:00", "America/New_York")]
    [InlineData("Mar  1 01:00:00", "Asia/Tokyo")]
    public void A_zone_makes_no_leap_day(string time, string zone) =>
        Assert.Empty(Plan(Write("log", $"{time} web-1 app: text\n"), zone: zone).Errors);

    [Fact]
    public void The_same_lines_of_another_host_are_new()
    {
        var path = Write("app.log", Lines(20));
        _earlier.Add(new(Plan(path, host: "web-1").Files.Single().Pending.Single(), "ann", Start, 20, IsFinished: true));
        Assert.Equal(0, Plan(path, host: "web-1").Files.Single().PendingRecords);
        Assert.Equal(20, Plan(path, host: "web-2").Files.Single().PendingRecords);
    }

    [Fact]
    public void A_grown_file_first_finishes_its_import_and_keeps_its_year()
    {
        Import("auth.log", Lines(20), isFinished: false);
        var pending = Plan(Write("auth.log", Lines(30), written: Start.AddYears(1).AddDays(9))).Files.Single().Pending;
        Assert.Equal([(0, 20, 2024), (20, 30, 2024)], pending.Select(one => (one.From, one.Records, one.Year)));
    }

    [Fact]
    public void A_file_is_imported_again_on_request_under_a_new_ID_which_a_later_run_resumes()
    {
        Import("auth.log", Lines(20));
        var path = Path.Combine(_directory, "auth.log");
        var second = Plan(path, again: true).Files.Single().Pending.Single();
        Assert.NotEqual(_earlier[0].File.Id, second.Id);
        _earlier.Add(new(second, "ann", Start, 0, IsFinished: false));
        Assert.Equal([second], Plan(path).Files.Single().Pending);
        Assert.Throws<Admin.OperationException>(() => Plan(path, again: true));

        _earlier[1] = _earlier[1] with { IsFinished = true, IsCanceled = true };
        Assert.Contains("was canceled", Assert.Single(Plan(path).Errors), StringComparison.Ordinal);
        Assert.Single(Plan(path, again: true).Files.Single().Pending);
    }

    [Fact]
    public void A_day_of_Wazuh_is_imported_from_its_JSON_file_alone()
    {
        string[] skipped = ["alerts.log", "ossec-alerts-01.json.sum", "ossec-alerts-01.log.gz", "ossec-alerts-01.log.sum"];
        foreach (var name in skipped.Concat(["alerts.json", "ossec-alerts-01.json.gz", "ossec-alerts-02.log", "app.log", "app.json"]))
            Write(name, Lines(1));
        var plan = Plan(_directory);
        Assert.Equal(skipped, plan.Skipped.Select(Path.GetFileName).Order(StringComparer.Ordinal));
        Assert.Equal(5, plan.Files.Count);
    }

    [Fact]
    public void A_damaged_file_brings_nothing_and_a_copy_in_the_same_directory_is_sent_once()
    {
        Write("a.log", Lines(20));
        Write("b.log.gz", Lines(20));
        var cut = Write("cut.gz", Lines(5_000, hours: 1));
        File.WriteAllBytes(cut, File.ReadAllBytes(cut)[..^500]);
        var plan = Plan(_directory);
        Assert.Equal([20, 0], plan.Files.Select(file => file.PendingRecords));
        Assert.Contains("cut.gz is truncated", Assert.Single(plan.Errors), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(3, 24, 5, "2024-12-30 2025-01-01")] // New Year.
    [InlineData(3, 24, 300, "2024-12-30 2025-01-01")] // Copied much later.
    [InlineData(2, 24 * 300, 301, "2024-12-30 2025-10-26")] // A gap of over half a year.
    [InlineData(9, -24, 0, "2024-12-22 2024-12-30")] // Newest first.
    [InlineData(7_000, 2, 600, "2024-12-30 2026-08-05")] // Longer than a year.
    public void The_years_of_a_log_follow_from_its_modification_time(int lines, int hours, int writtenAfterDays, string span)
    {
        var file = Plan(Write("log", Lines(lines, hours), Start.AddDays(writtenAfterDays))).Files.Single();
        var (first, last) = file.Survey.Span(file.Pending[0].Year)!.Value;
        Assert.Equal(span, FormattableString.Invariant($"{first:yyyy-MM-dd} {last:yyyy-MM-dd}"));
        var windows = file.Survey.Sample.Calendar.Windows(2024);
        Assert.All(Enumerable.Range(0, lines), record =>
            Assert.InRange((windows.Last(window => window.Record <= record).Until - Start.AddHours(record * hours)).TotalDays, 0, 363));
    }

    [Fact]
    public void The_records_of_an_audit_event_count_as_one()
    {
        const string Stamp = "msg=audit(1735516800.123:77):";
        var text = $"type=SYSCALL {Stamp} arch=c000003e syscall=59 success=yes pid=7\ntype=CWD {Stamp} cwd=\"/\"\ntype=EOE {Stamp}\n";
        Assert.Equal([(0, 1)], Import("audit.log", text));
    }

    private static string Lines(int count, int hours = 2, DateTime? start = null) => string.Concat(
        from i in Enumerable.Range(0, count)
        let time = (start ?? Start).AddHours(i * hours)
        select FormattableString.Invariant($"{time:MMM dd HH:mm:ss} web-1 sshd[{i}]: Invalid user kim from 10.0.0.1\n"));

    private string Write(string name, string text, DateTime? written = null)
    {
        var path = Path.Combine(_directory, name);
        using (var file = File.Create(path))
        using (Stream to = name.EndsWith(".gz", StringComparison.Ordinal) ? new GZipStream(file, CompressionLevel.Fastest) : file)
            to.Write(Encoding.UTF8.GetBytes(text));
        File.SetLastWriteTimeUtc(path, written ?? Start.AddDays(250));
        return path;
    }

    private ImportPlan Plan(string path, bool again = false, string? host = null, string zone = "UTC")
    {
        var options = new ImportOptions(new(TimeZoneInfo.FindSystemTimeZoneById(zone)), "edge1") { Again = again, Host = host };
        var plan = new ImportPlan(_earlier, options, EventTranslator.Standard);
        plan.Add([path], _ => { }, default);
        return plan;
    }

    private List<(long From, long Records)> Import(string name, string text, bool isFinished = true)
    {
        var pending = Plan(Write(name, text)).Files.Single().Pending;
        _earlier.AddRange(pending.Select(file => new Import(file, "ann", Start, 0, isFinished)));
        return [.. pending.Select(file => (file.From, file.Records))];
    }
}
