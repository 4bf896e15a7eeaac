using System.Text;
using Massif.Admin;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Query;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary>Even with thousands of rules, an edge can tell which events nothing waits for.</summary>
public sealed class BuiltInOutlineTests
{
    private const string Login = "<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 40001 ssh2";
    private const string Started =
        """{"Hostname":"pc-7.example","EventID":1,"Channel":"Microsoft-Windows-Sysmon/Operational","CommandLine":"tool-7-c"}""";

    [Theory]
    [InlineData(0)]
    [InlineData(4_000)]
    public void Ordinary_lines_are_excluded_and_matching_ones_are_not(int imported)
    {
        var more = Enumerable.Range(7, imported).Select(number => $"""
              - id: more-{number}
                version: 1
                title: More
                where: event.dataset == windows.sysmon and process.command_line like ("*tool-{number}-a*", "*tool-{number}-c*")
                key: [host.name]

            """);
        var rules = RuleFile.Parse("rules", ShippedRules.Text + string.Concat(more), new())!;
        var outline = new EventMatcher(rules, [EventChannel.DefaultName]).Outline;

        Assert.False(MayMatch(outline, "<14>Dec  1 10:00:00 web-1 shop[7]: order 17 was packed"));
        Assert.False(MayMatch(outline, "<30>Dec  1 10:00:00 web-1 dhcpd[7]: DHCPACK on 10.0.0.5 to 00:11:22:33:44:55 via eth0"));
        Assert.True(MayMatch(outline, Login));
        Assert.True(imported == 0 || MayMatch(outline, Started));
    }

    private static bool MayMatch(ReadOnlyMemory<byte> outline, string line)
    {
        var draft = new EventDraft();
        var context = new ReceiveContext { Trusted = new(1_796_119_200_000_000_000, null, TimeQuality.Unsync, ClockStep: false) };
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        var batch = new BatchBuilder();
        Assert.True(batch.TryAdd(draft));
        Assert.True(BatchReader.TryOpenStart(batch.Build(), out var events));
        return RuleOutline.MayMatch(outline.Span, events[0]);
    }
}
