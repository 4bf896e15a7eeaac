using Massif.Cep;
using Massif.Configuration;
using Massif.RuleLanguages.Ossim.Plugins;
using Massif.RuleLanguages.Tests.Sigma;
using static Massif.RuleLanguages.Tests.Ossim.OssimEvents;

namespace Massif.RuleLanguages.Tests.Ossim;

/// <summary>Directives of OSSIM, run through the engine.</summary>
public class DirectiveTests
{
    private const string BruteForce = """
        <rule type="detector" name="A wrong password" plugin_id="4003" plugin_sid="1" from="ANY" to="ANY" occurrence="1" reliability="1">
          <rules>
            <rule type="detector" name="Wrong passwords" plugin_id="4003" plugin_sid="1" from="1:SRC_IP" to="1:DST_IP" occurrence="4"
                  time_out="30" reliability="+3">
              <rules>
                <rule type="detector" name="A right one" plugin_id="4003" plugin_sid="7" from="1:SRC_IP" to="1:DST_IP" time_out="10"
                      reliability="10"/>
                <rule type="detector" name="More wrong ones" plugin_id="4003" plugin_sid="1" from="1:SRC_IP" to="1:DST_IP"
                      occurrence="10000" time_out="86400" reliability="4"/>
              </rules>
            </rule>
          </rules>
        </rule>
        """;

    [Fact]
    public void An_alarm_comes_with_the_level_whose_risk_is_high_enough()
    {
        var rule = Translate(BruteForce);
        var definition = rule.Definition!;
        Assert.Equal(("Attack on the destination", AlarmSeverity.Low), (definition.Title, definition.Severity));
        Assert.Equal(86_400, definition.CloseSeconds);
        var lines = Enumerable.Range(0, 5).Select(second => (second, Login("Failed"))).ToArray();
        Assert.Equal(["192.0.2.7 web-1"], new[] { rule }.Alarms(lines));
        Assert.Empty(new[] { rule }.Alarms(lines[1..]));
        Assert.Empty(new[] { rule }.Alarms([.. lines[1..], (5, Login("Failed", "192.0.2.8"))]));
        Assert.Empty(new[] { rule }.Alarms([.. lines[1..], (40, Login("Failed"))]));
    }

    [Fact]
    public void A_way_to_a_higher_risk_is_a_rule_of_its_own()
    {
        var rule = Translate(BruteForce);
        var success = Assert.Single(rule.Further);
        Assert.Equal(("ossim-500001-2", AlarmSeverity.High), (success.Id, success.Severity));
        var lines = Enumerable.Range(0, 5).Select(second => (second, Login("Failed"))).ToArray();
        var only = new[] { rule with { Definition = success, Further = [] } };
        Assert.Empty(only.Alarms(lines));
        Assert.Empty(only.Alarms([(0, Login("Accepted")), .. lines]));
        Assert.Equal(["192.0.2.7 web-1"], only.Alarms([.. lines, (6, Login("Accepted"))]));
    }

    [Fact]
    public void Addresses_can_change_their_places_and_stay_in_the_home_network()
    {
        var rules = new[]
        {
            Translate("""
                <rule name="In" plugin_id="1001" plugin_sid="10,11" from="!HOME_NET" to="HOME_NET" reliability="0">
                  <rules>
                    <rule name="Out" plugin_id="1001" plugin_sid="12" from="1:DST_IP" to="1:SRC_IP" time_out="60" reliability="9"/>
                  </rules>
                </rule>
                """),
        };
        const string attacker = "203.0.113.9", server = "10.1.1.9";
        Assert.Equal([$"{attacker} {server}"], rules.Alarms((0, Alert(11, attacker, server)), (1, Alert(12, server, attacker))));
        Assert.Empty(rules.Alarms((0, Alert(11, attacker, server)), (1, Alert(12, attacker, server))));
        Assert.Empty(rules.Alarms((0, Alert(11, attacker, server)), (1, Alert(12, "10.1.1.8", attacker))));
        Assert.Empty(rules.Alarms((0, Alert(11, attacker, "198.51.100.1")), (1, Alert(12, "198.51.100.1", attacker))));
        Assert.Empty(rules.Alarms((0, Alert(13, attacker, server)), (1, Alert(12, server, attacker))));
    }

    [Fact]
    public void Sticky_different_counts_different_values()
    {
        var rules = new[]
        {
            Translate("""
                <rule name="Scan" plugin_id="1001" plugin_sid="10" from="ANY" to="ANY" protocol="TCP" reliability="0">
                  <rules>
                    <rule name="Scans" plugin_id="1001" plugin_sid="10" from="1:SRC_IP" to="ANY" occurrence="3" sticky_different="DST_IP"
                          time_out="60" reliability="5"/>
                  </rules>
                </rule>
                """),
        };
        Assert.Equal(["10.1.1.7"], rules.Alarms([.. Enumerable.Range(1, 3).Select(n => (n, Alert(10, "10.1.1.7", $"10.1.1.{n}")))]));
        Assert.Empty(rules.Alarms([.. Enumerable.Range(1, 9).Select(n => (n, Alert(10, "10.1.1.7", "10.1.1.1")))]));
    }

    [Fact]
    public void A_rule_of_OSSEC_that_counts_is_counted()
    {
        var rules = new[] { Translate("""<rule name="Brute force" plugin_id="7012" plugin_sid="5712" reliability="9"/>""") };
        var line = Login("Failed").Replace("for root", "for invalid user bob", StringComparison.Ordinal);
        var lines = Enumerable.Range(0, 8).Select(second => (second, line));
        Assert.Equal(["192.0.2.7 web-1"], rules.Alarms([.. lines]));
        Assert.Empty(rules.Alarms([.. lines.Skip(1)]));
    }

    [Theory]
    [InlineData("""<rule plugin_id="99" plugin_sid="5" reliability="9"/>""", "no parser provides events for plugin 99 with plugin_sid 5")]
    [InlineData("""<rule plugin_id="4003" plugin_sid="1" userdata3="x" reliability="9"/>""", "sshd events have no USERDATA3")]
    [InlineData("""<rule plugin_id="4003" plugin_sid="1" protocol="UDP" reliability="9"/>""", "sshd events always have PROTOCOL tcp")]
    [InlineData("""<rule category="1" reliability="9"/>""", "no parser provides OSSIM's event categories")]
    public void What_no_parser_gives_has_no_source(string rule, string reason)
    {
        var result = Translate(rule, isActive: false);
        Assert.Equal((RuleState.NoSource, reason), (result.State, result.Reason));
        Assert.Empty(result.Definitions);
    }

    [Fact]
    public void A_directive_that_OSSIM_only_shows_is_an_alarm_with_a_remark()
    {
        var rule = Translate("""<rule name="Small" plugin_id="1001" plugin_sid="10" reliability="3"/>""");
        Assert.Equal("OSSIM raises this alarm only for an asset value of 3 or more", rule.Reason);
        Assert.Equal(["10.1.1.7 10.1.1.8"], new[] { rule }.Alarms((0, Alert(10, "10.1.1.7", "10.1.1.8"))));
    }

    [Fact]
    public void The_version_is_made_from_the_directive()
    {
        var version = Translate(BruteForce).Definition!.Version;
        Assert.Equal(version, Translate(BruteForce).Definition!.Version);
        Assert.NotEqual(version, Translate(BruteForce.Replace("\"4\"", "\"5\"", StringComparison.Ordinal)).Definition!.Version);
    }

    [Fact]
    public void Plugins_of_others_can_be_described()
    {
        const string text = """
            plugins:
              - name: doors
                plugin_id: [9001]
                fields: {SRC_IP: source.ip, USERNAME: user.name}
                events:
                  - where: event.dataset == sshd and event.outcome == failure
            """;
        var errors = new ConfigErrors();
        var plugins = OssimPlugins.Parse("own.yaml", text, errors)!.Before(OssimPlugins.Standard);
        var rules = TranslateAll(
            """<directive id="1" name="A" priority="5"><rule plugin_id="9001" username="root" reliability="9"/></directive>""", plugins);
        Assert.Equal(["192.0.2.7"], rules.Alarms((0, Login("Failed"))));

        Assert.Null(OssimPlugins.Parse("own.yaml", text.Replace("source.ip", "source.street", StringComparison.Ordinal), errors));
        Assert.Contains("source.street", Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_events_of_a_plug_in_at_an_edge_come_after_those_of_the_parsers()
    {
        var plugins = OssimPlugins.Standard.Before(OssimPlugins.OfEdge("ossim.doors", ["9001", "4003"]));
        Assert.Contains("event.dataset == ossim.doors and labels.plugin_id == ", WhereOf("9001", "2"), StringComparison.Ordinal);
        Assert.Contains("event.dataset == sshd", WhereOf("4003", "1"), StringComparison.Ordinal);
        Assert.Contains("event.dataset == ossim.doors", WhereOf("4003", "5"), StringComparison.Ordinal);

        string WhereOf(string id, string kind) => Assert.Single(Assert.Single(TranslateAll(
            $"""<directive id="1" name="A" priority="5"><rule plugin_id="{id}" plugin_sid="{kind}" reliability="9"/></directive>""",
            plugins)).Definitions).Where!;
    }
}
