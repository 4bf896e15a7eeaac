using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Sources;

namespace Massif.Get.Tests.Sources;

/// <summary>Sources with many rhythms, in virtual time. A step is a second.</summary>
public sealed class SourceListTests
{
    private const long Second = 1_000_000_000;
    private const int Hour = 3600;
    private const int Day = 24 * Hour;

    private readonly SourceList _list = new([("tcp", true), ("replay", false)], limit: 100);
    private readonly List<(int At, SourceChange Change)> _changes = [];
    private int _now;

    [Theory]
    [InlineData(1, 1)]
    [InlineData(60, 2)]
    [InlineData(600, 3)]
    [InlineData(3 * Hour, 4)]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_source_that_keeps_its_rhythm_is_never_silent(int pause, int seed)
    {
        var random = new Random(seed);
        var next = 0;
        Run(20 * Day, second =>
        {
            if (second % 5 == 0) Line("steady");
            if (second < next) return;
            Line("other");
            next = second + random.Next(pause / 2, pause + 1);
        });
        Assert.Empty(_changes);
    }

    [Theory]
    [InlineData(1, 300)]
    [InlineData(100, 300)]
    [InlineData(1000, 3000)]
    [InlineData(3 * Hour, 9 * Hour)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Its_end_is_reported_once_after_three_times_its_longest_pause_and_its_return_too(int pause, int limit)
    {
        var (end, back) = (5 * Day, 7 * Day);
        Run(8 * Day, second =>
        {
            Line("steady");
            if (second % pause == 0 && second is <= 5 * Day or >= 7 * Day) Line("other");
        });
        Assert.Equal(["other", "other"], _changes.Select(one => NameOf(one.Change)));
        var (silent, again) = (_changes[0], _changes[1]);
        Assert.Equal((false, true), (silent.Change.IsBack, again.Change.IsBack));
        Assert.InRange(silent.At, end - pause + limit, end + limit + 20);
        Assert.InRange(silent.Change.Silence / Second, limit, limit + pause + 20);
        Assert.InRange(silent.Change.Pause / Second, pause, pause + 2);
        Assert.InRange(again.At, back, back + pause + 20);
        Assert.InRange(again.Change.Silence / Second, back - end, back - end + (2 * pause));
    }

    [Fact]
    public void A_night_without_lines_is_reported_at_first_and_then_belongs_to_the_rhythm()
    {
        Run(14 * Day, second =>
        {
            Line("steady");
            if (second % Day < 16 * Hour) Line("other");
        });
        Assert.Equal([false, true, false, true], _changes.Select(one => one.Change.IsBack));
        Assert.All(_changes, one => Assert.True(one.At < 2 * Day + 10));
    }

    [Fact]
    public void A_silent_input_is_one_report_and_no_silence_of_its_sources()
    {
        var random = new Random(5);
        Run(3 * Day, second =>
        {
            if (second is > 2 * Day and < (2 * Day) + (5 * Hour)) return;
            // After the pause the sources speak one after another.
            Line($"host{random.Next(20)}");
        });
        Assert.Equal([(false, 20), (true, 20)], _changes.Select(one => (one.Change.IsBack, one.Change.Others)));
        Assert.All(_changes, one => Assert.Null(one.Change.Source));
    }

    [Fact]
    public void The_only_source_of_an_input_is_named_when_the_input_is_silent()
    {
        Run(Day, second =>
        {
            if (second < 2 * Hour) Line("alone");
        });
        Assert.Equal("alone", NameOf(Assert.Single(_changes).Change));
        Assert.True(Assert.Single(_list.All).IsSilent);
    }

    [Fact]
    public void The_end_of_old_logs_is_no_silence()
    {
        Run(Day, second =>
        {
            if (second < 2 * Hour) Line("old", input: 1);
        });
        Assert.Empty(_changes);
    }

    [Fact]
    public void All_programs_of_a_host_are_one_report()
    {
        Run(4 * Hour, second =>
        {
            Line("steady");
            for (var i = 0; i < 30 && second < 2 * Hour; i++) Line("web", $"program{i}");
        });
        Assert.Equal(29, Assert.Single(_changes).Change.Others);
    }

    [Fact]
    public void Many_hosts_at_once_are_ten_reports()
    {
        Run(4 * Hour, second =>
        {
            Line("steady");
            for (var i = 0; i < 50 && second < 2 * Hour; i++) Line($"host{i}");
        });
        Assert.Equal(SourceList.ReportsMax, _changes.Count);
        Assert.Equal(50, _changes.Sum(one => one.Change.Others + 1));
    }

    [Fact]
    public void A_source_that_falls_silent_while_the_edge_restarts_is_reported_by_the_next_run()
    {
        Run(2 * Hour, _ =>
        {
            Line("steady");
            Line("other");
        });
        var saved = _list.Save(_now * Second);
        var next = new SourceList([("added", true), ("tcp", true)]);
        const int Off = 5 * Hour;
        next.Restore(saved, 0); // The clock of the next boot begins anew.
        var reports = new List<SourceChange>();
        for (var second = 1; second < Hour; second++)
        {
            next.Add(Key("steady", "", 1), null, second * Second, (_now + Off + second) * Second);
            if (second % 10 == 0) reports.AddRange(next.Check(second * Second, (_now + Off + second) * Second));
            if (second == 290) Assert.Empty(reports); // The five hours were no silence.
        }

        var report = Assert.Single(reports);
        Assert.Equal("other", NameOf(report));
        Assert.InRange(report.Silence / Second, Off + 300, Off + 320);
    }

    [Fact]
    public void Time_in_which_the_edge_takes_nothing_is_no_silence()
    {
        Run(2 * Hour, _ => Line("alone"));
        _now += Hour;
        _list.Skip(Hour * Second);
        Run(290, _ => { });
        Assert.Empty(_changes);
        Run(30, _ => { });
        Assert.Single(_changes);
    }

    [Fact]
    public void Invented_names_neither_fill_the_memory_nor_remove_a_source_with_a_rhythm()
    {
        var number = 0;
        Run(3 * Hour, second =>
        {
            Line("steady");
            if (second < 2 * Hour) Line("other");
            else for (var i = 0; i < 50; i++) Line($"invented{number++}");
            Assert.InRange(_list.Count, 0, 100);
        });
        Assert.Equal(number + 2 - 100, _list.Replaced);
        Assert.Equal("other", NameOf(Assert.Single(_changes).Change));
    }

    [Fact]
    public void Invented_names_that_keep_speaking_do_not_remove_a_source_of_another_address()
    {
        Run(20 * Hour, second =>
        {
            if (second % 600 == 0 && second < 18 * Hour) Line("real");
            // A new name every 10 minutes has the time to get a rhythm.
            for (var i = 0; i <= second / 600 && second % 10 == 0; i++) Line($"invented{i}", address: 66);
        });
        Assert.NotEqual(0, _list.Replaced);
        Assert.Equal("real", NameOf(Assert.Single(_changes).Change));
    }

    [Fact]
    public void A_new_source_gets_its_rhythm_while_another_address_invents_names()
    {
        var number = 0;
        Run(3 * Hour, second =>
        {
            if (second % 60 == 0 && second < 2 * Hour) Line("real");
            for (var i = 0; i < 5; i++) Line($"invented{number++}", address: 66);
        });
        Assert.Equal("real", NameOf(Assert.Single(_changes).Change));
    }

    [Fact]
    public void Invented_addresses_do_not_remove_the_sources_of_a_relay_that_have_a_rhythm()
    {
        var address = 1u;
        Run(3 * Hour, second =>
        {
            for (var i = 0; i < 50 && second < 2 * Hour; i++) Line($"host{i}", address: 1);
            if (second >= 2 * Hour) Line("invented", address: ++address);
        });
        Assert.Equal(50, _changes.Sum(one => one.Change.Others + 1));
    }

    [Fact]
    public void A_source_is_forgotten_a_week_after_its_last_line()
    {
        Run(10 * Day, second =>
        {
            if (second % 60 == 0) Line("steady");
            if (second is 5 or 6) Line("once");
            if (second == 7 * Day) Assert.Equal(2, _list.Count);
        });
        Assert.Equal("steady", HostOf(Assert.Single(_list.All)));
    }

    [Fact]
    public void What_differs_in_one_part_of_the_name_is_another_source()
    {
        var address = IpAddress.FromIPv4(1);
        SourceName[] names =
        [
            new(new(0, default, "a"u8, "b"u8, "c"u8)),
            new(new(1, default, "a"u8, "b"u8, "c"u8)),
            new(new(0, address, "a"u8, "b"u8, "c"u8)),
            new(new(0, default, "x"u8, "b"u8, "c"u8)),
            new(new(0, default, "a"u8, "x"u8, "c"u8)),
            new(new(0, default, "a"u8, "b"u8, "x"u8)),
            new(new(0, default, "a"u8, "bc"u8, ""u8)),
        ];
        for (var i = 0; i < 3; i++)
            foreach (var name in names) _list.Add(name.Key, null, 0, 0);
        Assert.Equal(names.Length, _list.Count);
        Assert.All(_list.All, source => Assert.Equal(3, source.Events));
    }

    [Fact]
    public void The_type_is_that_of_most_recent_lines_and_follows_a_change()
    {
        var (sshd, same, nginx) = (Datasets.Sshd, EventWord.Of("sshd"), EventWord.Of("nginx"));
        Source source = null!;
        for (var i = 0; i < 1000; i++) source = _list.Add(Key("h"), i % 4 == 0 ? null : i % 2 == 0 ? same : sshd, i, i);
        Assert.Equal("sshd", source.Dataset.Text);
        Assert.InRange(source.ConfidencePercent, 70, 80);
        for (var i = 0; i < 2 * RecentLines.LinesMax; i++) _list.Add(Key("h"), nginx, i, i);
        Assert.Equal("nginx", source.Dataset.Text);
        for (var i = 0; i < 10 * RecentLines.LinesMax; i++) _list.Add(Key("h"), null, i, i);
        Assert.Equal(("generic", 0), (source.Dataset.Text, source.ConfidencePercent));
    }

    [Fact]
    public void The_rate_is_that_of_the_last_seconds()
    {
        Run(60, _ =>
        {
            for (var i = 0; i < 5; i++) Line("h");
        });
        var source = Assert.Single(_list.All);
        Assert.InRange(source.RateAt(_now * Second), 4.4, 5.6);
        Assert.InRange(source.RateAt((_now + 1000) * Second), 0, 0.1);
    }

    private static SourceKey Key(string host, string application = "", int input = 0, uint address = 7) =>
        new(input, IpAddress.FromIPv4(address), default, Encoding.UTF8.GetBytes(host), Encoding.UTF8.GetBytes(application));

    private static string HostOf(Source? source) => source is null ? "" : Encoding.UTF8.GetString(source.Name.Key.Host);

    private static string NameOf(SourceChange change) => HostOf(change.Source);

    private void Run(int seconds, Action<int> step)
    {
        for (var end = _now + seconds; _now < end; _now++)
        {
            step(_now);
            if (_now % 10 != 0) continue;
            foreach (var change in _list.Check(_now * Second, _now * Second)) _changes.Add((_now, change));
        }
    }

    private void Line(string host, string application = "", int input = 0, uint address = 7) =>
        _list.Add(Key(host, application, input, address), null, _now * Second, _now * Second);
}
