using Massif.Get.Audit;
using static Massif.Mis.Edge.Tests.Audit.AuditLog;

namespace Massif.Mis.Edge.Tests.Audit;

/// <summary>Records that are missing, interleaved, repeated or huge.</summary>
public sealed class AuditJoinerTests
{
    private const string Line = "process.command_line";

    private readonly AuditLog _log = new();

    [Fact]
    public void An_event_is_released_at_its_last_record_and_the_end_marker_is_dropped()
    {
        foreach (var record in Command("a")) _log.Take(record);
        Assert.Equal("cat a", Assert.Single(_log.Events)[Line]);
        Assert.Equal(JoinResult.Taken, _log.Take(Record("EOE", "")));
        Assert.Null(_log.Joiner.NextRelease);
    }

    [Fact]
    public void Interleaved_and_repeated_records_give_each_event_once()
    {
        var events = Read(Command("a", 7).Zip(Command("b", 8)).SelectMany(pair => new[] { pair.First, pair.Second, pair.First }));
        Assert.Equal(["cat a", "cat b"], events.Select(one => one[Line]));
        Assert.Equal(string.Join('\n', Command("a", 7)), events[0]["message"]);
    }

    [Fact]
    public void Late_records_cannot_store_a_large_event_again_and_again()
    {
        var large = new string('x', 5_000);
        _log.Take(Call("syscall=87 items=99"));
        _log.Take(Record("PATH", $"item=0 name=\"/{large}\" nametype=DELETE"));
        for (var item = 1; item < 20; item++)
        {
            _log.Pass(2 * Second);
            _log.Take(Record("PATH", $"item={item} name=\"/a\" nametype=PARENT"));
        }

        Assert.Equal(3, _log.Events.Count(one => one["message"].Contains(large, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_sender_that_waits_after_each_record_causes_one_command(int records)
    {
        foreach (var record in Command("a")[..records])
        {
            _log.Take(record);
            _log.Joiner.ReleaseParts(0, _log.Joiner.Taken);
            Assert.False(_log.Joiner.Holds(0, _log.Joiner.Taken));
            _log.Pass(0);
        }

        _log.Pass(2 * Second);
        Assert.Equal(
            ["auditd.part||/usr/bin/cat|", "auditd.part|||cat a", "auditd|command|/usr/bin/cat|cat a"],
            _log.Events.Select(one => one.Of("event.dataset", "event.action", "process.executable", Line)));
        Assert.Equal(JoinResult.Passed, new AuditLog().Take(_log.Events[0]["event.original"])); // As when an agent sends it.
    }

    [Fact]
    public void The_lines_that_ausearch_puts_between_events_are_dropped_only_there()
    {
        var events = Read(["----", "time->Tue Dec  1 10:00:00 2026", .. Command("a"), "----", .. Command("b", 8), "time->now"]);
        Assert.Equal(["----", "cat a", "cat b", "time->now"], events.Select(one => one[Line] is "" ? one["message"] : one[Line]));
    }

    [Fact]
    public void Without_the_working_directory_a_name_is_resolved_by_its_parent_and_marked()
    {
        var only = Assert.Single(Read(
            Call("syscall=87 items=2"), Record("PATH", "item=0 name=\"/etc\" nametype=PARENT"),
            Record("PATH", "item=1 name=\"a\" nametype=DELETE")));
        Assert.Equal(("/etc/a", true), (only["file.path"], only.IsIncomplete));
    }

    [Theory]
    [InlineData("01/08/2027", "2027-01-08")]
    [InlineData("08/01/2027", "2027-01-08")]
    [InlineData("08/01/2026", "2026-08-01")]
    public void A_date_of_ausearch_is_not_read_as_one_in_the_future(string written, string date) => Assert.StartsWith(
        date, Read($"type=SYSCALL msg=audit({written} 10:00:00.250:7) : syscall=execve")[0]["@timestamp"], StringComparison.Ordinal);

    [Fact]
    public void A_title_that_overtakes_a_path_does_not_end_the_event()
    {
        var only = Assert.Single(Read(
            Call("syscall=87 items=1"), Record("PROCTITLE", "proctitle=\"rm\""), Record("PATH", "item=0 name=\"/a\" nametype=DELETE")));
        Assert.Equal(("/a", false), (only["file.path"], only.IsIncomplete));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void An_event_without_a_record_is_stored_as_incomplete_after_two_seconds(int missing)
    {
        foreach (var record in Command("a")[..2].Where((_, number) => number != missing)) _log.Take(record);
        _log.Pass((2 * Second) - 1);
        Assert.Empty(_log.Events);
        _log.Pass(1);
        Assert.True(Assert.Single(_log.Events).IsIncomplete);
    }

    [Theory]
    [InlineData("argc=3 a0=\"a\" a1=\"b\"")]
    [InlineData("argc=2 a0=\"a\" a1_len=8 a1[0]=6162")]
    public void Missing_arguments_mark_the_event(string arguments) =>
        Assert.True(Read(Call(), Record("EXECVE", arguments))[0].IsIncomplete);

    [Fact]
    public void The_rest_of_a_released_event_gives_the_whole_event()
    {
        _log.Take(Command("a")[0]);
        _log.Pass(5 * Second);
        foreach (var record in Command("a")[1..]) _log.Take(record);
        Assert.Equal([("", true), ("cat a", false)], _log.Events.Select(one => (one[Line], one.IsIncomplete)));
        Assert.Equal("/usr/bin/cat", _log.Events[1]["process.executable"]);
    }

    [Theory]
    [InlineData("Dec  1 10:00:00 web-1 audispd: ", "Dec  1 10:00:00 web-2 audispd: ", 0)]
    [InlineData("Dec  1 10:00:00 web-1 audispd: ", "Dec  1 10:00:00 web-1 mallory: ", 0)]
    [InlineData("node=web-1 ", "node=web-2 ", 0)]
    [InlineData("", "", 1)]
    public void Records_of_other_hosts_programs_and_inputs_are_not_joined(string first, string second, int input)
    {
        _log.Take(first + Command("a")[0]);
        _log.Take(second + Command("a")[1], input: input);
        _log.Pass(2 * Second);
        Assert.Equal(["/usr/bin/cat|", "|cat a"], _log.Events.Select(one => one.Of("process.executable", Line)));
    }

    [Fact]
    public void A_serial_number_that_returns_after_a_reboot_is_another_event() =>
        Assert.Equal(2, Read(Call(), Record("EXECVE", "argc=1 a0=\"nc\"", second: 3_600)).Count);

    [Fact]
    public void A_megabyte_of_arguments_is_kept_in_several_events_that_name_the_process()
    {
        var parts = Enumerable.Range(0, 140).Select(part => Record("EXECVE", $" a1[{part}]={new string('6', 7_400)}")).ToList();
        var events = Read([Call(), Record("EXECVE", "argc=3 a0=\"sh\""), .. parts, Record("EXECVE", " a2=\"last\"")]);
        Assert.InRange(events.Count, 8, 10);
        Assert.All(events, one => Assert.Equal(("/usr/bin/cat", true), (one["process.executable"], one.IsIncomplete)));
        var lines = events.SelectMany(one => one["message"].Split('\n'));
        Assert.Equal(parts, lines.Where(line => line.Contains('[', StringComparison.Ordinal)));
    }

    [Fact]
    public void A_record_that_was_cut_leaves_room_for_the_others()
    {
        _log.Take(Call());
        _log.Take(Record("EXECVE", $"argc=1 a0={new string('6', 131_000)}"), isCut: true);
        _log.Take(Record("CWD", "cwd=\"/srv\""));
        _log.Pass(2 * Second);
        var only = Assert.Single(_log.Events);
        Assert.Equal(("/srv", true), (only["labels.directory"], only.IsIncomplete));
        Assert.StartsWith("ffff", only[Line], StringComparison.Ordinal);
    }

    [Fact]
    public void A_flood_of_unfinished_events_releases_the_oldest_and_loses_none()
    {
        const int Count = 600;
        for (var serial = 0; serial < Count; serial++) _log.Take(Record("CWD", $"cwd=\"{new string('x', 60_000)}\"", serial));
        Assert.InRange(Count - _log.Events.Count, 1, AuditJoiner.MemoryBytes / 2 / 60_000);
        _log.Pass(2 * Second);
        Assert.Equal(Enumerable.Range(0, Count).Select(serial => $"{serial}"), _log.Events.Select(one => one["labels.audit_id"]));
    }
}
