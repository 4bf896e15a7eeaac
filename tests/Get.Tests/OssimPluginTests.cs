using System.Text;
using Massif.Events;
using Massif.Get.Ossim;
using Massif.Get.Parsers;
using Massif.Get.Recognition;

namespace Massif.Get.Tests;

/// <summary>Plug-ins of OSSIM's agent, as far as their files and the lines that they read are concerned.</summary>
public sealed class OssimPluginTests
{
    private const string Doors = """
        ; a comment
        [DEFAULT]
        plugin_id=9001
        dst_ip=\_CFG(plugin-defaults,sensor)

        [config]
        type=detector
        enable=yes
        source=log
        location=/var/log/doors.log

        [translation]
        open=1
        REFUSED=2
        _DEFAULT_=99

        [02 - anything else]
        event_type=event
        regexp="^(\w{3}\s+\d{1,2}\s\d\d:\d\d:\d\d)\s+(\S+)\s+doord.*?: (.*)$"
        date={normalize_date($1)}
        plugin_sid=3
        device={resolv($2)}
        userdata1=said: {$3}

        [01 - verdict]
        event_type=event
        precheck="badge"
        regexp=(?P<date>\w+ \d+ \S+) \S+ doord.*badge (\d{,8}) (?P<what>\w+) for (?P<user>[^[ ]+) from (?P<src>\S+):(?P<port>\w+) ; x
        date={normalize_date($date)}
        plugin_sid={translate($what)}
        src_ip={resolv($src)}
        src_port={resolv_port($port)}
        username={$user}
        password={$2}
        protocol={normalize_protocol('TCP')}
        userdata1={$2}
        userdata2=$CONCAT($user,|,$what)
        """;

    private const string Badge = "Nov 20 12:00:01 gate7 doord[42]: badge 4711 refused for alice from 192.0.2.9:ssh";

    [Fact]
    public void The_groups_of_the_first_section_that_fits_become_fields()
    {
        var draft = Translate(Plugin(Doors), $"<13>{Badge}");
        Assert.Equal(("ossim.doors", "ossim.doors"), (draft.ParserName?.Text, draft.Dataset.Text));
        Assert.Equal("01 - verdict", Text(draft, EventField.RuleName));
        Assert.Equal("alice", Text(draft, EventField.UserName));
        Assert.Equal("192.0.2.9", Format(draft, EventField.SourceAddress));
        Assert.Equal("22", Format(draft, EventField.SourcePort));
        Assert.Equal(
            ["plugin_id=9001", "plugin_sid=2", "transport=tcp", "userdata1=4711", "userdata2=alice|refused"], Labels(draft));
    }

    [Theory]
    [InlineData("<13>1 2026-11-20T12:00:01.5Z gate7 doord 42 - - badge 4711 refused for alice from 192.0.2.9:ssh")]
    [InlineData("<13>2026-11-20T12:00:01.5+00:00 gate7 doord[42]: badge 4711 refused for alice from 192.0.2.9:ssh")]
    public void A_line_with_another_header_is_read_as_a_log_file_would_have_it(string line)
    {
        var draft = Translate(Plugin(Doors), line);
        Assert.Equal(("alice", "ossim.doors"), (Text(draft, EventField.UserName), draft.ParserName?.Text));
        Assert.Equal(500_000_000, draft.Time % 1_000_000_000); // Not the time of the file, which has no fraction.
    }

    [Fact]
    public void A_log_without_headers_is_read_too_and_gives_the_time()
    {
        const string Web = """
            [config]
            source=log
            location=/var/log/web.log,/var/log/web/access.log
            [request]
            event_type=event
            regexp=^(?P<src>\S+) \S+ \S+ \[(?P<date>[^]]+)\] "(?P<what>[^"]*)"
            plugin_id=9002
            plugin_sid=200
            date={normalize_date($date)}
            src_ip={$src}
            """;
        const string Line = "192.0.2.9 - - [20/Nov/2026:12:00:01 +0100] \"GET /\"";
        var facts = new MessageFacts { App = "unheard-of"u8.ToArray(), Origin = "/var/log/web/access.log"u8.ToArray() };
        var draft = Translate(Plugin(Web), Line, facts);
        Assert.Equal("192.0.2.9", Format(draft, EventField.SourceAddress));
        Assert.Equal("2026-11-20T11:00:01.000000000Z", Rfc3339.ToString(draft.Time!.Value));

        // No text says that this line is of its device, so only the file does.
        Assert.Equal("is used only for lines of its location", Assert.Single(Plugin(Web).Notes).Effect);
        Assert.Null(Translate(Plugin(Web), Line, facts with { Origin = "/var/log/other.log"u8.ToArray() }).ParserName);
    }

    [Theory]
    [InlineData("Thu Nov 20 12:00:01 2026 -> /srv/a: Eicar FOUND", @"^\w+ \w+ \d+ [\d:]+ \d{4} -> (?P<file>\S+): \w+ FOUND")]
    [InlineData("2026-11-20 12:00:01,5 refused badge 4711", @"^\d{4}-\d\d-\d\d [\d:]+,\d refused badge (?P<file>\d+)")]
    public void A_line_of_a_log_with_headers_of_its_own_is_read_as_it_was_written(string line, string regexp)
    {
        var plugin = Plugin($"[config]\nsource=log\n[one]\nregexp={regexp}\nplugin_id=9003\nfilename={{$file}}\n");
        foreach (var pri in new[] { "", "<13>" }) Assert.Equal("ossim.doors", Translate(plugin, pri + line).ParserName?.Text);
    }

    [Theory]
    [InlineData(@"\w+ (?:open|closed) door", " door")]
    [InlineData(@"(?P<all>^\SYSLOG_DATE \S+ gate\[\d+\](?P<what> opened)?)", " gate[")]
    [InlineData(@"\d (?:asa|ASA)-\d", "asa")]
    [InlineData(@"shut?|(?:now )?open", "shu|open")]
    [InlineData(@"door|\d+", "")]
    [InlineData(@"\x41ccess", "Access")]
    [InlineData(@"(secret)? (word){0,1}", "")]
    [InlineData(@"a (?#comment)badges? [a-z[]b", "badge")]
    [InlineData(@"(a)?(?(1)with|without) it", "with|without")]
    public void A_text_that_all_lines_of_a_section_have_is_found(string regexp, string text) =>
        Assert.Equal(text, string.Join('|', PythonPattern.Parse(regexp, out _)!.Needed));

    [Fact]
    public void Lines_that_another_parser_knows_are_not_for_a_plug_in()
    {
        var draft = Translate(Plugin(Doors), "<38>Nov 20 12:00:01 h sshd[42]: Failed password for doord: from 192.0.2.1 port 22 ssh2");
        Assert.Equal("sshd", draft.ParserName?.Text);
    }

    [Theory]
    [InlineData(@"a**", "its regexp has a quantifier with nothing to repeat")]
    [InlineData(@"first\n?second", @"its regexp has a quantifier after the line break \n, which must occur exactly once")]
    [InlineData(@"%(header)s up", "its regexp needs the option 'header', which is missing")]
    public void A_section_that_cannot_be_used_is_named_with_the_reason_and_the_others_are_used(string regexp, string reason)
    {
        var plugin = Plugin($"[config]\nsource=log\n\n[bad]\nregexp={regexp}\n[good]\nregexp=good\nplugin_id=1\n");
        Assert.Equal((2, 1), (plugin.Sections, plugin.UsedSections));
        Assert.Equal(new PluginNote(4, "bad", "is not used", reason), Assert.Single(plugin.Notes));
    }

    [Theory]
    [InlineData(@"literal C:\\n", @"literal C:\n", true)]
    [InlineData(@"literal C:\\n", @"literal C:\x", false)]
    [InlineData(@"literal C:\\\n\n", @"literal C:\x", true)]
    public void Only_line_breaks_are_cut_from_the_end_of_an_expression(string regexp, string message, bool isRead)
    {
        var plugin = Plugin($"[config]\n[one]\nregexp={regexp}\n");
        Assert.Empty(plugin.Notes);
        Assert.Equal(isRead, Translate(plugin, $"<13>Nov 20 12:00:01 h a: {message}").ParserName is not null);
    }

    [Theory]
    [InlineData(@"\IPV6_MAP|\HOSTNAME|\HOSTNAME", @"\IPV6_MAP \HOSTNAME")]
    [InlineData(@"\SYSLOG_WY_DATE", @"\SYSLOG_WY_DATE")] // Python reads \S.
    [InlineData(@"\SYSLOG_DATE_SHORT", @"\SYSLOG_DATE_SHORT")] // It begins with a known one.
    [InlineData(@"\IPv4", @"\IPv4")]
    [InlineData(@"\IPV4_IMPR_\PORT \Type C:\\WINDOWS [\SA-Z]\S", "")]
    public void An_unknown_alias_is_named_and_the_rest_of_its_section_is_used(string part, string unknown)
    {
        var plugin = Plugin($"[config]\n[one]\nregexp=from (\\IPV4|{part})\nsrc_ip={{$1}}\n");
        Assert.Equal(
            unknown.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(alias => $"is used without the alias {alias}"),
            plugin.Notes.Where(note => !note.IsCondition).Select(note => note.Effect));
        Assert.Equal("1.2.3.4", Format(Translate(plugin, "<13>Nov 20 12:00:01 h a: from 1.2.3.4"), EventField.SourceAddress));
    }

    // Python 2.7 gave the expected values.
    [Theory]
    [InlineData("md5sum($2)", "829bd655904cfc79ca3edeaca0687dd1")]
    [InlineData("intrushield_sid($1,$2)", "19676133")]
    public void A_function_gives_what_it_gives_in_the_agent(string function, string value)
    {
        var plugin = Plugin($"[config]\n[one]\nregexp=attack (\\S+) (.*)\nuserdata1={{{function}}}\n");
        Assert.Equal([$"userdata1={value}"], Labels(Translate(plugin, "<13>Nov 20 12:00:01 h a: attack 0x40208a00 long-door-name")));
    }

    [Fact]
    public void Options_are_inserted_into_others()
    {
        var plugin = Plugin("""
            [DEFAULT]
            header=^(\S+)
            [config]
            location=/var/log/%(process)s/log
            process=doord
            [one]
            regexp=%(header)s (\d+)
            userdata1={$1}
            dst_ip=%(sensor)s
            """);
        var draft = Translate(plugin, "north 7", new() { Origin = "/var/log/doord/log"u8.ToArray() });
        Assert.Equal(["userdata1=north"], Labels(draft));
        Assert.False(draft.Has(EventField.DestinationHost));
    }

    [Fact]
    public void Options_that_name_each_other_come_to_an_end() =>
        Assert.Equal(0, Plugin($"[config]\n[one]\nregexp={string.Concat(Enumerable.Repeat("%(regexp)s", 100))}\n").UsedSections);

    [Theory]
    [InlineData("/var/log/doors.log, 127.0.0.1", true)]
    [InlineData("/var/log/doors.log, 127.0.0.2", false)]
    public void The_location_can_name_a_sender(string location, bool isRead)
    {
        const string Line = "<13>Nov 20 12:00:01 h a: 1,2";
        var plugin = Plugin($"[config]\nlocation={location}\n[one]\nregexp=(\\d),(\\d)\n");
        Assert.Equal(isRead, Translate(plugin, Line).ParserName is not null);
        Assert.NotNull(Translate(plugin.ForOwnLines(), Line).ParserName);
    }

    [Fact]
    public void A_line_of_the_own_file_gets_no_header_into_its_first_group()
    {
        var plugin = Plugin("[config]\nlocation=/doors\n[one]\nregexp=^([^,]+),\nusername={$1}\n");
        var facts = new MessageFacts { MayHaveHeader = true, Host = "h"u8.ToArray(), Origin = "/doors"u8.ToArray() };
        Assert.Equal("alice", Text(Translate(plugin, "alice,north", facts), EventField.UserName));
    }

    [Theory]
    [InlineData("door north\n  opened by alice", true)]
    [InlineData("door south\r\ndoor north\r\n  opened by alice\r\nend", true)]
    [InlineData("door north\nsomething else\n  opened by alice", false)]
    [InlineData("door north opened by alice", false)]
    public void A_section_for_several_lines_reads_lines_that_an_input_has_joined(string lines, bool isRead)
    {
        var plugin = Plugin("[config]\n[one]\nregexp=door (\\w+)$\\n^\\s+opened by (.*)\nuserdata1={$1} {$2}\n");
        Assert.Equal("is used only for lines that an input joins", Assert.Single(plugin.Notes).Effect);
        Assert.Equal(isRead ? ["userdata1=north alice"] : [], Labels(Translate(plugin, $"<13>Nov 20 12:00:01 h a: {lines}")));
    }

    [Fact]
    public void An_option_that_cannot_be_used_is_left_out()
    {
        var plugin = Plugin("[config]\n[one]\nregexp=say (x)\nuserdata1={rot13($1)}\nuserdata2={$2}\nuserdata3={$1}\nip=${1}\n");
        Assert.Equal(
            [
                ("is used without userdata1", "unknown function 'rot13'"),
                ("is used without userdata2", "its regexp has no group '2'"),
                ("is used without ip", "its value has a misplaced bracket"),
            ],
            plugin.Notes.Select(note => (note.Effect, note.Reason)));
        Assert.Equal(["userdata3=x"], Labels(Translate(plugin, "<13>Nov 20 12:00:01 h a: say xx")));
    }

    [Theory]
    [InlineData("[config]\ntype=monitor\n", "it is a monitor plugin, which OSSIM queries and which reads no log")]
    [InlineData("[config]\ntype=detector\nsource=database\n[1]\nregexp=x\n", "it reads no log (source=database)")]
    public void A_plug_in_that_reads_no_log_is_named_and_reads_nothing(string text, string reason)
    {
        var plugin = Plugin(text);
        Assert.Equal((0, reason), (plugin.UsedSections, Assert.Single(plugin.Notes).Reason));
        Assert.Null(Translate(plugin, "<13>Nov 20 12:00:01 h a: x").ParserName);
    }

    [Fact]
    public void A_text_that_is_no_plug_in_is_refused_with_its_line()
    {
        Assert.Null(OssimPlugin.Read("a", "[config]\nsource=log\nwhat is this\n", out var error));
        Assert.Equal(3, error!.Line);
        Assert.Null(OssimPlugin.Read("a", "[server]\nport=1\n", out error));
        Assert.Contains("[config]", error!.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void No_line_makes_an_expression_run_for_ever()
    {
        // A backtracking engine would try 2 to the power of 5,000 ways.
        var plugin = Plugin("[config]\n[one]\nregexp=doord: (\\w+\\s?)+$\nplugin_id=1\n");
        var line = $"<13>Nov 20 12:00:01 h doord: {new string('a', 5_000)}!";
        Assert.Null(Translate(plugin, line).ParserName);
        Assert.Empty(Labels(Translate(plugin, line))); // It is not over the limit.
        Assert.NotNull(Translate(plugin, line[..^1]).ParserName);
    }

    [Fact]
    public void Another_text_has_another_version()
    {
        Assert.Equal(Plugin(Doors).Version, Plugin(Doors).Version);
        Assert.NotEqual(Plugin(Doors).Version, Plugin(Doors + "\n# changed").Version);
    }

    [Theory]
    [InlineData(40, 100, false)]
    [InlineData(40, 7_000, true)] // Too many expressions read it.
    [InlineData(1, 7_000, false)]
    [InlineData(1, 9_000, true)] // Its end is not read.
    public void A_line_that_is_too_long_for_a_plug_in_names_it(int sections, int padding, bool isOverLimit)
    {
        var rules = Enumerable.Range(1, sections).Select(i => $"[{i:00}]\nregexp=badge \\w+ \\d{{{i}}}$\nplugin_sid={i}\n");
        var plugin = Plugin($"[DEFAULT]\nplugin_id=9001\n[config]\ntype=detector\n{string.Concat(rules)}");
        var draft = Translate(plugin, $"<13>Dec  1 10:00:00 gate doord: badge {new string('x', padding)} {new string('7', sections)}");
        Assert.Equal(isOverLimit ? null : plugin.Name, draft.ParserName);
        Assert.Equal(isOverLimit, Labels(draft).Contains("parser_over_limit=ossim.doors"));
    }

    [Theory]
    [InlineData(1, 0, false)]
    [InlineData(1, 600, true)]
    [InlineData(1, 8_000, true)]
    [InlineData(20, 600, true)]
    public void Sections_that_are_given_up_hide_no_line_from_a_later_one_and_the_event_says_so(int sections, int padding, bool isOverLimit)
    {
        const string Slow = @"regexp=(?P<h>\S+) webd: (?P<ip>\IPV4) (?P<u>\S+) again (?P=h)";
        var slow = string.Concat(Enumerable.Range(1, sections).Select(i => $"[a{i}]\n{Slow}\n"));
        var plugin = Plugin($"[config]\n{slow}[b]\nregexp=webd: denied (\\IPV4)\nsrc_ip={{$1}}\n");
        var draft = Translate(plugin, $"<13>Nov 20 12:00:01 h webd: denied 1.2.3.4 again /{new string('a', padding)}");
        Assert.Equal(("b", "1.2.3.4"), (Text(draft, EventField.RuleName), Format(draft, EventField.SourceAddress)));
        Assert.Equal(isOverLimit ? ["parser_over_limit=ossim.doors"] : [], Labels(draft));
    }

    [Fact]
    public void A_long_line_gets_its_own_section_although_many_later_ones_could_fit()
    {
        var later = string.Concat(Enumerable.Range(1, 100).Select(i => $"[b{i}]\nregexp=badge\n"));
        var plugin = Plugin($"[config]\n[a]\nregexp=badge \\w+ 7$\n{later}");
        var draft = Translate(plugin, $"<13>Nov 20 12:00:01 h a: badge {new string('x', 7_000)} 7");
        Assert.Equal("a", Text(draft, EventField.RuleName));
        Assert.Empty(Labels(draft));
    }

    private static OssimPlugin Plugin(string text)
    {
        var plugin = OssimPlugin.Read("Doors", text, out var error);
        Assert.Null(error);
        return plugin!;
    }

    private static EventDraft Translate(OssimPlugin plugin, string line, MessageFacts? known = null)
    {
        var standard = ParserList.Standard;
        var translator = new EventTranslator(standard with
        {
            Messages = [.. standard.Messages, new(plugin, plugin.Version) { Name = plugin.Name, IsFromFile = true }],
        });
        var draft = new EventDraft();
        translator.Translate(Encoding.UTF8.GetBytes(line), Translated.Context with { Known = known }, draft);
        return draft;
    }

    private static string Text(EventDraft draft, EventField field) => EventText.Decode(draft.Text(field));

    private static string Format(EventDraft draft, EventField field) => Read(draft, view =>
    {
        Span<byte> text = stackalloc byte[100];
        return view.TryFormat(field, text, out var length) ? EventText.Decode(text[..length]) : "";
    });

    private static string[] Labels(EventDraft draft) => Read<string[]>(draft, view =>
    {
        var labels = new List<string>();
        var attributes = view.Attributes;
        while (attributes.MoveNext()) labels.Add($"{EventText.Decode(attributes.Name)}={EventText.Decode(attributes.Value)}");
        return [.. labels.Order(StringComparer.Ordinal)];
    });

    private static T Read<T>(EventDraft draft, ViewReader<T> read)
    {
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        Assert.True(builder.TryAdd(draft));
        Assert.True(BatchReader.TryOpen(builder.Build(), out var batch, out _));
        return read(batch[0]);
    }

    private delegate T ViewReader<out T>(EventView view);
}
