using Massif.Cep.Level3;
using Massif.Query;
using static Massif.Cep.Tests.SampleEvents;

namespace Massif.Cep.Tests;

public sealed class NameTests
{
    [Theory]
    [InlineData("team=billing", "team=billing", "team=billing-eu")]
    [InlineData("team: billing", "team=billing", "team=shop")]
    [InlineData("team:(shop OR billing)", "team=billing", "team=mail")]
    [InlineData("team=\"bill*\"", "team=billing", "team=shop")]
    [InlineData("team IN (\"bill*\", mail)", "team=billing", "team=shop")]
    [InlineData("team NOT IN (\"bill*\")", "team=shop", "team=billing")]
    [InlineData("team LIKE 'b_ll%'", "team=billing", "team=shop")]
    [InlineData("labels.team IN (\"bill*\", mail)", "team=mail", "team=shop")]
    [InlineData("order.total>=500", "order.total=500", "order.total=499")]
    [InlineData("status>=500", "status=503", "status=404")]
    [InlineData("status:[500 TO 599]", "status=503", "status=404")]
    [InlineData("user=noor", "user.name=noor", "user.name=sam")]
    [InlineData("user=noor", "user=noor", "user=sam")]
    [InlineData("user!=noor", "user.name=sam", "user.name=noor")]
    [InlineData("user!=\"svc*\"", "user.name=sam", "user.name=svc-web")]
    [InlineData("user=\"\"", "other=a", "user.name=sam")]
    [InlineData("user!=\"\"", "user.name=sam", "other=a")]
    [InlineData("user in (\"\", noor)", "user.name=noor", "user.name=sam")]
    [InlineData("user.name.keyword:noor", "user.name=noor", "user.name=sam")]
    [InlineData("team.keyword:shop", "team=shop", "team=mail")]
    [InlineData("user:(NOT noor)", "user.name=sam", "user.name=noor")]
    [InlineData("TargetUserName=sam", "target_user=sam", "user.name=sam")]
    [InlineData("pod=web-1", "orchestrator.resource.name=web-1", "orchestrator.resource.name=web-2")]
    [InlineData("EventCode=4625", "event.code=4625", "event.code=4624")]
    [InlineData("src=192.0.2.0/24", "source.ip=192.0.2.7", "source.ip=192.0.3.7")]
    [InlineData("src in (192.0.2.7, gate)", "source.ip=192.0.2.7", "source.ip=192.0.2.8")]
    [InlineData("src=gate", "source.domain=gate", "source.domain=door")]
    [InlineData("msg:denied", "message=access denied", "message=granted")]
    [InlineData("_exists_:team", "team=a", "teams=a")]
    [InlineData("labels.team:*", "team.name=a", "teams=a")]
    [InlineData("labels.ref != \"\"", "ref=a", "other=a")]
    [InlineData("ref=\"\"", "other=a", "ref=a")]
    [InlineData("source.ip != \"\"", "source.ip=192.0.2.7", "other=a")]
    public void A_name_finds_its_field(string typed, string match, string other)
    {
        Assert.True(Finds(typed, Of("x", match)));
        Assert.False(Finds(typed, Of("x", other)));
    }

    [Theory]
    [InlineData("uid=0", "by uid=0(root)")]
    [InlineData("user=noor", "ruser=noor")]
    [InlineData("error: timeout", "error: a timeout")]
    [InlineData("error: NOT timeout", "error: refused")]
    [InlineData("sshd: host.name:web-1", "sshd: up")]
    [InlineData("pam_unix(sshd:auth)", "pam_unix(sshd:auth): failure")]
    [InlineData("tty=(none)", "tty=(none)")]
    [InlineData("msg=\"job done\"", "msg=\"job done\"")]
    [InlineData("logged in [a|b]", "logged in [a|b]")]
    [InlineData("latest=1.2.3", "latest=1.2.3")]
    [InlineData("app.py:12", "at app.py:12")]
    public void A_pair_still_finds_its_text(string typed, string line)
    {
        foreach (var dialect in new[] { Dialect.Typed, Dialect.Decoded })
        {
            Assert.True(UserSearch.TryRead(typed, out var condition, out var error, dialect), error);
            Assert.True(Finds(condition, Of(line), dialect));
        }
    }

    [Theory]
    [InlineData("user.name:administrator", "user.name=Administrator")]
    [InlineData("user=JÜRGEN", "user.name=Jürgen")]
    [InlineData("host.name:DC01", "host.name=dc01.corp.example")]
    [InlineData("user=sam", "user.name=sam@CORP.EXAMPLE")]
    [InlineData("labels.TargetUserName:sam", "TargetUserName=SAM")]
    public void Only_Windows_treats_other_spellings_as_equal(string typed, string value)
    {
        Assert.True(Finds(typed, Of("x", value, "event.dataset=windows.security")));
        Assert.False(Finds(typed, Of("x", value, "event.dataset=sshd")));
    }

    [Fact]
    public void Text_in_a_line_does_not_satisfy_the_exclusion_of_a_rule()
    {
        var rules = RuleSet.Of(TestBatches.Rule(1) with { Where = "NOT user=backup", Key = ["host.name"] });
        Assert.Single(AlarmsOf(rules, Of("agent: user=backup", "user.name=mallory")));
        Assert.Empty(AlarmsOf(rules, Of("login", "user.name=backup")));
    }

    [Fact]
    public void A_key_prefers_the_parsed_field_to_a_senders_label()
    {
        var rules = RuleSet.Of(TestBatches.Rule(1) with { Where = "login", Key = ["user"] });
        Assert.Equal("sam", Assert.Single(AlarmsOf(rules, Of("login", "user.name=sam", "user=other"))).Key[0].Value);
    }

    [Fact]
    public void A_subsearch_can_stand_beside_a_relative_time()
    {
        var moment = SearchMoment.At(new(2026, 12, 1, 12, 0, 0, TimeSpan.Zero), TimeZoneInfo.Utc);
        Assert.True(UserSearch.TryRead("earliest=-1h user.name IN [search a]", out var condition, out var error, moment: moment), error);
        Assert.Contains("2026-12-01T11:00:00", condition, StringComparison.Ordinal);
    }

    [Fact]
    public void A_computers_name_is_not_a_prefix() =>
        Assert.False(Finds("host.name:DC01", Of("x", "host.name=DC011.corp.example", "event.dataset=windows.security")));

    [Theory]
    [InlineData("process.comand_line contains x")]
    [InlineData("process.nonsense:x")]
    [InlineData("mesage:x user.nmae == root")]
    public void A_rule_rejects_a_probable_typing_error(string where)
    {
        Assert.False(EventFilter.TryParse(where, out _, out var error));
        Assert.Contains("there is no field", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mimikatz", "decoded value")]
    [InlineData("labels.ref != \"\"", "empty text")]
    [InlineData("url.path like \"*ärger*\"", "all letters")]
    [InlineData("message like \"*/admin*\"", "escapes")]
    [InlineData("message matches \"a+b\"", "8 KiB")]
    [InlineData("user.name == root", "Windows")]
    [InlineData("not process.name like \"svc*\"", "Windows")]
    [InlineData("exists labels.to", "object")]
    [InlineData("labels.hour == 8", "leading zeros")]
    [InlineData("url.path=\"/a*\"", "wildcards")]
    [InlineData("event.dataset == sshd and user.name == root", null)]
    [InlineData("source.port:22 message:denied", null)]
    public void The_reason_for_another_meaning_is_known(string condition, string? reason)
    {
        var reasons = MeaningChanges.InEvents(condition);
        if (reason is null) Assert.Empty(reasons);
        else Assert.Contains(reason, Assert.Single(reasons), StringComparison.Ordinal);
    }
}
