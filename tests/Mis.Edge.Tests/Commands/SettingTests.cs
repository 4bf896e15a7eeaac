using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Settings that commands change at an edge for some time.</summary>
public sealed class SettingTests : IDisposable
{
    private readonly OrderedEdge _edge = new();

    [Fact]
    public void Verbosity_drops_lower_severities_and_says_so_before_and_after()
    {
        _edge.Events();
        var id = _edge.Order(CommandKind.Set, EdgeSetting.Verbosity, "warning");
        for (var severity = 0; severity < 8; severity++) _edge.Send($"<{8 + severity}>Nov 14 22:13:20 web1 app: severity {severity}");
        var events = _edge.Events();
        Assert.Equal(
            ["severity 0", "severity 1", "severity 2", "severity 3", "severity 4"],
            events.Where(one => one.Dataset != "massif").Select(one => one.Message));
        var change = Assert.Single(events, one => one.Action == "configuration_changed");
        Assert.Equal($"the setting verbosity is \"warning\" while command {id} is active", change.Message);
        Assert.Equal("active", Assert.Single(events, one => one.Report is not null).Report!.Value.State);
        Assert.Equal(3, _edge.DroppedBy("verbosity"));
        Assert.Equal(3, Assert.Single(_edge.Host.Sources.All).Dropped);

        _edge.Withdraw(EdgeSetting.Verbosity);
        _edge.Send("<15>Nov 14 22:13:20 web1 app: debug again");
        events = _edge.Events();
        Assert.Contains("debug again", events.Select(one => one.Message));
        Assert.Contains("the setting verbosity reverted to node.yaml", events.Single(
            one => one.Action == "configuration_changed").Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_words_for_severities_are_those_of_events()
    {
        for (var severity = 0; severity < 8; severity++)
            Assert.Equal(System.Text.Encoding.ASCII.GetString(EventWords.OfSeverity(severity)), EdgeSetting.Severities[severity]);
        Assert.Equal(8, EdgeSetting.Severities.Count);
    }

    [Fact]
    public void A_filter_drops_what_meets_it_but_no_event_of_the_edge_itself()
    {
        _edge.Events();
        _edge.Order(CommandKind.Set, EdgeSetting.Filter, "massif.count > 0");
        _edge.Send("<13>Nov 14 22:13:20 web1 cron: noise");
        _edge.Host.Step(new(EdgeInputKind.Durable, Count: 5), _edge.Now); // The sender gets its answer: it is dropped by order.
        _edge.Host.Step(new(EdgeInputKind.Lost, InputNumber: 0, Count: 17), _edge.Now);
        var events = _edge.Events();
        Assert.Equal(["configuration_changed", "command", "loss"], events.Select(one => one.Action));
        Assert.Equal(1, _edge.DroppedBy("filter"));
        Assert.True(_edge.Host.TryTakeDurable(out _));
    }

    [Fact]
    public void Only_a_filter_that_was_stored_before_the_upgrade_keeps_its_meaning()
    {
        using var data = new TemporaryDirectory();
        File.WriteAllText(data[".lock"], "");
        _edge.Order(CommandKind.Set, EdgeSetting.Filter, "user.name == \"\"");
        _edge.Restart(EarlierConditions.Load(data.Path));
        _edge.Pass(0);
        _edge.Send("<13>Nov 14 22:13:20 web1 app: kept");
        Assert.Single(_edge.Host.Modules.Commands.Host.Settings.Earlier.Kept);
        Assert.Equal(0, _edge.DroppedBy("filter"));

        _edge.Order(CommandKind.Set, EdgeSetting.Filter, "source.user.name == \"\"");
        _edge.Send("<13>Nov 14 22:13:20 web1 app: dropped");
        Assert.Equal(1, _edge.DroppedBy("filter"));
    }

    [Fact]
    public void The_rate_counts_each_source_for_itself_and_only_what_other_settings_let_through()
    {
        _edge.Order(CommandKind.Set, EdgeSetting.Rate, "2");
        _edge.Order(CommandKind.Set, EdgeSetting.Filter, "message contains noise");
        _edge.Events();
        for (var i = 0; i < 4; i++) _edge.Send("<13>Nov 14 22:13:20 web1 app: noise");
        for (var i = 0; i < 4; i++) _edge.Send($"<13>Nov 14 22:13:20 web1 app: first {i}");
        _edge.Send("<13>Nov 14 22:13:20 web1 app: other sender", "192.0.2.8");
        Assert.Equal(["first 0", "first 1", "other sender"], _edge.Messages());
        Assert.Equal((4, 2), (_edge.DroppedBy("filter"), _edge.DroppedBy("rate")));
        _edge.Pass(1_000);
        _edge.Send("<13>Nov 14 22:13:20 web1 app: next second");
        Assert.Equal(["next second"], _edge.Messages());
    }

    [Fact]
    public void A_parser_that_is_switched_off_reads_nothing_until_the_command_ends()
    {
        const string Line = "<38>Nov 14 22:13:20 web1 sshd[1]: Failed password for root from 198.51.100.7 port 22 ssh2";
        _edge.Order(CommandKind.Set, EdgeSetting.Parser, "sshd", seconds: 60);
        _edge.Events();
        _edge.Send(Line);
        Assert.Equal("", Assert.Single(_edge.Events()).Parser);
        _edge.Pass(60_000);
        _edge.Send(Line);
        Assert.Equal("sshd", _edge.Events()[^1].Parser);
    }

    [Fact]
    public void Settings_do_not_hold_while_the_operator_stops_all_commands()
    {
        _edge.Order(CommandKind.Set, EdgeSetting.Verbosity, "error");
        _edge.Stop(true);
        _edge.Send("<14>Nov 14 22:13:20 web1 app: while stopped");
        _edge.Stop(false);
        _edge.Send("<14>Nov 14 22:13:20 web1 app: later");
        var messages = _edge.Messages();
        Assert.Contains("while stopped", messages);
        Assert.DoesNotContain("later", messages);
        Assert.Equal(1, _edge.DroppedBy("verbosity"));
    }

    [Fact]
    public void A_setting_holds_from_the_first_line_after_a_restart()
    {
        _edge.Order(CommandKind.Set, EdgeSetting.Verbosity, "error");
        _edge.Restart();
        _edge.Send("<14>Nov 14 22:13:20 web1 app: text");
        Assert.Equal(1, _edge.DroppedBy("verbosity"));
    }

    [Fact]
    public void The_cut_of_the_cores_splits_no_surrogate_pair_in_a_report()
    {
        foreach (var start in new[] { "", "x" })
        {
            var id = _edge.Order(CommandKind.Set, "verbosity", start + string.Concat(Enumerable.Repeat("\U0001F525", 100)));
            var detail = Assert.Single(_edge.ReportsOn(id)).Detail;
            Assert.False(char.IsHighSurrogate(detail[199]), detail);
            Assert.Equal(200, detail.Count(char.IsSurrogate));
        }
    }

    [Theory]
    [InlineData("verbosity", "loud", "verbosity cannot be \"loud\", only one of emergency, alert, ")]
    [InlineData("rate", "0", "rate cannot be \"0\", only a number of events per second from 1 to 1000000")]
    [InlineData("filter", "process.nome == cron", "column 1: ")]
    [InlineData("parser", "nobody", "this edge has no parser \"nobody\"")]
    [InlineData("volume", "11", "edges have no setting volume")]
    public void A_wrong_value_is_refused_and_changes_nothing(string setting, string value, string reason)
    {
        _edge.Events();
        var id = _edge.Order(CommandKind.Set, setting, value);
        var (state, detail) = Assert.Single(_edge.ReportsOn(id));
        Assert.Equal("refused", state);
        Assert.Contains(reason, detail, StringComparison.Ordinal);
        _edge.Send("<15>Nov 14 22:13:20 web1 app: text");
        Assert.Equal(["text"], _edge.Messages());
    }

    public void Dispose() => _edge.Dispose();
}
